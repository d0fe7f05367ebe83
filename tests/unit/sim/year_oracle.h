// year_oracle: what an owner may demand of a year's messages. It knows what really happened each
// night, reads only what a phone shows, and includes nothing of the product.
#pragma once

#include <algorithm>
#include <string>
#include <vector>

namespace ernstfall::year_oracle {

struct Message {
  std::string title;
  std::string text;
};

struct Night {
  // What was made to happen.
  bool is_outage = false;
  bool loses_files = false;
  bool secret_has_expired = false;
  bool is_banned = false;
  bool link_is_dead = false;
  bool disk_is_full = false;
  bool is_killed = false;
  bool phone_fails = false;
  bool finds_single_points = false;  // for the first time
  // What came of it.
  std::vector<Message> messages = {};
  int repairs = 0;

  bool is_blind() const { return link_is_dead || secret_has_expired || is_killed; }
  bool is_untested() const { return is_blind() || is_outage || is_banned || disk_is_full; }
  bool can_send() const { return !phone_fails && !link_is_dead; }
};

class Oracle {
 public:
  // What is wrong with the next night; empty if nothing is.
  std::vector<std::string> judge(const Night& night) {
    wrong_.clear();
    ++silent_nights_;
    ++nights_since_record_;
    ++nights_since_loss_;
    if (night.loses_files && !night.is_untested()) nights_since_loss_ = 0;
    const bool has_trouble = note_troubles(night);
    demand(night.is_outage || night.repairs == 0, "it repaired while users were served");
    demand(night.messages.size() <= 1, "more than one message");
    if (!night.messages.empty()) {
      demand(has_trouble || !owed_.empty() || nights_since_record_ >= kWeek || owes_all_clear_,
             "a message without a reason");
      judge_message(night, night.messages.front());
    } else if (night.can_send() && !night.is_killed) {
      demand(!has_trouble && owed_.empty(), "a trouble was not told");
      demand(silent_nights_ <= kWeek, "more than a week of silence");
    }
    return wrong_;
  }

 private:
  static constexpr int kWeek = 7;
  static constexpr int kMonth = 30;
  static constexpr std::size_t kTitleMax = 70;
  static constexpr std::size_t kTextMax = 1200;

  static bool has(const std::string& text, const std::string& words) {
    return text.find(words) != std::string::npos;
  }
  void demand(bool holds, const std::string& otherwise) {
    if (!holds) wrong_.push_back(otherwise);
  }

  // A loss is news unless the last night that was tested had one too.
  bool note_troubles(const Night& night) {
    tonight_.clear();
    if (night.is_killed)
      tonight_ = "died";
    else if (night.is_outage && !night.is_blind())
      tonight_ = "users are cut off";
    else if (night.is_untested())
      tonight_ = night.is_outage ? "" : "nothing was tested";
    else if (night.loses_files && !loss_is_known_)
      tonight_ = " lost ";
    else if (night.finds_single_points)
      tonight_ = "keep users out";
    if (!night.is_untested()) loss_is_known_ = night.loses_files;
    if (!tonight_.empty()) owed_.push_back(tonight_);
    if (night.is_untested() && tonight_.empty()) owed_.emplace_back("");
    return night.is_untested() || !tonight_.empty();
  }

  void judge_message(const Night& night, const Message& message) {
    const std::string& title = message.title;
    demand(has(title, tonight_), "the title lacks: " + tonight_);
    for (const std::string& words : owed_)
      demand(has(title + message.text, words), "never told: " + words);
    demand(night.is_outage || !has(title, "cut off"), "a false outage");
    demand(!night.is_outage || !has(title, ": users are served"), "a false all-clear");
    demand(night.is_outage || night.is_blind() || has(title, ": users are served"),
           "it could have seen that users are served");
    demand(!has(title, "all is well") || (!night.is_untested() && !night.loses_files),
           "all is not well");
    demand(!has(title, "all is well") || nights_since_loss_ >= kMonth, "it forgot a loss");
    demand(night.loses_files || !has(title, " lost "), "a false loss");
    for (const char* blame : {"unhealthy", "not ready", "has errors", "Error ", "EMERGENCY"})
      demand(night.is_outage || !has(title + message.text, blame), "it blames the cluster");
    demand(has(message.text, "o do"), "it does not say what to do");
    demand(title.size() <= kTitleMax && message.text.size() <= kTextMax, "too long for a phone");
    owed_.clear();
    silent_nights_ = 0;
    // A full disk cannot record this message, so an all-clear or a sign of life may come again.
    if (has(title, "cut off")) owes_all_clear_ = true;
    if (night.disk_is_full) return;
    nights_since_record_ = 0;
    owes_all_clear_ =
        has(title, "cut off") || (owes_all_clear_ && !has(title, ": users are served"));
  }

  std::vector<std::string> wrong_;
  std::vector<std::string> owed_;  // words that the next message must have
  std::string tonight_;
  int silent_nights_ = -1;
  int nights_since_record_ = -1;
  int nights_since_loss_ = kMonth;
  bool loss_is_known_ = false;
  bool owes_all_clear_ = false;
};

}  // namespace ernstfall::year_oracle

// ledger_audit: a queue of entries by the time at which each is to be asked (again), and a bound on
// how many are asked at once.
#include "harness/execution/load/ledger_audit.h"

#include <algorithm>
#include <limits>
#include <map>
#include <memory>
#include <optional>
#include <queue>
#include <utility>

#include "harness/foundation/core/hash.h"
#include "harness/foundation/core/text.h"
#include "harness/foundation/core/threads.h"
#include "harness/foundation/core/units.h"
#include "probes/http_judgement.h"

namespace ernstfall {

namespace {

struct Item {
  LedgerBook::Entry entry;
  int attempts = 0;
  int broken = 0;
  std::optional<int> accused;  // lost or wrong once already, when so many controls were read
  bool recorded = false;
  bool settled = false;                 // is asked no more
  std::optional<SteadyTime> bad_since;  // refused while others were read
  std::optional<AuditAnswer> last;
  std::int32_t last_code = 0;
};

// In place of an index: the control.
constexpr std::size_t kControl = std::numeric_limits<std::size_t>::max();
// Its number when it is a file of its own; no ledger has so many entries.
constexpr std::uint64_t kControlSeq = std::numeric_limits<std::uint64_t>::max();

// Filled by the engine's thread; outlives the audit when an answer does.
struct Inbox {
  Mutex mutex;
  Condition arrived;
  std::vector<std::pair<std::size_t, HttpResponse>> answers;  // by index of item
};

struct Due {
  SteadyTime at;
  std::size_t item = 0;
  bool operator<(const Due& other) const {  // the earliest on top
    return at != other.at ? at > other.at : item > other.item;
  }
};

class Audit {
 public:
  Audit(const LedgerAudit& plan, const std::vector<LedgerBook::Entry>& entries, Deadline deadline,
        const std::stop_token& stop)
      : plan_(plan), deadline_(deadline), stop_(stop), evidence_(entries.size()) {
    const SteadyTime now = steady_now();
    next_word_ = now + plan.first_word;
    for (const LedgerBook::Entry& entry : entries) {
      queue_.push({now, items_.size()});
      items_.push_back({});
      items_.back().entry = entry;
    }
  }

  Status run() {
    while ((!queue_.empty() || in_flight_ > 0) && !deadline_.expired()) {
      if (stop_.stop_requested()) return fail(Errc::cancelled, "stopped while reading back");
      ask_what_is_due();
      for (auto& [index, response] : wait_for_answers()) {
        --in_flight_;
        if (response.our_fault) own_trouble_ = ": " + response.error;
        if (index == kControl)
          take_control(response);
        else
          take(index, response);
      }
      say_what_is_missing();
    }
    return conclude();
  }

 private:
  void ask_what_is_due() {
    const SteadyTime now = steady_now();
    if (now < away_until_) return;
    if (control_is_due(now)) {
      // Alone, so that every answer is clearly before or after its own.
      if (in_flight_ == 0) submit(kControl, control_request());
      return;
    }
    while (!queue_.empty() && queue_.top().at <= now && in_flight_ < limit()) {
      const std::size_t index = queue_.top().item;
      if (!submit(index, plan_.request(items_[index].entry.seq))) return;
      ++items_[index].attempts;
      queue_.pop();
    }
  }

  std::size_t limit() const { return away_ || plan_.is_strained() ? 1 : plan_.in_flight_max; }

  // While the service is away, the control and the files are asked in turn: the control may be the
  // one that cannot be read, or stored.
  bool control_is_due(SteadyTime now) const {
    if (confirm_control_) return true;
    if (away_) return control_is_next_;
    const std::size_t open = evidence_.open_refusals();
    if (open == 0) return false;
    const bool idle = queue_.empty() || queue_.top().at > now;
    // A slow service is never idle, and a file that seems lost is only settled after a control.
    const bool awaits_control = !idle && items_[queue_.top().item].accused == controls_read_;
    return idle || awaits_control || open >= (control_was_read_ ? LedgerAudit::kMaxRefusals : 1);
  }

  std::uint64_t control_seq() const { return readable_ ? *readable_ : kControlSeq; }

  HttpRequest control_request() const {
    HttpRequest request = plan_.request(control_seq());
    if (readable_ || control_is_stored_) return request;
    request.method = "PUT";
    request.body = plan_.body(kControlSeq);
    return request;
  }

  bool submit(std::size_t index, HttpRequest request) {
    request.timeout = std::min(plan_.timeout, std::max(deadline_.remaining(), Nanos(kNsPerMs)));
    const bool accepted =
        plan_.http.submit(std::move(request), [inbox = inbox_, index](const HttpResponse& answer) {
          const std::lock_guard lock(inbox->mutex);
          inbox->answers.emplace_back(index, answer);
          inbox->arrived.notify_all();
        });
    if (accepted)
      ++in_flight_;
    else
      pause();  // the engine is full
    return accepted;
  }

  void pause() { away_until_ = steady_now() + plan_.away_pause; }

  void back_off(const HttpResponse& response) {
    away_until_ = steady_now() + retry_after(response);
  }

  // Until an answer is there, or something may be asked, or said, or the end.
  std::vector<std::pair<std::size_t, HttpResponse>> wait_for_answers() {
    const SteadyTime now = steady_now();
    SteadyTime until = deadline_.time();
    if (plan_.say) until = std::min(until, next_word_);
    if (control_is_due(std::max(now, away_until_))) {
      if (in_flight_ == 0) until = std::min(until, away_until_);
    } else if (!queue_.empty() && in_flight_ < limit()) {
      until = std::min(until, std::max(queue_.top().at, away_until_));
    }
    std::vector<std::pair<std::size_t, HttpResponse>> answers;
    std::unique_lock lock(inbox_->mutex);
    inbox_->arrived.wait_until(lock, stop_, until, [this] { return !inbox_->answers.empty(); });
    answers.swap(inbox_->answers);
    return answers;
  }

  // Cut short by the audit's own end: says nothing that the answer before did not.
  bool is_cut_short(const HttpResponse& response) const {
    return response.timed_out &&
           response.ended - response.started < plan_.timeout.count() - kNsPerMs;
  }

  void take_control(const HttpResponse& response) {
    if (is_cut_short(response)) return;
    if (response.our_fault) return pause();
    if (is_turned_away(response)) return back_off(response);
    const bool stored = !readable_ && !control_is_stored_;
    if (stored && (response.status == 201 || response.status == 204) && response.completed()) {
      control_is_stored_ = true;  // and is read next
      return;
    }
    const bool was_read =
        !stored && audit_answer(response, plan_.body(control_seq())) == AuditAnswer::found;
    // Every other time it is asked twice. An ingress that takes its backends in turn, one of them
    // dead, could else answer the control each time and the file never.
    confirm_control_ =
        was_read && !confirm_control_ && std::exchange(confirm_next_, !confirm_next_);
    if (confirm_control_) return;
    control_was_read_ = was_read;
    controls_read_ += was_read ? 1 : 0;
    evidence_.control_answered(was_read);
    away_ = !control_was_read_;
    control_is_next_ = false;
    if (away_) pause();
    // Each of these is a failed login, which services count.
    if (response.status == kUnauthorized) away_until_ += ++refused_logins_ * plan_.away_pause;
  }

  void take(std::size_t index, const HttpResponse& response) {
    if (is_turned_away(response)) {
      back_off(response);
      return ask_later(index, {});
    }
    Item& item = items_[index];
    const std::string expected = plan_.body(item.entry.seq);
    const AuditAnswer answer = audit_answer(response, expected);
    control_is_next_ = true;
    if (!is_cut_short(response)) {
      item.last = answer;
      item.last_code = code_of(response);
    }
    // Nobody was promised that file, so it is not waited for.
    if (!item.entry.acknowledged && answer != AuditAnswer::found && answer != AuditAnswer::lost &&
        answer != AuditAnswer::wrong) {
      item.settled = true;
      return item.last.reset();
    }
    switch (answer) {
      case AuditAnswer::found:
        readable_ = item.entry.seq;
        newest_found_ = std::max(newest_found_, readable_);
        return record(item, LedgerStep::found, response.ended, "");
      case AuditAnswer::lost:
        return accuse(index, LedgerStep::lost, response.ended, "");
      case AuditAnswer::wrong:
        return accuse(index, response.body.empty() ? LedgerStep::empty : LedgerStep::wrong,
                      response.ended, difference(response.body, expected));
      case AuditAnswer::broken:
        ++item.broken;
        evidence_.refused(index);
        break;
      case AuditAnswer::away:
        if (away_ || response.our_fault) pause();
        // A file that is late may wait for a disk that hangs, while the control comes from a cache.
        if (response.our_fault || response.timed_out || response.status == kGatewayTimeout) break;
        evidence_.refused(index);
        if (is_unreadable(index)) return record_unreadable(item);
        break;
      case AuditAnswer::processing:
        if (!is_passed_over(item, response.ended)) break;
        return record_stuck(item, response.ended);
    }
    ask_later(index, pause_of(item));
  }

  // The service has processed a later upload, so this one is not waiting in a queue.
  bool is_passed_over(const Item& item, TimeNs now) const {
    return newest_found_ > item.entry.seq && item.attempts >= LedgerAudit::kMinBrokenAnswers &&
           now - item.entry.answered_at >= kProcessingMaxNs;
  }

  void record_stuck(Item& item, TimeNs at) {
    record(item, LedgerStep::stuck, at, fmt::format("asked {} times", item.attempts));
  }

  // Long enough, too: a file may come back while the service still starts.
  bool is_unreadable(std::size_t index) {
    Item& item = items_[index];
    const SteadyTime now = steady_now();
    if (evidence_.against(index) > 0 && !item.bad_since) item.bad_since = now;
    return evidence_.is_enough_against(index) && now - *item.bad_since >= plan_.patience;
  }

  void record_unreadable(Item& item) {
    record(item, LedgerStep::unreadable, plan_.history.clock().now(),
           fmt::format("asked {} times, while others were read", item.attempts));
  }

  // An ingress that has just started answers 404 to everything, or with a page of its own. So a file
  // is lost, or wrong, when it is said to be once more after another one was read.
  void accuse(std::size_t index, LedgerStep step, TimeNs at, std::string detail) {
    Item& item = items_[index];
    if (item.accused && controls_read_ > *item.accused) {
      return record(item, step, at, std::move(detail));
    }
    if (!item.accused) item.accused = controls_read_;
    evidence_.refused(index);
    ask_later(index, plan_.second_look);
  }

  void ask_later(std::size_t index, Nanos pause) { queue_.push({steady_now() + pause, index}); }

  Nanos pause_of(const Item& item) const {
    const int doublings = std::clamp(item.attempts - 1, 0, 10);
    return std::min<Nanos>(plan_.first_pause * (1 << doublings), plan_.longest_pause);
  }

  static std::string difference(const std::string& body, const std::string& expected) {
    return fmt::format("{} bytes, sha256 {}; {} bytes, sha256 {} were written", body.size(),
                       sha256_hex(body).substr(0, 16), expected.size(),
                       sha256_hex(expected).substr(0, 16));
  }

  void record(Item& item, LedgerStep step, TimeNs at, std::string detail) {
    item.settled = true;
    const auto appended = plan_.history.append(
        LedgerRecord{plan_.source, item.entry.seq, step, at, item.last_code, std::move(detail)});
    if (appended)
      item.recorded = true;
    else if (!error_)
      error_ = appended.error();
  }

  void say_what_is_missing() {
    const SteadyTime now = steady_now();
    if (!plan_.say || now < next_word_) return;
    next_word_ = now + plan_.next_word;
    std::size_t missing = 0;
    std::size_t processing = 0;
    std::size_t refused = 0;
    for (const Item& item : items_) {
      if (item.settled) continue;
      ++missing;
      processing += item.last == AuditAnswer::processing ? 1 : 0;
      refused += item.last == AuditAnswer::away || item.last == AuditAnswer::broken ? 1 : 0;
    }
    if (missing == 0) return;
    std::vector<std::string> reasons;
    if (refused > 0) reasons.push_back(fmt::format("{} refused", refused));
    if (processing > 0) reasons.push_back(fmt::format("{} still being processed", processing));
    if (away_) reasons.emplace_back("the service does not answer");
    const std::string why =
        reasons.empty() ? ""
                        : fmt::format(" ({}); asking again for up to {}", join(reasons, ", "),
                                      format_duration(deadline_.remaining()));
    plan_.say(fmt::format("{} of {} attempted writes are still to be checked{}", missing,
                          items_.size(), why));
  }

  // The deadline is there, or nothing is left to ask.
  Status conclude() {
    std::size_t acknowledged = 0;
    std::size_t silent = 0;
    for (std::size_t i = 0; i < items_.size(); ++i) {
      Item& item = items_[i];
      const TimeNs now = plan_.history.clock().now();
      if (!item.settled && item.last == AuditAnswer::processing)
        record_stuck(item, now);
      else if (item.last == AuditAnswer::broken && evidence_.against(i) > 0 &&
               item.broken >= LedgerAudit::kMinBrokenAnswers)
        record(item, LedgerStep::unreadable, now, fmt::format("asked {} times", item.attempts));
      else if (!item.settled && item.last == AuditAnswer::away && is_unreadable(i))
        record_unreadable(item);
      acknowledged += item.entry.acknowledged ? 1 : 0;
      silent += item.entry.acknowledged && !item.recorded ? 1 : 0;
    }
    if (error_) return tl::unexpected(*error_);
    if (silent > 0)
      return fail(Errc::timeout, "{} of {} acknowledged writes could not be read back in time{}",
                  silent, acknowledged, own_trouble_);
    return {};
  }

  const LedgerAudit& plan_;
  const Deadline deadline_;
  const std::stop_token& stop_;
  const std::shared_ptr<Inbox> inbox_ = std::make_shared<Inbox>();
  std::vector<Item> items_;
  std::priority_queue<Due> queue_;
  std::size_t in_flight_ = 0;
  AuditEvidence evidence_;
  std::optional<std::uint64_t> readable_;  // an entry that was found: the control
  std::optional<std::uint64_t> newest_found_;
  bool control_is_stored_ = false;  // the one of its own
  bool control_was_read_ = false;
  int controls_read_ = 0;
  int refused_logins_ = 0;
  bool confirm_control_ = false;
  bool confirm_next_ = false;
  bool control_is_next_ = true;
  bool away_ = false;  // the control was refused
  SteadyTime away_until_{};
  SteadyTime next_word_;
  std::string own_trouble_;
  std::optional<Error> error_;
};

}  // namespace

Status LedgerAudit::run(const std::vector<LedgerBook::Entry>& entries, Deadline deadline,
                        const std::stop_token& stop) const {
  return Audit(*this, entries, deadline, stop).run();
}

}  // namespace ernstfall

// screen: reads the page as a user does: a number in front of a sentence says which outage it means.
#include "tests/claims/screen.h"

#include <fmt/core.h>

#include "harness/foundation/core/lists.h"
#include "harness/foundation/lang/messages.h"
#include "reports/render.h"
#include "tests/claims/claim.h"

namespace ernstfall::claims {
namespace {

// With more, the screen shows only the worst.
constexpr std::size_t kOutagesThatFit = 7;

class Review {
 public:
  Review(const RunReport& report, const History& history, const Scenario& scenario,
         bool had_late_cut)
      : report_(report), scenario_(scenario), seen_(history, scenario.stable, had_late_cut) {
    if (seen_.outages.size() == 1) sole_ = &seen_.outages.front();
    result_.outages = seen_.outages.size();
  }

  ScreenReview read(const Document& page) {
    check(page.finding.meaning, nullptr, nullptr);
    for (const Section& section : page.sections)
      for (const Part& part : section.parts) {
        if (const auto* cards = std::get_if<Cards>(&part)) check(*cards);
        if (const auto* text = std::get_if<Paragraph>(&part)) check(text->text, sole_, nullptr);
        if (const auto* checks = std::get_if<Conclusions>(&part))
          for (const Conclusion& conclusion : checks->conclusions)
            check(conclusion.message, sole_, nullptr);
      }
    return std::move(result_);
  }

 private:
  // The outage whose number stands in the text itself or in its first value; else `outage`.
  const SeenOutage* subject_of(const Text& text, const SeenOutage* outage) {
    if (const auto parts = text.parts(); !parts.empty() && parts[0].id == Msg::outage_numbered)
      return subject_of(parts[0], outage);
    if (!contains(std::array{Msg::run_numbered, Msg::why_of_outage, Msg::outage_numbered}, text.id))
      return outage;
    const std::uint64_t number = Claim{seen_, scenario_, text}.count(0);
    return number <= seen_.outages.size() ? &seen_.outages.at(number - 1) : nullptr;
  }

  static Text bound_in(const Text& text) {
    if (text.id == Msg::card_more_than) return text;
    for (const Text& part : text.parts())
      if (part.has(Msg::card_more_than)) return bound_in(part);
    return {};
  }

  void check(const Cards& cards) {
    std::set<const SeenOutage*> shown;
    const SeenOutage* outage = nullptr;
    for (const Cards::Card& card : cards.cards) {
      const bool is_first = &card == &cards.cards.front();
      const bool continues =
          card.label.id == Msg::run_after_undo || card.label.id == Msg::run_after_repair;
      const Text figure =
          card.value.id == Msg::card_not_by_itself ? bound_in(card.note) : card.value;
      const OutageValue length = Claim{seen_, scenario_, card.label, nullptr, &figure}.shown();
      const bool has_length = length.observed && length.lower_ms;
      if (!continues) outage = subject_of(card.label, has_length ? sole_ : nullptr);
      if (is_first) check_lead(outage);
      if (is_about_outage(card.label)) shown.insert(outage);
      for (const Text* text :
           {&card.label, &card.value, &card.unit, &card.qualifier, &card.limit, &card.note})
        check(*text, outage, &figure);
    }
    for (const SeenOutage& one : seen_.outages)
      if (!shown.contains(&one) && seen_.outages.size() <= kOutagesThatFit)
        complain(fmt::format("no line for the outage at {:.1f} s", to_seconds(one.began_by)));
  }

  static bool is_about_outage(const Text& label) {
    return contains(
        std::array{Msg::run_numbered, Msg::run_cut_off, Msg::run_slow, Msg::run_uploads_slow,
                   Msg::run_downloads_slow, Msg::run_some_failed, Msg::run_uploads_failed,
                   Msg::run_downloads_failed, Msg::run_uploads_unreadable, Msg::run_logins_failed},
        label.id);
  }

  // The first figure is that of the fault's own outage.
  void check_lead(const SeenOutage* lead) {
    const auto is_own = [this](const SeenOutage& one) { return seen_.surely_begins_in_fault(one); };
    if (report_.has_many_faults()) return;
    if (lead != nullptr ? !seen_.may_begin_in_fault(*lead)
                        : std::ranges::any_of(seen_.outages, is_own))
      complain("the first figure is not about the outage that the fault caused");
  }

  // The other checks have tests with planted defects of their own, and the runner's words are quoted.
  bool is_quoted(const Text& text) const {
    const Argv reviewed{"rto", "survives", "rpo"};
    return std::ranges::any_of(report_.checks,
                               [&](const CheckResult& check) {
                                 return check.message.id == text.id &&
                                        !contains(reviewed, check.name) && check.message == text;
                               }) ||
           text == report_.aborted || text == report_.journal_problem ||
           text == report_.aftermath.emergency || contains(report_.pending, text) ||
           seen_.has("", fmt::format(R"("id":"{}")", sentence_name(text.id)));
  }

  void check(const Text& text, const SeenOutage* outage, const Text* figure) {
    if (text.empty()) return;
    const std::string name = sentence_name(text.id);
    const Condition* const condition = conditions().find(name);
    const bool is_glue = text.values.size() == text.parts().size() || condition == nullptr;
    if (is_glue && is_quoted(text)) return;
    outage = subject_of(text, outage);
    result_.sentences.insert(name);
    if (condition == nullptr)
      complain(fmt::format("{} has no condition: {}", name, text.english()));
    else if (!(*condition)({seen_, scenario_, text, outage, figure}))
      complain(fmt::format("{} is false: {} [{}] {}", name, text.english(),
                           figure != nullptr ? figure->english() : "", as_seen(outage)));
    for (const Text& part : text.parts()) check(part, outage, figure);
  }

  std::string as_seen(const SeenOutage* outage) const {
    if (outage == nullptr) return {};
    std::string text = fmt::format("undo at {:.1f} s", to_seconds(seen_.undo_in(*outage)));
    for (const Failures& one : outage->by_probe)
      text += fmt::format(
          "; {} good at {:.1f} s, {} of {} bad from {:.1f} to {:.1f} s, back at {:.1f} s",
          one.probe->name, to_seconds(one.last_good_sent), one.failed, one.sent,
          to_seconds(one.first_ended), to_seconds(one.last_sent), to_seconds(one.answered_at));
    return text;
  }

  void complain(std::string problem) { result_.problems.push_back(std::move(problem)); }

  const RunReport& report_;
  const Scenario& scenario_;
  const Oracle seen_;
  const SeenOutage* sole_ = nullptr;
  ScreenReview result_;
};

}  // namespace

std::string sentence_name(Msg id) {
  return std::string(find_by(all_messages(), &MessageEntry::id, id)->name);
}

ScreenReview review_first_screen(const RunReport& report, const History& history,
                                 const Scenario& scenario, bool had_late_cut) {
  return Review(report, history, scenario, had_late_cut)
      .read(page_of(report, {.one_screen = true}));
}

}  // namespace ernstfall::claims

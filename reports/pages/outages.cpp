// outages: puts the figures of outage_figures.h into words, and works none of them out.
#include <algorithm>

#include "harness/foundation/lang/messages.h"
#include "probes/probe.h"
#include "reports/pages/run_sections.h"
#include "reports/pages/run_words.h"

namespace ernstfall {
namespace outage_page {
namespace {

// The table has all of them.
constexpr std::size_t kMostFurtherCards = 6;

Text what_failed(const OutageResult& outage) {
  const auto of = [&outage](Msg users, Msg uploads, Msg downloads) {
    return outage.affected == Affected::uploads     ? uploads
           : outage.affected == Affected::downloads ? downloads
                                                    : users;
  };
  if (outage.is_only_unreadable()) return Msg::run_uploads_unreadable;
  if (outage.affected == Affected::logins && outage.kind != OutageKind::slow)
    return Msg::run_logins_failed;
  if (outage.kind == OutageKind::slow)
    return of(Msg::run_slow, Msg::run_uploads_slow, Msg::run_downloads_slow);
  return of(outage.kind == OutageKind::down ? Msg::run_cut_off : Msg::run_some_failed,
            Msg::run_uploads_failed, Msg::run_downloads_failed);
}

Text what_real_clients_do(const OutageResult& outage) {
  switch (outage.real_clients) {
    case RealClients::wait:
      return {Msg::clients_wait, {duration_value(kClientsWait)}};
    case RealClients::may_give_up:
      return {Msg::clients_may_give_up, {duration_value(kClientsWait)}};
    case RealClients::get_error:
      return Msg::clients_get_error;
    case RealClients::unknown:
      break;
  }
  return {};
}

// Empty for a service that was down.
Text share_that_failed(const OutageResult& outage) {
  if (outage.unreadable > 0)
    return outage.is_only_unreadable() ? Msg::card_unreadable : Msg::card_partly_unreadable;
  if (outage.kind == OutageKind::down) return {};
  const auto of = [&outage](Msg uploads, Msg downloads, Msg requests) {
    return outage.probe == kWebdavWrite.name  ? uploads
           : outage.probe == kWebdavRead.name ? downloads
                                              : requests;
  };
  const Text share =
      outage.sent == 1 ? of(Msg::share_one_upload, Msg::share_one_download, Msg::share_one_request)
                       : Text(of(Msg::share_uploads, Msg::share_downloads, Msg::share_requests),
                              {CountValue{outage.failed}, CountValue{outage.sent}});
  if (outage.kind == OutageKind::intermittent) return {Msg::share_failed, {inner(share)}};
  return clauses({Msg::share_timed_out, {inner(share), DurationValue{outage.timeout_ms}}},
                 what_real_clients_do(outage));
}

Text what_worked(const OutageResult& outage) {
  if (outage.affected == Affected::users || outage.affected == Affected::logins ||
      outage.is_only_unreadable())
    return {};
  const Text worked =
      outage.affected == Affected::uploads ? Msg::card_downloads_worked : Msg::card_uploads_worked;
  if (outage.recovered_by != RecoveredBy::repair) return worked;
  return {Msg::card_until_repair_only, {inner(worked)}};
}

// A length that the test ended is no measure of the cluster, so it is only a remark.
// But if only the whole length breaks the limit, that has to stand beside the limit.
bool shows_bound(const RunReport& report, const OutageResult& outage) {
  return outage.outage().has_bound() &&
         (outage.within_limit != Verdict::fail || outage.ended_by_test_ms > report.rto_allowed_ms);
}

// Sets the value, and returns what qualifies it.
Text show_length(const OutageResult& outage, bool as_bound, Cards::Card& card) {
  const bool by_repair = outage.recovered_by == RecoveredBy::repair;
  if (outage.outage_observed && outage.lower_ms && !outage.upper_ms) {
    card.value = {Msg::card_more_than, {DurationValue{*outage.lower_ms}}};
    return outage.answers_at_end ? Msg::card_end_unseen : Msg::recovered_never;
  }
  card.value = outage.whole_length();
  if (outage.is_only_unreadable() && !outage.lower_ms) card.value = Msg::card_from_the_start;
  if (!outage.ended_by_test_ms) return {};
  if (!as_bound) return by_repair ? Msg::card_ended_by_repair : Msg::card_ended_by_undo;
  card.value = Msg::card_not_by_itself;
  card.note = clauses(sentences({Msg::card_more_than, {DurationValue{*outage.ended_by_test_ms}}},
                                by_repair ? Msg::card_until_repair : Msg::card_until_undo),
                      card.note);
  return {};
}

// An outage that only the test ended can break a limit, but earns no tick.
Tone tone_by_limit(const OutageResult& outage) {
  if (!outage.within_limit || (outage.within_limit == Verdict::pass && outage.ended_by_test_ms))
    return Tone::none;
  return tone_of(*outage.within_limit);
}

Tone tone_without_outage(const RunReport& report) {
  if (!report.rto_allowed_ms) return Tone::none;
  const auto& at_most_ms = report.rto.upper_ms;
  return at_most_ms && *at_most_ms <= *report.rto_allowed_ms ? Tone::good : Tone::unclear;
}

Cards::Card own_card(const RunReport& report) {
  const RtoResult& rto = report.rto;
  Cards::Card card{Msg::run_cut_off, rto.outage()};
  card.limit = limit_text(report.rto_allowed_ms);
  if (!rto.probe.empty())
    card.note = {Msg::card_by, {rto.probe, DurationValue{rto.probe_period_ms}}};
  if (rto.number == 0) {
    card.tone = tone_without_outage(report);
    if (rto.lower_ms && !report.outages.empty()) card.qualifier = Msg::card_by_the_fault;
    return card;
  }
  card.label = outage_label(report, rto);
  card.tone = tone_by_limit(rto);
  card.qualifier = show_length(rto, shows_bound(report, rto), card);
  card.qualifier = clauses(clauses(card.qualifier, share_that_failed(rto)), what_worked(rto));
  if (rto.reaction_ms)
    card.qualifier =
        clauses(card.qualifier, {Msg::card_reaction, {DurationValue{*rto.reaction_ms}}});
  // The fault ended too soon for that limit to say anything.
  if (rto.back_in_time && !rto.within_limit) card.limit = {};
  return card;
}

Cards::Card after_test_card(const RunReport& report) {
  const RtoResult& rto = report.rto;
  const bool by_repair = rto.recovered_by == RecoveredBy::repair;
  Cards::Card card{by_repair ? Msg::run_after_repair : Msg::run_after_undo,
                   rto.outage_after_test()};
  if (!rto.back_in_time || by_repair) return card;
  card.limit = limit_text(report.back_after_allowed_ms);
  card.tone = tone_of(*rto.back_in_time);
  return card;
}

Cards::Card further_card(const RunReport& report, const OutageResult& outage) {
  Cards::Card card{outage_label(report, outage), {}};
  card.qualifier = clauses(words_for(outage.followed), show_length(outage, false, card));
  card.qualifier = clauses(card.qualifier, share_that_failed(outage));
  if (outage.within_limit.value_or(Verdict::pass) != Verdict::pass) {
    card.limit = limit_text(report.rto_allowed_ms);
    card.tone = tone_by_limit(outage);
  }
  return card;
}

Cards::Card total_card(const RunReport& report) {
  const OutageValue sum = report.all_outages();
  Cards::Card card{{Msg::run_all_outages, {CountValue{report.outages.size()}}}, sum};
  if (sum.lower_ms && !sum.upper_ms)
    card.value = {Msg::card_more_than, {DurationValue{*sum.lower_ms}}};
  return card;
}

}  // namespace
}  // namespace outage_page

Text outage_label(const RunReport& report, const OutageResult& outage) {
  const Text what = outage_page::what_failed(outage);
  if (report.outages.size() == 1 && report.rto.number == 1) return what;
  return {Msg::run_numbered, {plain_number(outage.number), inner(what)}};
}

Table outage_table(const RunReport& report) {
  using namespace outage_page;
  Table table{Msg::heading_outages,
              {{Msg::col_what},
               {Msg::col_first_failure, true},
               {Msg::col_served_again, true},
               {Msg::col_took},
               {Msg::col_began},
               {Msg::col_ended},
               {Msg::col_last_hop}}};
  if (report.outages.size() == 1 && report.rto.number == 1) return table;
  for (const OutageResult& outage : report.outages) {
    Cards::Card length;
    const Text ending = show_length(outage, false, length);
    const std::optional<Hop>& hop = outage.cause.cause;
    table.rows.push_back(
        {with_notes(outage_label(report, outage), {share_that_failed(outage), what_worked(outage)}),
         seconds_text(outage.down_at.value_or(0)),
         outage.up_at ? seconds_text(*outage.up_at) : Text(), length.value,
         words_for(outage.followed), outage.up_at ? words_for(outage.recovered_by) : ending,
         hop ? hop->title() : Text()});
  }
  return table;
}

std::vector<Cards::Card> outage_cards(const RunReport& report) {
  using namespace outage_page;
  const RtoResult& rto = report.rto;
  std::vector<Cards::Card> cards{own_card(report)};
  if (rto.ended_by_test_ms && rto.upper_ms) cards.push_back(after_test_card(report));
  std::vector<const OutageResult*> further;
  for (const OutageResult& outage : report.outages)
    if (outage.number != rto.number) further.push_back(&outage);
  // Of many, those that did worst against their limit, and then the longest.
  std::ranges::stable_sort(further, std::greater(), [](const OutageResult* outage) {
    return std::pair(outage->within_limit.value_or(Verdict::pass), outage->lower_ms);
  });
  further.resize(std::min(further.size(), kMostFurtherCards));
  std::ranges::sort(further, {}, &OutageResult::number);
  for (const OutageResult* outage : further) cards.push_back(further_card(report, *outage));
  if (report.outages.size() > 1) cards.push_back(total_card(report));
  if (rto.failback && !rto.failback->observed) cards.push_back({Msg::run_failback, *rto.failback});
  return cards;
}

}  // namespace ernstfall

// rpo: folds the ledger entry by entry, and judges the losses against expect.lost_max.
#include "harness/analysis/verdict/rpo.h"

#include <algorithm>
#include <map>
#include <set>
#include <tuple>
#include <utility>

#include "harness/analysis/verdict/samples.h"
#include "harness/foundation/history/kinds.h"
#include "harness/foundation/lang/messages.h"

namespace ernstfall {
namespace {

struct Entry {
  std::optional<TimeNs> acknowledged_at;
  bool refused = false;
  std::optional<LedgerStep> audit;  // the last one wins: the audit reads again until it is sure
  TimeNs audited_at = 0;
};

void take(Entry& entry, const LedgerRecord& record) {
  switch (record.step) {
    case LedgerStep::acknowledged:
      if (!entry.acknowledged_at) entry.acknowledged_at = record.at;
      break;
    case LedgerStep::refused:
      entry.refused = true;
      break;
    case LedgerStep::invoked:
    case LedgerStep::indeterminate:
      break;
    default:
      entry.audit = record.step;
      entry.audited_at = record.at;
  }
}

void sort_by_age(std::vector<LostWrite>& writes) {
  std::ranges::stable_sort(writes, {}, &LostWrite::acknowledged_at);
}

std::optional<TimeNs> cut_of(const RunFacts& facts, const std::vector<LostWrite>& lost) {
  std::optional<TimeNs> nearest = facts.effect_at();
  if (lost.empty()) return nearest;
  const auto distance = [last = lost.back().acknowledged_at](TimeNs at) {
    return at > last ? at - last : last - at;
  };
  for (const FaultFacts& fault : facts.faults)
    if (fault.effect_at && distance(*fault.effect_at) < distance(*nearest))
      nearest = fault.effect_at;
  return nearest;
}

using Entries = std::map<std::pair<SourceId, std::uint64_t>, Entry>;

Entries entries_of(const History& history) {
  Entries entries;
  for (const LedgerRecord& record : history.ledger)
    if (kinds::counts_as_writes(history.sources.at(record.source).kind))
      take(entries[{record.source, record.seq}], record);
  return entries;
}

RpoResult measure(const History& history, const Entries& entries, const RunFacts& facts) {
  RpoResult result;
  std::set<SourceId> writers;
  for (const auto& [key, entry] : entries) writers.insert(key.first);
  for (const SourceId writer : writers)
    if (const TimeNs period_ns = history.sources.at(writer).period_ns; period_ns > 0)
      result.rate_hz += 1e9 / static_cast<double>(period_ns);
  std::optional<TimeNs> oldest_kept;
  for (const auto& [key, entry] : entries) {
    if (!entry.acknowledged_at) {
      ++(entry.refused ? result.refused : result.indeterminate);
      continue;
    }
    ++result.acknowledged;
    if (facts.effect_at() && *entry.acknowledged_at <= *facts.effect_at())
      ++result.acknowledged_before_effect;
    if (entry.audit == LedgerStep::found)
      oldest_kept = std::min(oldest_kept.value_or(*entry.acknowledged_at), *entry.acknowledged_at);
    if (entry.audit == LedgerStep::stuck &&
        entry.audited_at - *entry.acknowledged_at >= kProcessingMaxNs)
      ++result.stuck_for_good;
    // A failed file system still answers from memory.
    const bool from_disk = facts.refusing_volumes.empty();
    if (!entry.audit || (*entry.audit == LedgerStep::found && !from_disk))
      ++result.unaudited;
    else if (*entry.audit != LedgerStep::found)
      (*entry.audit == LedgerStep::stuck ? result.stuck_writes : result.lost_writes)
          .push_back({key.first, key.second, *entry.acknowledged_at, *entry.audit});
  }
  result.stuck = result.stuck_writes.size();
  result.lost = result.lost_writes.size();
  sort_by_age(result.lost_writes);
  sort_by_age(result.stuck_writes);
  result.cut_at = cut_of(facts, result.lost_writes);
  if (!oldest_kept) result.stuck_for_good = 0;
  result.broken = result.broken_writes().size();
  result.kept_in = facts.evidence_folder;
  result.is_lower_bound =
      result.lost > 0 &&
      !(oldest_kept && *oldest_kept < result.lost_writes.front().acknowledged_at);
  if (result.lost > 0 && result.cut_at)
    result.seconds =
        std::max(0.0, to_seconds(*result.cut_at - result.lost_writes.front().acknowledged_at));
  else if (result.lost == 0 && result.unaudited == 0 && result.acknowledged > 0)
    result.seconds = 0;
  return result;
}

RpoResult measure_on_copy(const History& history, const CutOnCopyFacts& cut) {
  const bool was_read = cut.why.empty();
  Entries entries = entries_of(history);
  std::erase_if(entries, [&](const auto& one) {
    const std::optional<TimeNs>& at = one.second.acknowledged_at;
    return !at || (was_read && (*at < cut.from || *at > cut.cut_at));
  });
  for (auto& [key, entry] : entries) {
    const auto bad = cut.bad.find(key);
    entry.audit = !was_read ? std::nullopt : bad == cut.bad.end() ? LedgerStep::found : bad->second;
    entry.audited_at = cut.cut_at + kProcessingMaxNs;  // it was asked for at least that long
  }
  RunFacts as_if;
  FaultFacts& fault = as_if.faults.emplace_back();
  fault.effect_at = fault.confirmed_at = cut.cut_at;
  RpoResult result = measure(history, entries, as_if);
  result.seen = was_read ? LossSeen::on_copy : LossSeen::nowhere;
  result.unseen_because = cut.end == CutEnd::does_not_start ? Text(Msg::rpo_not_started) : cut.why;
  result.takes_uploads = cut.end != CutEnd::takes_no_uploads;
  return result;
}

}  // namespace

RpoResult measure_on_cluster(const History& history, const RunFacts& facts) {
  return measure(history, entries_of(history), facts);
}

RpoResult measure_on_copies(const History& history, const RunFacts& facts) {
  // A copy that was read has figures. Among equals, that of the longest stretch tells most.
  const auto weight = [](const CutOnCopyFacts& cut) {
    return std::tuple(cut.why.empty(), cut.end, cut.bad.size(), cut.cut_at - cut.from);
  };
  CutOnCopyFacts none;
  none.why = Msg::rpo_not_copied;
  const std::vector<CutOnCopyFacts>& cuts = facts.cuts_on_copy;
  RpoResult worst =
      measure_on_copy(history, cuts.empty() ? none : *std::ranges::max_element(cuts, {}, weight));
  worst.cuts = power_cuts_of(facts);
  return worst;
}

RpoResult measure_rpo(const History& history, const RunFacts& facts) {
  RpoResult real = measure_on_cluster(history, facts);
  if (!facts.protection_hid_loss || real.lost > 0 || real.stuck_for_good > 0) return real;
  RpoResult copy = measure_on_copies(history, facts);
  copy.kept_in = real.kept_in;
  // A good copy does not vouch for writes that nobody could read on the cluster.
  const bool is_in_doubt = real.unaudited + real.stuck > 0;
  return is_in_doubt && copy.cuts.all().bad() == 0 ? real : copy;
}

std::vector<LostWrite> RpoResult::broken_writes() const {
  std::vector<LostWrite> all = stuck_for_good > 0 ? stuck_writes : std::vector<LostWrite>();
  std::ranges::copy_if(lost_writes, std::back_inserter(all),
                       [](const LostWrite& write) { return is_broken_file(write.found_as); });
  sort_by_age(all);
  return all;
}

Text found_text(LedgerStep found_as) {
  switch (found_as) {
    case LedgerStep::lost:
      return Msg::found_lost;
    case LedgerStep::unreadable:
      return Msg::found_unreadable;
    case LedgerStep::stuck:
      return Msg::found_stuck;
    case LedgerStep::empty:
      return Msg::found_empty;
    default:
      return Msg::found_wrong;
  }
}

Evidence evidence_for(const History& history, const LostWrite& write,
                      std::optional<TimeNs> effect) {
  Text text(Msg::rpo_write, {std::to_string(write.seq), inner(found_text(write.found_as))});
  if (effect && write.acknowledged_at <= *effect) {
    text.id = Msg::rpo_write_before;
    text.values.emplace_back(duration_value(Nanos(*effect - write.acknowledged_at)));
  } else if (effect) {
    text.id = Msg::rpo_write_after;
    text.values.emplace_back(duration_value(Nanos(write.acknowledged_at - *effect)));
  }
  return {write.acknowledged_at, source_name(history, write.source), std::move(text)};
}

namespace rpo_check {
namespace {

bool applies(const Cluster& cluster, const Scenario& scenario) {
  return cluster.service.has_value() && scenario.writes_to_service();
}

// "all 37 lost writes were acknowledged in the last 4.8 s before the cut"
Text window_in_words(const RpoResult& rpo) {
  const std::optional<TimeNs> effect = rpo.cut_at;
  if (!effect) return Msg::rpo_when_unknown;
  const TimeNs oldest = rpo.lost_writes.front().acknowledged_at;
  const TimeNs youngest = rpo.lost_writes.back().acknowledged_at;
  const auto acknowledged = [&rpo](Text when) -> Text {
    return {rpo.lost == 1 ? Msg::rpo_one : Msg::rpo_all, {inner(std::move(when))}};
  };
  const DurationValue after = duration_value(Nanos(youngest - *effect));
  if (oldest > *effect) return acknowledged({Msg::rpo_after_cut, {after}});
  const DurationValue before = duration_value(Nanos(*effect - oldest));
  const Text window =
      acknowledged(youngest <= *effect ? Text(Msg::rpo_before_cut, {before})
                                       : Text(Msg::rpo_around_cut, {before, after}));
  return rpo.is_lower_bound ? with_note(window, Msg::rpo_ledger_young) : window;
}

std::vector<Evidence> evidence_of(const History& history, const RpoResult& rpo) {
  std::vector<LostWrite> writes = rpo.lost_writes;
  writes.insert(writes.end(), rpo.stuck_writes.begin(), rpo.stuck_writes.end());
  sort_by_age(writes);
  std::vector<Evidence> evidence;
  const std::size_t half = CheckResult::kMaxEvidence / 2;
  for (std::size_t i = 0; i < writes.size(); ++i)
    if (i < half || i + half >= writes.size())
      evidence.push_back(evidence_for(history, writes[i], rpo.cut_at));
  return evidence;
}

// What is as bad for users, and not counted as lost.
Text with_the_rest(Text text, const RpoResult& rpo) {
  if (rpo.stuck > 0) text = {Msg::rpo_and_stuck, {inner(text), CountValue{rpo.stuck}}};
  if (rpo.unaudited > 0) text = {Msg::rpo_and_unread, {inner(text), CountValue{rpo.unaudited}}};
  return text;
}

CheckResult judge_counts(const CheckContext& context, const RpoResult& rpo) {
  const std::uint64_t allowed = context.scenario.expect.lost_max.value_or(0);
  const CountValue acknowledged{rpo.acknowledged};
  if (rpo.lost > allowed) {
    const Text lost = with_the_rest(
        {Msg::rpo_lost_when, {CountValue{rpo.lost}, acknowledged, inner(window_in_words(rpo))}},
        rpo);
    return fail_because(
        allowed > 0 ? Text(Msg::check_allowed_is, {inner(lost), CountValue{allowed}}) : lost);
  }
  const Text counts = with_the_rest({Msg::rpo_lost, {CountValue{rpo.lost}, acknowledged}}, rpo);
  if (rpo.unusable() > allowed)
    return fail_because(rpo.lost == 0 && rpo.unaudited == 0
                            ? Text(Msg::rpo_only_stuck, {CountValue{rpo.stuck}, acknowledged})
                            : counts);
  if (!context.facts.effect_at()) return unknown_because(Msg::rpo_nothing);
  if (const auto needed = fewest_acknowledged_writes(rpo.rate_hz);
      rpo.acknowledged_before_effect < needed)
    return unknown_because(
        {Msg::rpo_few, {plain_number(rpo.acknowledged_before_effect), plain_number(needed)}});
  if (rpo.unaudited > 0)
    return unknown_because(
        {context.facts.refusing_volumes.empty() ? Msg::rpo_unread : Msg::rpo_from_memory,
         {CountValue{rpo.unaudited}, acknowledged}});
  if (rpo.stuck > rpo.stuck_for_good)
    return unknown_because({Msg::rpo_stuck, {CountValue{rpo.stuck}, acknowledged}});
  if (rpo.lost == 0) return pass_because(counts);
  return pass_because(
      {Msg::rpo_lost_allowed, {inner(counts), CountValue{allowed}, inner(window_in_words(rpo))}});
}

CheckResult judge_figures(const CheckContext& context, const RpoResult& rpo) {
  if (rpo.seen == LossSeen::nowhere)
    return unknown_because({Msg::rpo_no_copy, {inner(rpo.unseen_because)}});
  CheckResult result = judge_counts(context, rpo);
  result.evidence = evidence_of(context.history, rpo);
  if (rpo.seen == LossSeen::on_cluster) return result;
  if (!rpo.takes_uploads) result.add(fail_because(Msg::rpo_no_uploads));
  const bool has_lost = rpo.lost > 0 || result.verdict == Verdict::fail;
  result.message = {has_lost ? Msg::rpo_on_copy : Msg::rpo_on_copy_none, {inner(result.message)}};
  return result;
}

// Good copies never outweigh a bad one, and a few of them prove nothing.
CheckResult judge(const CheckContext& context) {
  const RpoResult rpo = measure_rpo(context.history, context.facts);
  CheckResult result = judge_figures(context, rpo);
  if (rpo.seen == LossSeen::on_cluster) return result;
  const CutTally cuts = rpo.cuts.all();
  const bool allows_loss = context.scenario.expect.lost_max > 0U;
  const bool is_harmed = cuts.bad() > (allows_loss ? cuts.uploads_lost : 0);
  if (cuts.does_not_start > 0 || (is_harmed && result.verdict != Verdict::fail)) {
    const Text harms = clauses(failed_starts_text(rpo.cuts), other_harms_text(rpo.cuts));
    result.verdict = Verdict::fail;
    result.message = {Msg::rpo_on_copies, {inner(harms)}};
  } else if (result.verdict == Verdict::pass && cuts.bad() == 0) {
    result.verdict = cuts.rules_out_loss() ? Verdict::pass : Verdict::unknown;
    result.message = clauses(result.message, no_harm_text(rpo.cuts));
  }
  return result;
}

}  // namespace
}  // namespace rpo_check

const CheckType kRpo{
    .name = "rpo",
    .summary = "no more acknowledged writes lost than expect.lost_max (default 0)",
    .applies = rpo_check::applies,
    .judge = rpo_check::judge,
};

}  // namespace ernstfall

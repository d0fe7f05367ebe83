// broken_files: files that the service still lists, but delivers empty, altered or not at all.
// Users notice them only when they need one.
#include <map>

#include "harness/analysis/verdict/rpo.h"
#include "harness/foundation/lang/messages.h"

namespace ernstfall {
namespace broken_files {
namespace {

bool has_data(const CheckContext& context) {
  return measure_on_cluster(context.history, context.facts).broken > 0;
}

CheckResult judge(const CheckContext& context) {
  const RpoResult rpo = measure_on_cluster(context.history, context.facts);
  const Text unread(Msg::rpo_unread, {CountValue{rpo.unaudited}, CountValue{rpo.acknowledged}});
  if (rpo.broken == 0)
    return rpo.acknowledged > 0 && rpo.unaudited == 0 ? pass_because(Msg::bf_none)
                                                      : unknown_because(unread);
  // They count as lost, so the same limit applies.
  const std::uint64_t allowed = context.scenario.expect.lost_max.value_or(0);
  CheckResult result{.verdict = rpo.broken > allowed ? Verdict::fail : Verdict::pass};
  std::map<LedgerStep, std::uint64_t> counts;
  for (const LostWrite& write : rpo.broken_writes()) {
    ++counts[write.found_as];
    if (result.evidence.size() < CheckResult::kMaxEvidence)
      result.evidence.push_back(evidence_for(context.history, write, rpo.cut_at));
  }
  std::vector<Text> kinds;
  for (const auto& [found_as, count] : counts)
    kinds.push_back({Msg::bf_count, {CountValue{count}, inner(found_text(found_as))}});
  result.message = {Msg::bf_found, {CountValue{rpo.broken}, std::move(kinds)}};
  if (rpo.unaudited > 0 && result.verdict == Verdict::pass) result.add(unknown_because(unread));
  if (!rpo.kept_in.empty()) result.message = clauses(result.message, {Msg::bf_kept, {rpo.kept_in}});
  return result;
}

}  // namespace
}  // namespace broken_files

const CheckType kBrokenFiles{
    .name = "broken-files",
    .summary = "no acknowledged file stays unreadable, or comes back empty or altered",
    .applies = [](const Cluster& cluster,
                  const Scenario& scenario) { return kRpo.applies(cluster, scenario); },
    .judge = broken_files::judge,
    .has_data = broken_files::has_data,
};

}  // namespace ernstfall

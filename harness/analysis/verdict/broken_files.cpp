// broken_files: files that the service still lists, but delivers empty, altered or not at all.
// Users notice them only when they need one.
#include <map>

#include "harness/analysis/verdict/rpo.h"
#include "harness/foundation/lang/messages.h"

namespace ernstfall {
namespace broken_files {
namespace {

bool has_data(const History& history) {
  return !measure_on_cluster(history, {}).broken().empty();
}

CheckResult judge(const CheckContext& context) {
  const RunFacts facts = read_facts(context.history);
  const RpoMeasurement rpo = measure_on_cluster(context.history, facts);
  const std::vector<LostWrite> broken = rpo.broken();
  CheckResult result;
  // They count as lost, so the same limit applies.
  const std::uint64_t allowed = context.scenario.expect.lost_max.value_or(0);
  const bool all_read = rpo.acknowledged > 0 && rpo.unaudited == 0;
  result.verdict = broken.size() > allowed       ? Verdict::fail
                   : broken.empty() && !all_read ? Verdict::unknown
                                                 : Verdict::pass;
  if (broken.empty()) {
    result.message =
        result.verdict == Verdict::pass
            ? Text(Msg::bf_none)
            : Text(Msg::rpo_unread, {CountValue{rpo.unaudited}, CountValue{rpo.acknowledged}});
    return result;
  }
  std::map<LedgerStep, std::uint64_t> counts;
  for (const LostWrite& write : broken) {
    ++counts[write.found_as];
    if (result.evidence.size() < CheckResult::kMaxEvidence)
      result.evidence.push_back(evidence_for(context.history, write, rpo.cut_at));
  }
  std::vector<Text> kinds;
  for (const auto& [found_as, count] : counts)
    kinds.push_back({Msg::bf_count, {CountValue{count}, inner(found_text(found_as))}});
  result.message = {Msg::bf_found, {CountValue{broken.size()}, std::move(kinds)}};
  if (!facts.evidence_folder.empty())
    result.message = clauses(result.message, {Msg::bf_kept, {facts.evidence_folder}});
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

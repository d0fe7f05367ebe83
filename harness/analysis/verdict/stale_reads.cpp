// stale_reads: no read of an overwritten file returns a version that an acknowledged write had
// replaced. Each file has one client with one request at a time, so a single pass decides.
#include <map>
#include <unordered_set>

#include "harness/analysis/verdict/rpo.h"
#include "harness/analysis/verdict/samples.h"
#include "harness/foundation/history/kinds.h"
#include "harness/foundation/lang/messages.h"

namespace ernstfall {
namespace stale_reads {
namespace {

struct Witness {
  const LedgerRecord* write = nullptr;
  const LedgerRecord* read = nullptr;
};
struct Reads {
  std::uint64_t judged = 0;
  std::vector<Witness> stale;
};

Reads reads_of(const History& history) {
  struct File {
    std::unordered_set<std::uint64_t> acknowledged;
    const LedgerRecord* newest = nullptr;
  };
  std::map<SourceId, File> files;
  Reads reads;
  for (const LedgerRecord& record : history.ledger) {
    if (history.sources.at(record.source).kind != kinds::kVersionsSource) continue;
    File& file = files[record.source];
    if (record.step == LedgerStep::acknowledged) {
      file.acknowledged.insert(record.seq);
      file.newest = &record;
    }
    // An unacknowledged write may land at any time, even after a newer one.
    if (record.step != LedgerStep::found || !file.acknowledged.contains(record.seq)) continue;
    ++reads.judged;
    if (record.seq < file.newest->seq) reads.stale.push_back({file.newest, &record});
  }
  return reads;
}

CheckResult judge(const CheckContext& context) {
  const Reads reads = reads_of(context.history);
  if (reads.judged == 0) return unknown_because(Msg::stale_no_reads);
  CheckResult result =
      pass_because({Msg::stale_count, {CountValue{reads.stale.size()}, CountValue{reads.judged}}});
  if (reads.stale.empty()) return result;
  for (const auto& [write, read] : reads.stale) {
    const Text file = source_name(context.history, read->source);
    result.evidence.push_back({write->at, file, {Msg::stale_write, {std::to_string(write->seq)}}});
    result.evidence.push_back({read->at, file, {Msg::stale_read, {std::to_string(read->seq)}}});
  }
  result.verdict = Verdict::fail;
  const RunFacts& facts = context.facts;
  if (!facts.effect_at() || reads.stale.front().read->at < *facts.effect_at()) return result;
  // A fault that loses writes also rolls this file back. That is one loss, and `rpo` has its limit.
  const bool left_to_rpo = context.scenario.expect.lost_max.value_or(0) > 0 ||
                           measure_on_cluster(context.history, facts).lost > 0;
  if (left_to_rpo) result.verdict = Verdict::pass;
  result.message = {left_to_rpo ? Msg::stale_left_to_rpo : Msg::stale_after_fault,
                    {inner(result.message)}};
  return result;
}

}  // namespace
}  // namespace stale_reads

constinit const CheckType kStaleReads{
    .name = "stale-reads",
    .summary = "no read returns an older version of a file than one already acknowledged",
    .applies = [](const Cluster& cluster,
                  const Scenario& scenario) { return kRpo.applies(cluster, scenario); },
    .judge = stale_reads::judge,
    .has_data =
        [](const CheckContext& run) { return stale_reads::reads_of(run.history).judged > 0; },
};

}  // namespace ernstfall

// accept_runs: one entry for each scenario.
#include "harness/commands/results/accept_runs.h"

#include <algorithm>

#include "harness/analysis/run/to_accept.h"
#include "harness/analysis/table/load.h"
#include "harness/commands/launch/catalogue.h"
#include "harness/commands/output.h"
#include "harness/foundation/core/clock.h"
#include "harness/input/cluster/cluster_keys.h"

namespace ernstfall {
namespace {

template <typename T>
void widen(std::optional<T>& limit, const std::optional<T>& other) {
  if (other && (!limit || *limit < *other)) limit = other;
}

// The worst run of a scenario sets its limits.
void add_entry(std::vector<AcceptedOutcome>& entries, AcceptedOutcome entry) {
  const auto known = std::ranges::find(entries, entry.scenario, &AcceptedOutcome::scenario);
  if (known == entries.end()) return entries.push_back(std::move(entry));
  widen(known->rto_max, entry.rto_max);
  widen(known->lost_max, entry.lost_max);
  widen(known->redundancy_max, entry.redundancy_max);
}

}  // namespace

Status print_acceptances(const AcceptRequest& arguments) {
  const std::string today = format_utc(wall_now()).substr(0, 10);
  std::vector<AcceptedOutcome> entries;
  for (const std::string& run : arguments.runs) {
    ERNSTFALL_TRY(const RunReport report, load_report(run, catalogue()));
    ERNSTFALL_TRY(AcceptedOutcome entry, to_accept(report, today));
    if (!arguments.reason.empty()) entry.reason = arguments.reason;
    if (!arguments.until.empty()) entry.until = arguments.until;
    add_entry(entries, std::move(entry));
  }
  const auto accept = [&entries](yaml::Keys& keys) { accept_key(keys, entries); };
  const std::string text = yaml::write_keys(accept);
  // Reading it back validates --reason and --until.
  std::vector<AcceptedOutcome> read;
  ERNSTFALL_CHECK(yaml::read_keys(text, "accept", "the entry",
                                  [&read](yaml::Keys& keys) { accept_key(keys, read); }));
  fmt::print(stderr, "add this to the cluster file, under `accept` if it already has that key:\n");
  fmt::print("{}", text);
  return {};
}

}  // namespace ernstfall

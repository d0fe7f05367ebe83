// row: one run, as every judge of many runs sees it.
//
//   run folder -> load.h recomputes its report -> row_of() -> memory.h keeps the row
//
// Its summary outlives the folder. The rest is worked out by today's checks, once.
#pragma once

#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "harness/analysis/run/run_report.h"
#include "harness/analysis/table/answers.h"
#include "harness/analysis/table/summary.h"

namespace ernstfall {

// Shared by the rows of runs that were made alike. What cannot be read is empty.
struct MadeWith {
  Environment environment;
  Cluster cluster;
  Scenario scenario;
};

// The time between two recovery steps, which are given by their names.
struct RunPhase {
  std::string from;  // empty: the fault
  std::string until;
  Bounds ms;
};

// One step of a run; see Impact.
struct StepCost {
  std::string node;
  bool is_first = false;
  bool was_taken_over = false;
  OutageValue downloads;
  OutageValue uploads;
  std::vector<std::string> reset;
  Text harm;
};

// What a rehearsal showed of one standby; see RehearsalResult.
struct RehearsedStandby {
  Verdict verdict = Verdict::unknown;
  Text summary;
  std::optional<double> predicted_ms;
  Text predicted_by;
  RpoResult cut;   // of a power cut on a copy; nothing is acknowledged if it showed nothing
  Text cut_words;  // empty: none was tried
};

struct RunRow : RunSummary {
  std::shared_ptr<const MadeWith> made_with = std::make_shared<MadeWith>();
  bool has_page = true;  // report.html
  std::string title;
  std::string cause;
  std::string effect;
  std::map<std::string, std::string> versions;

  Text why_not;           // it counts
  bool may_hide = false;  // it ended badly after its fault had begun, so its answer is unknown
  bool is_cut = false;    // its history
  Text blind;             // when Ernstfall could not watch the fault; empty: it always could

  bool soak = false;
  bool is_series = false;
  bool is_overload = false;  // its own load is meant to find the cluster's limit
  std::vector<FaultResult> faults;
  std::vector<StepCost> impacts;
  std::vector<CheckResult> checks;  // with the most telling evidence of those that did not pass

  OutageFigures longest;      // see RunReport::longest_outage()
  OutageFigures worst_ended;  // see RunReport::worst_ended_outage()
  OutageValue later_outages;
  std::optional<OutageValue> failback;
  std::optional<double> reaction_ms;  // of the operator, as the scenario assumes it
  double probe_period_ms = 0;
  double scatter_ms = 0;  // see timer_scatter_ms()
  std::vector<RunPhase> phases;
  Text largest_phase;  // the step that ends it
  Text largest_governed_by;
  Text path_advice;
  std::map<std::string, std::vector<Text>> lone_hops;  // that only a node which it took away had

  std::optional<Bounds> redundancy_ms;
  RpoResult rpo;
  std::uint64_t blocks_acknowledged = 0;
  bool lost_data = false;  // acknowledged files or blocks
  std::vector<ProbeLatency> latencies;
  AnswersDuringFault answers;
  Text second_copy;  // of the largest kind of file that its household load uploaded
  std::vector<RehearsedStandby> standbys;

  const CheckResult* check(const CheckType& type) const;  // nullptr: the run has none
  // For a soak, which has no time until redundancy.
  bool is_whole_at_end() const;
  bool knows_loss() const { return rpo.acknowledged > 0 && loss_seen != LossSeen::nowhere; }
};
using Row = std::shared_ptr<const RunRow>;
using Rows = std::vector<Row>;

// Without `folder`, `has_page`, `made_with` and `settings`. Pure.
RunRow row_of(const RunReport& report, const History& history);
// The row of a run that cannot be read.
RunRow row_with_problem(RunSummary meta, const std::string& problem);
// All that row_of() sets. It needs no stable format, because a new program computes rows anew.
void row_fields(JsonFields& fields, RunRow& row);

// What a judge says of one run or, without a run, of the lack of one.
struct RunFinding {
  Verdict verdict = Verdict::unknown;
  Text text;
  Row run = {};
  std::optional<std::size_t> need = {};  // index in Assessment::needs
  std::vector<Evidence> evidence = {};
};

// An assessment has its own target, so it also counts a run whose only open question is whether the
// outage kept to the scenario's limit. It does not count an overload, unless that broke the data.
enum class CountedFor { any_judge, assessment };
// Why a run is left out; none: it counts.
std::optional<RunFinding> left_out(const Row& run, CountedFor judge = CountedFor::any_judge);
std::vector<RunFinding> left_out(const Rows& runs, CountedFor judge = CountedFor::any_judge);
Rows counted(const Rows& runs, CountedFor judge = CountedFor::any_judge);
Rows readable(const Rows& runs);
std::vector<RunSummary> summaries_of(const Rows& runs);             // the oldest first
std::vector<const Environment*> environments_of(const Rows& runs);  // each once

}  // namespace ernstfall

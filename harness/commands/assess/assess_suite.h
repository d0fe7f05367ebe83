// assess_suite: surveys a cluster, and makes the runs that its assessment needs and may have.
#pragma once

#include <filesystem>
#include <string>
#include <vector>

#include "harness/analysis/assess/node_cost.h"
#include "harness/commands/run/one_run.h"
#include "harness/foundation/core/exit_code.h"

namespace ernstfall {

// How many runs per scenario are taken from other folders.
inline constexpr std::size_t kMostRunsElsewhere = 20;

// For --scenario: every fault that an assessment needs.
inline constexpr const char* kAllFaults = "all";

// A scenario that already has a run that counts (select.h), in `runs` or `folder`, is not run again.
struct AssessSuite : RunRequest {
  std::string folder;               // for the runs of faults, and the report
  std::vector<std::string> wanted;  // faults, as named_faults() takes them, or kAllFaults
};

struct SuiteRuns {
  ExitCode code = ExitCode::pass;
  std::vector<std::filesystem::path> elsewhere;  // runs outside `folder` that count
  YearConfig year;                               // of today's cluster file
  std::vector<JournalCount> journals;
  std::shared_ptr<const Survey> survey = {};  // none in a dry run
  std::optional<Installed> installed = {};    // none: the newest run knows it as well
};

// Runs what is missing and allowed, one scenario after the other. Ends early when stopped, or when a run is
// dirty (exit code 3 then); otherwise pass, whatever the verdicts. With dry_run: prints the
// list and how long it takes at least, and changes nothing. Errc::usage: nothing fits the cluster.
Result<SuiteRuns> run_assess_suite(const AssessSuite& suite);

struct AssessRequest : AssessSuite {
  std::vector<std::string> paths;  // of runs that are there; with a cluster there are none
  std::optional<Nanos> target;
};
// The whole of `ernstfall assess`. Call while the process still has one thread.
Result<ExitCode> assess_cluster(AssessRequest request);

}  // namespace ernstfall

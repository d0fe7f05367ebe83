// one_run: a scenario run once, its reports written, and its verdict said. Every command that makes runs does it here.
#pragma once

#include <cstdint>
#include <filesystem>
#include <optional>
#include <stop_token>

#include "harness/lang/language.h"
#include "harness/lint/lint.h"
#include "harness/run/runner.h"
#include "reports/analysis/archive/load.h"

namespace ernstfall::cli {

struct OneRun {
  std::filesystem::path runs = "runs";
  std::optional<std::uint64_t> seed = {};  // none: by chance
  Nanos dead_man = kDeadManDefault;
  Language language = Language::english;  // of the reports
};

// The run as it was read back from its folder.
struct MadeRun {
  std::filesystem::path folder;
  LoadedRun loaded;
  // What `check` finds in a cluster that is not as it was: also check.html in the folder. None: it was not asked.
  std::optional<LintReport> found = {};
};
Result<MadeRun> run_once(const Cluster& cluster, const Scenario& scenario, const OneRun& settings,
                         const std::stop_token& stop);

}  // namespace ernstfall::cli

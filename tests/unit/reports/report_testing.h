// report_testing: the report of a run that never happened.
#pragma once

#include "harness/analysis/run/run_report.h"
#include "tests/mocks/synthetic_run.h"

namespace ernstfall::report_testing {

inline RunReport assembled(const mocks::SyntheticRun& run, bool journal_dirty = false) {
  AssembleInput input{run.history, run.cluster, run.scenario, 71, journal_dirty, "", {}};
  if (journal_dirty) input.journal_problem = "not proven undone: node.power-off on prod";
  return assemble(input);
}

inline const CheckResult& check_of(const RunReport& report, std::string_view name) {
  for (const CheckResult& check : report.checks)
    if (check.name == name) return check;
  throw std::runtime_error("no such check");
}

inline void drop_events(mocks::SyntheticRun& run, std::string_view kind) {
  std::erase_if(run.history.events, [kind](const Event& event) { return event.kind == kind; });
}

}  // namespace ernstfall::report_testing

// assessment_testing: assessing runs that never happened, and looking at what was found.
#pragma once

#include "harness/analysis/assess/assessment.h"
#include "tests/mocks/made_up_run.h"

namespace ernstfall::assessment_testing {

inline Assessment assess(const std::vector<MadeUpRun>& runs, const AssessSettings& settings = {}) {
  auto assessment = assess_runs(rows_of(runs), settings);
  if (!assessment) throw std::runtime_error(to_string(assessment.error()));
  return *assessment;
}

inline Verdict state_of(const Assessment& assessment, AssessRule rule) {
  return assessment.rules[static_cast<std::size_t>(rule)].state;
}

// Those of a rule in one state, in English, with their scenario.
inline std::vector<std::string> evidence_of(const Assessment& assessment, AssessRule rule,
                                            Verdict state) {
  std::vector<std::string> texts;
  for (const RunFinding& statement : assessment.rules[static_cast<std::size_t>(rule)].statements)
    if (statement.verdict == state)
      texts.push_back(say(Language::english, statement.text) +
                      (statement.run ? " | " + statement.run->folder : ""));
  return texts;
}

}  // namespace ernstfall::assessment_testing

// risk: one thing that threatens a cluster's users or data, until it is mended or accepted.
//
//   RunTable, `check`, `limits` -> risks, the worst first -> the status page, headlines, messages
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "harness/foundation/core/json_fields.h"
#include "harness/foundation/lang/named.h"
#include "harness/input/cluster/cluster.h"

namespace ernstfall {

struct RunSummary;
struct Survey;

// From the least to the worst. Its words are a label for the title of a message.
enum class RiskWeight : std::uint8_t {
  untested,
  warning,  // of `check`
  slower,
  no_alert,
  fails_test,
  needs_person,
  stays_down,
  short_of_room,
  error,  // of `check`
  no_standby,
  loses_uploads,
  does_not_start,
  damages_data,
  left_dirty
};
NameTable<RiskWeight> enum_names(RiskWeight weight);

struct Risk {
  enum class Source : std::uint8_t { run, check, prediction, limits };
  RiskWeight weight = RiskWeight::untested;
  std::string subject;  // "power-cut", "node:load": the same for as long as the risk stands
  Text what;            // a whole sentence, as is `to_do`
  Text to_do;
  std::string seen_utc = {};
  Source source = Source::run;
  std::string run_id = {};   // of its evidence
  std::string folder = {};   // of that run; not stored, and empty if it is gone
  bool is_outdated = false;  // it was seen before the last change, and nothing has looked since

  bool is_serious() const { return weight >= RiskWeight::no_alert; }
  // Under `accept_risks`. A finding or a violated expectation has a key of its own, with limits.
  bool can_be_accepted() const;
};
constexpr auto enum_names(Risk::Source /*source*/) {
  return std::array{"run", "check", "prediction", "limits"};
}
void json_fields(JsonFields& fields, Risk& risk);
using Risks = std::vector<Risk>;

inline std::string node_subject(const std::string& node) {
  return "node:" + node;
}

// Both have the worst first, and one for each subject.
struct SortedRisks {
  Risks standing;
  Risks accepted;  // their `to_do` says until when, and why
};
// Accepting a risk never hides another one of its subject that cannot be accepted.
SortedRisks sort_risks(const std::vector<Risks>& lists,
                       const std::vector<AcceptedRisk>& accepted = {},
                       const std::string& now_utc = {});

// Good news expires with the inventory that it was measured on, but bad news stands until a newer
// run has looked at the same thing. `past`: the oldest first.
Risks risks_of_runs(const std::vector<RunSummary>& past);
// The run that speaks for its scenario: the one behind its worst risk, or else its worst recent repeat.
const RunSummary& telling_run(const std::vector<RunSummary>& past, const std::string& scenario);
Text test_name(const RunSummary& run);  // its scenario's title, if it has one

// Findings, and the nodes that nothing can replace. What `check` could not judge this time stays
// as `before` has it.
Risks risks_of_check(const Survey& survey, const Risks& before);

}  // namespace ernstfall

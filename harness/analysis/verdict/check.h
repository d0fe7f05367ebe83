// check: a pure function of the history that gives a verdict with evidence. No I/O and no clock
// here.
//
// Adding one: a file in this folder with `constinit const CheckType kX{...}`, and its name in
// catalog.h.
#pragma once

#include <span>
#include <string>
#include <vector>

#include "harness/analysis/verdict/catalog.h"
#include "harness/foundation/core/clock.h"
#include "harness/foundation/history/history.h"
#include "harness/foundation/lang/named.h"
#include "harness/foundation/lang/text.h"
#include "harness/input/cluster/cluster.h"
#include "harness/input/scenario/scenario.h"

namespace ernstfall {

// Merged by severity: fail > unknown > pass. Missing data is unknown, never pass.
enum class Verdict { pass, unknown, fail };
NameTable<Verdict> enum_names(Verdict);
std::string_view verdict_name(Verdict verdict);
constexpr Verdict merge(Verdict a, Verdict b) {
  return a > b ? a : b;
}

struct Evidence {
  TimeNs at = 0;
  Text source;  // history source name, or other origin
  Text text;
};

struct CheckResult {
  std::string name;
  Verdict verdict = Verdict::unknown;
  Text message;                    // one sentence with the numbers
  std::vector<Evidence> evidence;  // at most kMaxEvidence, the most telling first
  static constexpr std::size_t kMaxEvidence = 20;
};

struct CheckContext {
  const History& history;
  const Cluster& cluster;
  const Scenario& scenario;
};

// What must hold whatever the fault is: broken once, the cluster is unsafe, and the run is violated
// even where its fault was not proven.
enum class Invariant {
  none,        // the check is about an expectation
  one_writer,  // the data has one writer at a time
  data,        // what the replicated volume acknowledged stays, in order
};

struct CheckType {
  std::string_view name;
  std::string_view summary;
  // Whether it applies: a cluster without DRBD has no DRBD checks, and they are left out, not
  // passed.
  bool (*applies)(const Cluster&, const Scenario&);
  CheckResult (*judge)(const CheckContext&);
  Invariant invariant = Invariant::none;
  // If set and false, the check is left out instead of unknown, unless the scenario names it.
  bool (*has_data)(const History&) = nullptr;
  // False: its failure is a finding even if no fault was confirmed, as an invariant's always is.
  bool needs_fault = true;
  bool per_resource = false;  // judged for each resource of the service; the worst decides
};

std::span<const CheckType* const> all_checks();
const CheckType* find_check(std::string_view name);
Invariant invariant_of(std::string_view check);  // none for unknown names too
// Whether the scenario probes the service if its expectations or writes require that. Reports all
// problems at once, with locations.
Status check_service_is_watched(const Scenario& scenario);
// Runs one check; an exception becomes unknown with the exception's text.
CheckResult run_check(const CheckType& check, const CheckContext& context);

}  // namespace ernstfall

// check: a pure function of the history that gives a verdict with evidence. No I/O and no clock
// here.
//
// Adding one: a file in this folder with `constinit const CheckType kX{...}`, and its name in
// catalog.h.
#pragma once

#include <span>

#include "harness/analysis/verdict/catalog.h"
#include "harness/analysis/verdict/drbd_timeline.h"
#include "harness/analysis/verdict/node_time.h"
#include "harness/analysis/verdict/rto.h"
#include "harness/analysis/verdict/verdict.h"

namespace ernstfall {

// A run, and what is read from its history once for all checks and for its report.
struct CheckContext {
  const History& history;
  const Cluster& cluster;
  const Scenario& scenario;
  RunFacts facts = read_facts(history);
  std::vector<JournalLine> journal = journal_lines(history);
  NodeTimes times = NodeTimes(history);
  DrbdTimeline drbd = fold_drbd(history, cluster, facts);
  RunOutages outages = measure_outages(history, scenario, facts);

  // The record stops before the recovery was over, so nothing is known to have held to the end.
  bool ends_early() const;
  // The outage lasted to the last sample, although the faults were gone and it had time to end.
  bool stays_down(const Outage& outage, TimeNs observed_until) const;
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
  bool (*has_data)(const CheckContext&) = nullptr;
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
// Runs one check. An exception becomes unknown with its text, and so does a pass that ends_early().
CheckResult run_check(const CheckType& check, const CheckContext& context);

}  // namespace ernstfall

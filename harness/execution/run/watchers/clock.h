// clock: samples every node's clock throughout the run, so node timestamps can be placed on the
// run's axis whatever their clocks do.
//
// A persistent shell on the node answers line by line (inject/node_clock.h), so a query costs
// almost nothing while the service is being measured. Sampled at the start, when a fault takes
// effect, at the end, and every kClockPeriod in between.
#pragma once

#include <map>
#include <memory>
#include <stop_token>
#include <string>

#include "harness/execution/inject/executor.h"
#include "harness/execution/inject/node_clock.h"
#include "harness/foundation/core/parallel.h"
#include "harness/foundation/core/threads.h"
#include "harness/foundation/history/history.h"

namespace ernstfall {

constexpr Nanos kClockPeriod = std::chrono::seconds(10);

class ClockWatch {
 public:
  // Each query appends kinds::kClockAnswer or kClockSilent.
  ClockWatch(const NodeSet& nodes, HistoryWriter& history, SourceId source,
             Nanos period = kClockPeriod);

  // Queries all nodes in parallel; returns when all have answered or at the deadline.
  void ask_all(const std::string& why, Deadline deadline, const std::stop_token& stop);
  // The same in the background; a node that is being asked now is not asked twice.
  void ask_soon(const std::string& why);

 private:
  struct Asked {
    bool busy = false;  // one query at a time
    std::unique_ptr<NodeClockReader> reader;
  };
  void watch(const std::string& node, Asked& asked, const std::stop_token& stop);
  void ask(const std::string& node, Asked& asked, const std::string& why, Deadline deadline,
           const std::stop_token& stop);

  const NodeSet& nodes_;
  HistoryWriter& history_;
  const SourceId source_;
  const Nanos period_;
  Mutex mutex_;
  Condition wake_;
  std::uint64_t round_ = 0;  // of ask_soon()
  std::string why_;
  std::map<std::string, Asked> asked_;  // fixed from the start
  Threads threads_;                     // last, so destroyed first
};

}  // namespace ernstfall

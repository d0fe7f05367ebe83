// drbd_testing: a pair of DRBD nodes that is well, to be broken by a test.
#pragma once

#include "harness/analysis/verdict/check.h"
#include "tests/mocks/synthetic_run.h"

namespace ernstfall::drbd_testing {

using mocks::HistoryBuilder;

inline CheckResult judge_drbd(const char* check, const History& history, bool attended = false) {
  const Scenario scenario = mocks::kill_prod_scenario(attended);
  const Cluster cluster = mocks::two_node_cluster();
  return run_check(*find_check(check), {history, cluster, scenario});
}

inline void polls(HistoryBuilder& out, const std::string& node, double from, double to,
                  const char* role, const char* connection = "Connected",
                  const char* peer_role = "Secondary") {
  for (double at = from; at < to; at += 2)
    out.drbd_poll(node, at, role, connection, peer_role, "UpToDate", "UpToDate", "Established", 0);
}

// prod Primary and mirror Secondary, Connected, both heard for 60 s.
inline HistoryBuilder healthy(double until_s = 60) {
  HistoryBuilder out;
  out.drbd_open("prod", 0.5, "Primary", "Connected", "Secondary", "UpToDate", "UpToDate");
  out.drbd_open("mirror", 0.6, "Secondary", "Connected", "Primary", "UpToDate", "UpToDate");
  polls(out, "prod", 2, until_s, "Primary");
  polls(out, "mirror", 2.1, until_s, "Secondary", "Connected", "Primary");
  return out;
}

}  // namespace ernstfall::drbd_testing

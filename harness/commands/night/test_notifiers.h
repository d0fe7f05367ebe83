// test_notifiers: sends a test message to everybody in the cluster file.
#pragma once

#include "harness/commands/launch/cluster_option.h"
#include "harness/commands/output.h"
#include "harness/foundation/core/exit_code.h"

namespace ernstfall {

struct NotifyRequest {
  ClusterOption cluster;
  Language language = Language::english;
  bool test = false;
  std::string after_night;  // the invocation of a nightly run that may have died
  int pid = 0;              // of that nightly run, if it may still be alive
};

Result<ExitCode> test_notifiers(const NotifyRequest& arguments);

}  // namespace ernstfall

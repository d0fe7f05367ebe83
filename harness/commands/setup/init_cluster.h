// init_cluster: writes a cluster file from what the nodes say, and checks that cluster.
#pragma once

#include "harness/analysis/init/draft.h"
#include "harness/commands/output.h"
#include "harness/foundation/core/exit_code.h"

namespace ernstfall {

struct InitRequest {
  std::vector<std::string> nodes;
  std::string k3d;  // the name of a k3d cluster, instead of `nodes`
  std::string output = "cluster.yaml";
  DraftChoice choice;
  std::string power;
  std::string client;
  std::string identity;
  std::string known_hosts;
  Language language = Language::english;
};

// Changes nothing on a node, and overwrites no file.
Result<ExitCode> init_cluster(InitRequest arguments);

}  // namespace ernstfall

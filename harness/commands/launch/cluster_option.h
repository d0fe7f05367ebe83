// cluster_option: the options that select a cluster (--cluster FILE or --lab NAME) and that apply
// to every run on it.
#pragma once

#include <cstdint>
#include <filesystem>
#include <optional>
#include <string>

#include "harness/execution/run/runner.h"
#include "harness/foundation/core/clock.h"
#include "harness/foundation/core/result.h"
#include "harness/input/cluster/cluster.h"

namespace ernstfall {

struct ClusterOption {
  std::string file;
  std::string lab;
  bool from_environment = false;
};

// Takes the file from $ERNSTFALL_CLUSTER if the option names nothing, and says so on stderr.
void default_to_environment(ClusterOption& option);

Result<Cluster> read_cluster(const ClusterOption& option);
// Loads the cluster, and enters the lab's network namespace when its nodes are lab machines. Call
// while the process still has one thread.
Result<Cluster> open_cluster(const ClusterOption& option);
Status enter_namespace_of(const Cluster& cluster);

// Both are English if the file cannot be read; the command that needs it says why.
Language language_of_cluster(const ClusterOption& option);
Language language_of_runs(const std::filesystem::path& run_or_folder_of_runs);

// What the user agrees to on a cluster that is not disposable.
struct Consent {
  bool yes = false;  // --yes: allows running anything at all
  // --i-know-what-i-do=CLUSTER: faults that may destroy its data. The name has to be typed, so that
  // a command line copied from elsewhere does not do it.
  std::string destroy;
  std::string primary = {};  // --primary NODE: faults may follow the roles after a move
};
// Errc::refused for a cluster that is not disposable or not named by an option, without --yes.
Status check_consent(const Cluster& cluster, const Consent& consent);
// Notes in `cluster` what was typed. Errc::refused when it was another cluster's name.
Status confirm_destruction(Cluster& cluster, const Consent& consent);

// --dead-man: the time without a heartbeat after which the nodes and the keeper undo the faults.
Result<Nanos> parse_dead_man(const std::string& text);

// Options for a run with a keeper and undo on SIGUSR1. The seed defaults to a random one.
RunOptions run_options(const std::filesystem::path& runs_root, Nanos dead_man = kDeadManDefault,
                       std::optional<std::uint64_t> seed = {});

}  // namespace ernstfall

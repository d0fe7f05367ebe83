// runbook: what a person does to bring the service back on the other node, and to return to the start.
#pragma once

#include <string>
#include <vector>

#include "harness/foundation/core/clock.h"
#include "harness/foundation/core/text.h"

namespace ernstfall {

inline constexpr const char* kArgoSuspends = "argocd.argoproj.io/skip-reconcile";

// One step of the owner's runbook: argv on a node. Words in braces stand for parts of the cluster: see
// fit_scenario().
struct OperatorStep {
  std::string name;  // "promote mirror"
  std::string on;    // node name or role:ROLE
  Argv run;
  Nanos timeout = std::chrono::seconds(60);
  int attempts = 1;              // a careful operator tries again; one second apart
  std::string place = {};        // "file:line:col" of its `on`; empty when it comes from no file
  bool only_after_move = false;  // left out, until with_primary() turns the roles around
  Argv public_words = {};        // that a page may show although their program is not known
};

bool calls_kubectl(const OperatorStep& step);

struct Runbook {
  std::vector<OperatorStep> steps;    // recover the service
  std::vector<OperatorStep> restore;  // after redundancy is back: return to the starting state
  std::vector<OperatorStep> repair =
      {};  // if users are not served after the undo; cluster files only
  std::optional<Nanos> repair_after = {};
  // The cluster fails over by itself and stays there, so a run that caused that ends with `restore`.
  bool restore_after_takeover = false;
};

// As `systemd-escape` has it in the name of a unit: "cloud-data" -> "cloud\x2ddata".
std::string systemd_escaped(std::string_view text);
// Unit name for `drbd.mount`: "/srv/cloud" -> "srv-cloud.mount".
std::string mount_unit(std::string_view path);

// For a cluster whose volume is a systemd mount unit: the lab's runbook, also the default for
// cluster files without one.
Runbook usual_runbook();

}  // namespace ernstfall

// plan: what a fault wants done, as data. Faults describe and never execute; the injector is the
// only one that acts. Plans are stored in the journal before anything is touched, so that heal can
// undo them on any machine that has the run folder.
#pragma once

#include <optional>
#include <string>
#include <variant>
#include <vector>

#include "harness/foundation/core/clock.h"
#include "harness/foundation/core/json_fwd.h"
#include "harness/foundation/core/result.h"
#include "harness/foundation/core/text.h"
#include "harness/foundation/history/fault_traits.h"
#include "harness/foundation/history/node_fate.h"
#include "harness/foundation/lang/text.h"
#include "harness/input/cluster/step_secrets.h"

namespace ernstfall {

// Runs argv on a node.
struct RemoteAction {
  std::string name;  // in words: "promote mirror"
  std::string node;
  Argv argv;
  Nanos timeout = std::chrono::seconds(60);
  int attempts = 1;  // one second apart
  bool connection_dies =
      false;  // the command takes the node down: losing the connection is success
  // Set for an owner's step, which may hold secrets: see mask_command().
  std::optional<Argv> public_words = {};

  MaskedCommand masked(std::string_view mask = kShownMask) const;
};

// Switches a node's power through its power control.
struct SwitchPower {
  enum class Operation { on, off, cycle };
  std::string node;
  Operation operation = Operation::on;
  Nanos off_for{};  // cycle: time between off and on
};
constexpr auto enum_names(SwitchPower::Operation) {
  return std::array{"on", "off", "cycle"};
}

// Power-cycles a node only when it does not answer by itself within `grace`, and shows no sign of
// life.
struct ReviveAction {
  std::string node;
  Nanos grace = std::chrono::seconds(20);
};

// Runs one of our own scripts on a node. The script's text is fixed; whatever differs from one use
// to the next travels in `args`, so that no user text is ever read by a shell.
// harness/execution/faults/node.sh describes a script's environment.
struct ScriptAction {
  std::string name;  // in words: "drop the packets"
  std::string node;
  std::string token;  // our mark on the node: eight hex digits, unique per fault
  std::string script;
  Argv args;
  Nanos timeout = std::chrono::seconds(60);
};

// Stores one large file through the service, in a folder of its own, or removes that folder.
struct UploadAction {
  std::string node;  // whose volume gets it
  std::string token;
  std::uint64_t bytes = 0;  // 0: remove it
  std::string volume = {};  // it takes at most half of the free space there; empty: not known
};

// For std::visit: one lambda per kind of action or observation.
template <typename... Ts>
struct Overloaded : Ts... {
  using Ts::operator()...;
};
template <typename... Ts>
Overloaded(Ts...) -> Overloaded<Ts...>;

using Action = std::variant<RemoteAction, SwitchPower, ReviveAction, ScriptAction, UploadAction>;

// What must be seen for a step to count as done. Each is observed by other means than the action's
// own exit code.
struct PowerIsOff {  // the power control says off, and the node does not answer
  std::string node;
};
struct NodeWentDown {  // the node shows no sign of life, or answers with another boot id
  std::string node;
  std::string boot_id_before;
};
struct NodeIsBack {  // answers over SSH with another boot id, and its start-up has finished
  std::string node;
  std::string boot_id_before;  // empty: any boot id will do
  // The fault was never confirmed, so the node may never have been down: accept the old boot id if
  // it persists. Not part of the plan: set by the caller of undo.
  bool accept_unchanged = false;
};
// A read-only script says yes (exit 0, stdout says how it was seen) or no (stderr says what was
// found instead).
struct ScriptSees {
  std::string what;  // in words, after "that": "packets to mirror are dropped"
  std::string node;
  std::string token;
  std::string script;
  Argv args;
};
struct ServiceHolds {  // the file of an UploadAction
  std::string node;
  std::string token;
  bool is_there = true;
};
using Observation = std::variant<PowerIsOff, NodeWentDown, NodeIsBack, ScriptSees, ServiceHolds>;

// Undoes a fault without the harness, by a systemd timer on its node. Armed and proven before
// anything is applied, and postponed by heartbeats while we are in control.
struct NodeDeadMan {
  std::string node;
  std::string token;
  std::string undo;  // scripts: the undo and its proof; retried until proven
  std::string undone;
  Argv args;
  bool survives_reboot = false;  // if the fault does, so must the undo: it runs at boot
  std::string boot_id = {};      // of the node, when the fault was planned
  Nanos waits_longer = {};       // than other timers, for what must outlast an order or a reset
};

// A node resource that only one fault can hold at a time. Two claims conflict if all their words
// match; "*" matches any word, and 7789-7799 any number in that range.
struct Claim {
  std::string what;  // in words: "apache2.service"
  std::vector<std::string> words;
  std::string instead = {};  // what can be done without a second fault, in words
};
bool meet(const Claim& a, const Claim& b);

// systemd waits 90 s for each unit that does not stop, and a shutdown may meet several in a row.
inline constexpr Nanos kOrderlyStopMax = std::chrono::minutes(5);

struct FaultPlan {
  std::string fault;
  std::string node;
  Text intended;
  NodeFate node_fate = NodeFate::stays;  // the fault's own
  FaultTraits traits = {};               // the fault's own
  std::vector<Claim> claims;
  std::vector<Observation> preconditions;  // checked in preflight and again before apply
  std::optional<NodeDeadMan> dead_man;     // none: the local keeper alone (power faults)
  std::vector<Action> apply;
  std::vector<Observation> confirm;
  Nanos confirm_max = std::chrono::seconds(60);  // scaled, from the end of `apply`
  // The target is meant to recover without undo (a power cycle): hold ends early once it has.
  bool ends_by_itself = false;
  // Of a timed crash: the node restarts this long after `apply`, whatever happens to Ernstfall.
  std::optional<Nanos> restarts_after;
  std::vector<Action> undo;  // idempotent; right even when apply ran only in part
  std::vector<Observation> undone;
  std::vector<Action> disarm;  // of the dead-man, once undone is proven
  std::vector<Observation> disarmed;
  bool is_in_history = true;  // false: it only serves another fault, and reports do not count it

  bool cuts_by_switch() const {
    return !apply.empty() && std::holds_alternative<SwitchPower>(apply.front());
  }
};

// The first claim of `a` that conflicts with one of `b` on the same node; nullptr: no conflict.
const Claim* shared_claim(const FaultPlan& a, const FaultPlan& b);

// For undoing a fault that was never confirmed.
std::vector<Observation> accepting_unchanged(std::vector<Observation> observations);

std::string describe(const Action& action);
Text describe(const Observation& observation);

// As the journal stores them. A secret in a command is masked.
void json_fields(JsonFields& fields, Action& action);
void json_fields(JsonFields& fields, Observation& observation);

}  // namespace ernstfall

// drbd_commands: each names one resource and, with DRBD 9, one peer. `drbdadm adjust` would do more
// than is asked, and can take the quorum from a Primary that serves users.
#include <algorithm>

#include "harness/analysis/outage/script.h"
#include "harness/foundation/core/lists.h"
#include "harness/input/cluster/node_names.h"

namespace ernstfall::outage {
namespace {

class DrbdCommands {
 public:
  DrbdCommands(Script& script, Replica& replica) : script_(script), replica_(replica) {}

  void add(const Action& action) {
    if (action.act == Act::show_drbd) return drbdadm({"status"});
    if (!replica_.state) {
      if (action.act == Act::bring_up) drbdadm({"up"});
      return;
    }
    DrbdNodeState& state = *replica_.state;
    switch (action.act) {
      case Act::use_new_disk:
      case Act::attach:
        return attach(state, action.act == Act::use_new_disk);
      case Act::connect:
      case Act::discard:
        return connect(state, action.other, action.act == Act::discard);
      case Act::restart_drbd:
        return restart(state, action.other);
      case Act::disconnect:
        return disconnect(state, action.other);
      case Act::resume:
        return drbdadm({"resume-io"});
      case Act::end_boot_wait:
        return stop_waiting(state);
      case Act::outdate:
        return drbdadm({"outdate"});
      case Act::force:
        state.role = "Primary";
        return drbdadm({"primary", "--force"});
      case Act::drop_quorum:
        return script_.add(replica_.node,
                           {"drbdsetup", "resource-options", replica_.resource, "--quorum=off"});
      case Act::restore_quorum:
        return drbdadm({"adjust"});
      case Act::open_for_reading:
        return promote_alone(state);
      default:
        return;
    }
  }

 private:
  void drbdadm(Argv words, const std::string& peer = {}) {
    words.insert(words.begin(), "drbdadm");
    words.push_back(replica_.resource + (peer.empty() || replica_.is_version_8 ? "" : ":" + peer));
    script_.add(replica_.node, std::move(words));
  }

  // `create-md` asks before it overwrites anything.
  void attach(const DrbdNodeState& state, bool is_new) {
    const bool lacks_disk = std::ranges::any_of(state.volumes, [](const auto& volume) {
      return volume.second.disk == "Diskless" || volume.second.disk == "Failed";
    });
    if (lacks_disk && is_new) drbdadm({"create-md"});
    if (lacks_disk) drbdadm({"attach"});
  }

  std::string peer_of(const std::string& connection) const {
    return drbd_peer(pluck(script_.state.members, &Member::node), replica_.node, connection);
  }

  void restart(DrbdNodeState& state, const std::string& peer) {
    for (const auto& [name, link] : state.connections)
      if (peer_of(name) == peer && link.connection == "Connected") return;
    drbdadm({"down"});
    drbdadm({"up"});
    for (auto& [name, link] : state.connections) link.connection = "Connecting";
  }

  // A node may have further resources that are whole, and those stay connected.
  void disconnect(DrbdNodeState& state, const std::string& peer) {
    const bool is_current = std::ranges::all_of(
        state.volumes, [](const auto& volume) { return volume.second.disk == "UpToDate"; });
    for (auto& [name, link] : state.connections)
      if (peer_of(name) == peer && !(is_current && link.connection == "Connected") &&
          std::exchange(link.connection, "StandAlone") != "StandAlone")
        drbdadm({"disconnect"}, name);
  }

  // DRBD refuses to connect what is connecting, and 8.4 to disconnect what stands alone.
  void connect(DrbdNodeState& state, const std::string& peer, bool discards) {
    for (auto& [name, link] : state.connections) {
      if (peer_of(name) != peer || link.connection == "Connected") continue;
      if (discards && link.connection != "StandAlone") drbdadm({"disconnect"}, name);
      if (discards)
        drbdadm({"connect", "--discard-my-data"}, name);
      else if (link.connection == "StandAlone")
        drbdadm({"connect"}, name);
      link.connection = "Connecting";
    }
  }

  // `drbdadm wait-connect` ends without an error once nothing is left to wait for.
  void stop_waiting(DrbdNodeState& state) {
    for (auto& [name, link] : state.connections)
      if (link.connection != "Connected" &&
          std::exchange(link.connection, "StandAlone") != "StandAlone")
        drbdadm({"disconnect"}, name);
  }

  // Without any connection, its promotion cannot disturb the members that serve users.
  void promote_alone(DrbdNodeState& state) {
    if (state.role == "Primary") return;
    for (const auto& [name, link] : state.connections)
      if (link.connection != "StandAlone") drbdadm({"disconnect"}, name);
    drbdadm({"primary", "--force"});
  }

  Script& script_;
  Replica& replica_;
};

}  // namespace

void add_drbd_commands(Script& script, const Action& action) {
  for (Replica* replica : script.on(action.node)) DrbdCommands(script, *replica).add(action);
}

}  // namespace ernstfall::outage

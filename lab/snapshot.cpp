// snapshot: saves and restores all of a lab's machines together.
#include "lab/snapshot.h"

#include <algorithm>

#include "harness/foundation/core/parallel.h"
#include "lab/guest.h"
#include "lab/hoster/hoster.h"
#include "lab/k3d/k3d_lab.h"
#include "lab/lab.h"
#include "lab/network.h"

namespace ernstfall {

namespace {

constexpr Nanos kSnapshotMax = std::chrono::minutes(3);

// Does `what` with every machine at once; returns the first error.
template <typename What>
Status for_each_machine(const Machines& machines, const What& what) {
  return at_once(machines, [&](const auto& machine) { return what(*machine); });
}

}  // namespace

Machines all_machines(const LabStore& store, const Topology& topology, const LabState& state) {
  Machines machines;
  for (const LabNode& node : topology.nodes)
    machines.push_back(make_machine(store, topology, node, state));
  return machines;
}

bool keep_memory(const Machines& machines) {
  return std::any_of(machines.begin(), machines.end(),
                     [](const auto& machine) { return machine->saves_memory(); });
}

Status resume_all(const LabStore& store, const Topology& topology, const LabState& state,
                  const std::stop_token& stop) {
  const Deadline deadline = Deadline::after(kSnapshotMax);
  const auto machines = all_machines(store, topology, state);
  ERNSTFALL_CHECK(restore_route(store, topology, stop));
  ERNSTFALL_CHECK(for_each_machine(machines, [&](Machine& m) { return m.start_saved(stop); }));
  // Connections between the machines survive only if all of them resume at nearly the same time.
  ERNSTFALL_CHECK(for_each_machine(machines, [&](Machine& m) { return m.go_on(deadline, stop); }));
  ERNSTFALL_TRY(Guests guests, Guests::open(store, topology));
  ERNSTFALL_CHECK(guests.wait_for_ssh(deadline, stop));
  // A machine that boots has the right time.
  if (keep_memory(machines)) ERNSTFALL_CHECK(guests.set_clocks(deadline, stop));
  ERNSTFALL_CHECK(guests.start_stock_pod(deadline, stop));
  return guests.wait_until_healthy(deadline, stop);
}

Status save_all(const std::string& lab, const std::stop_token& stop, const Say& say) {
  ERNSTFALL_TRY(const LabStore store, LabStore::open(lab));
  ERNSTFALL_TRY(const Topology topology, store.topology());
  ERNSTFALL_TRY(LabState state, store.state());
  ERNSTFALL_TRY(const Fd lock, lock_lab(lab, "snapshot"));
  const Deadline deadline = Deadline::after(kSnapshotMax);
  const RunClock clock;
  ERNSTFALL_CHECK(enter_lab_namespace(lab));
  ERNSTFALL_TRY(Guests guests, Guests::open(store, topology));
  // Where memory is not saved, only flushed data ends up in the snapshot.
  ERNSTFALL_CHECK(guests.flush_disks(deadline, stop));
  const auto machines = all_machines(store, topology, state);
  // The snapshot is valid only once every machine has been saved.
  state.has_snapshot = false;
  ERNSTFALL_CHECK(store.save(state));
  Status result = for_each_machine(machines, [&](Machine& m) { return m.freeze(deadline, stop); });
  if (result)
    result = for_each_machine(machines, [&](Machine& m) { return m.save(deadline, stop); });
  if (result) result = save_route(store, topology, stop);
  // Thaw every machine, even after an error.
  (void)for_each_machine(machines, [&](Machine& m) { return m.go_on(deadline, stop); });
  if (!result) return result;
  state.has_snapshot = true;
  ERNSTFALL_CHECK(store.save(state));
  say(fmt::format("snapshot of {} machines in {:.1f} s", machines.size(), to_seconds(clock.now())));
  return {};
}

Status lab_snapshot(const std::string& lab, const std::stop_token& stop, const Say& say) {
  if (K3dLab::open(lab))
    return fail(Errc::usage, "a k3d lab has no snapshots; to make it anew: {}",
                lab_command("reset", lab));
  ERNSTFALL_TRY(const LabStore store, LabStore::open(lab));
  ERNSTFALL_TRY(const Topology topology, store.topology());
  ERNSTFALL_TRY(const LabState state, store.state());
  if (!topology.demotes_for_snapshot() || keep_memory(all_machines(store, topology, state)))
    return save_all(lab, stop, say);
  ERNSTFALL_CHECK(enter_lab_namespace(lab));
  ERNSTFALL_TRY(Guests guests, Guests::open(store, topology));
  const Deadline deadline = Deadline::after(kSnapshotMax);
  ERNSTFALL_CHECK(guests.script(topology.drbd_secondary, "snapshot",
                                "! mountpoint -q /srv/cloud || { echo 'the standby serves; first "
                                "move the service back' >&2; exit 1; }\n",
                                deadline, stop));
  say("the service stops for the snapshot, so that a reset needs no resync");
  Status saved = guests.stop_service(deadline, stop);
  if (saved) saved = save_all(lab, stop, say);
  const Status started = guests.start_service(Deadline::after(kSnapshotMax), stop);
  return saved ? started : saved;
}

Status lab_reset(const std::string& lab, const std::stop_token& stop, const Say& say) {
  if (K3dLab::open(lab))
    return lab_up({.name = lab, .topology = {}, .fresh = true, .say = say}, stop);
  ERNSTFALL_TRY(const LabStore store, LabStore::open(lab));
  ERNSTFALL_TRY(const Topology topology, store.topology());
  ERNSTFALL_TRY(const LabState state, store.state());
  if (!state.has_snapshot)
    return fail(Errc::usage, "lab {} has no snapshot; first: {}", lab,
                lab_command("snapshot", lab));
  ERNSTFALL_TRY(const Fd lock, lock_lab(lab, "snapshot"));
  const RunClock clock;
  ERNSTFALL_CHECK(ensure_network(store, topology, stop));
  ERNSTFALL_CHECK(enter_lab_namespace(lab));
  ERNSTFALL_CHECK(for_each_machine(all_machines(store, topology, state), [](Machine& machine) {
    return machine.cut_power(Deadline::after(std::chrono::seconds(10)));
  }));
  ERNSTFALL_CHECK(resume_all(store, topology, state, stop));
  say(fmt::format("reset in {:.1f} s", to_seconds(clock.now())));
  return {};
}

}  // namespace ernstfall

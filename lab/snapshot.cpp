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

Machines all_machines(const Lab& lab) {
  Machines machines;
  for (const LabNode& node : lab.topology.nodes) machines.push_back(make_machine(lab, node));
  return machines;
}

bool keep_memory(const Machines& machines) {
  return std::ranges::any_of(machines, [](const auto& machine) { return machine->saves_memory(); });
}

Status resume_all(const Lab& lab, const std::stop_token& stop) {
  const Deadline deadline = Deadline::after(kSnapshotMax);
  const auto machines = all_machines(lab);
  ERNSTFALL_CHECK(restore_route(lab.store, lab.topology, stop));
  ERNSTFALL_CHECK(for_each_machine(machines, [&](Machine& m) { return m.start_saved(stop); }));
  // Connections between the machines survive only if all of them resume at nearly the same time.
  ERNSTFALL_CHECK(for_each_machine(machines, [&](Machine& m) { return m.go_on(deadline, stop); }));
  ERNSTFALL_TRY(Guests guests, Guests::open(lab, stop));
  ERNSTFALL_CHECK(guests.wait_for_ssh(deadline));
  // A machine that boots has the right time.
  if (keep_memory(machines)) ERNSTFALL_CHECK(guests.set_clocks(deadline));
  ERNSTFALL_CHECK(guests.start_stock_pod(deadline));
  return guests.wait_until_healthy(deadline);
}

Status save_all(Lab& lab, const std::stop_token& stop, const Say& say) {
  ERNSTFALL_TRY(const Fd lock, lock_lab(lab.store.name(), "snapshot"));
  const Deadline deadline = Deadline::after(kSnapshotMax);
  const RunClock clock;
  ERNSTFALL_CHECK(enter_lab_namespace(lab.store.name()));
  ERNSTFALL_TRY(Guests guests, Guests::open(lab, stop));
  // Where memory is not saved, only flushed data ends up in the snapshot.
  ERNSTFALL_CHECK(guests.flush_disks(deadline));
  const auto machines = all_machines(lab);
  // The snapshot is valid only once every machine has been saved.
  lab.state.has_snapshot = false;
  ERNSTFALL_CHECK(lab.store.save(lab.state));
  Status result = for_each_machine(machines, [&](Machine& m) { return m.freeze(deadline, stop); });
  if (result)
    result = for_each_machine(machines, [&](Machine& m) { return m.save(deadline, stop); });
  if (result) result = save_route(lab.store, lab.topology, stop);
  // Thaw every machine, even after an error.
  (void)for_each_machine(machines, [&](Machine& m) { return m.go_on(deadline, stop); });
  if (!result) return result;
  lab.state.has_snapshot = true;
  ERNSTFALL_CHECK(lab.store.save(lab.state));
  say(fmt::format("snapshot of {} machines in {:.1f} s", machines.size(), to_seconds(clock.now())));
  return {};
}

Status lab_snapshot(const std::string& name, const std::stop_token& stop, const Say& say) {
  if (K3dLab::open(name))
    return fail(Errc::usage, "a k3d lab has no snapshots; to make it anew: {}",
                lab_command("reset", name));
  ERNSTFALL_TRY(Lab lab, Lab::open(name));
  if (!lab.topology.demotes_for_snapshot() || keep_memory(all_machines(lab)))
    return save_all(lab, stop, say);
  ERNSTFALL_CHECK(enter_lab_namespace(name));
  ERNSTFALL_TRY(Guests guests, Guests::open(lab, stop));
  const Deadline deadline = Deadline::after(kSnapshotMax);
  ERNSTFALL_CHECK(guests.script(lab.topology.drbd_secondary, "snapshot",
                                "! mountpoint -q /srv/cloud || { echo 'the standby serves; first "
                                "move the service back' >&2; exit 1; }\n",
                                deadline));
  say("the service stops for the snapshot, so that a reset needs no resync");
  Status saved = guests.stop_service(deadline);
  if (saved) saved = save_all(lab, stop, say);
  const Status started = guests.start_service(Deadline::after(kSnapshotMax));
  return saved ? started : saved;
}

Status lab_reset(const std::string& name, const std::stop_token& stop, const Say& say) {
  if (K3dLab::open(name))
    return lab_up({.name = name, .topology = {}, .fresh = true, .say = say}, stop);
  ERNSTFALL_TRY(Lab lab, Lab::open(name));
  if (!lab.state.has_snapshot)
    return fail(Errc::usage, "lab {} has no snapshot; first: {}", name,
                lab_command("snapshot", name));
  ERNSTFALL_TRY(const Fd lock, lock_lab(name, "snapshot"));
  const RunClock clock;
  ERNSTFALL_CHECK(ensure_network(lab, stop));
  ERNSTFALL_CHECK(enter_lab_namespace(name));
  ERNSTFALL_CHECK(for_each_machine(all_machines(lab), [](Machine& machine) {
    return machine.cut_power(Deadline::after(std::chrono::seconds(10)));
  }));
  ERNSTFALL_CHECK(resume_all(lab, stop));
  say(fmt::format("reset in {:.1f} s", to_seconds(clock.now())));
  return {};
}

}  // namespace ernstfall

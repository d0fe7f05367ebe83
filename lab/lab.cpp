// lab: bringing a lab up and down, its power, its snapshot.
#include "lab/lab.h"

#include <pwd.h>
#include <unistd.h>

#include <algorithm>
#include <thread>

#include "harness/core/parallel.h"
#include "harness/process/process.h"
#include "lab/bmc.h"
#include "lab/drbd_modules.h"
#include "lab/guest.h"
#include "lab/identity.h"
#include "lab/machines/choose.h"
#include "lab/machines/container.h"
#include "lab/machines/libvirt.h"
#include "lab/machines/machine.h"
#include "lab/network.h"
#include "lab/programs.h"

namespace ernstfall {

namespace fs = std::filesystem;
using std::chrono::minutes;
using std::chrono::seconds;

namespace {

constexpr Nanos kBootMax = minutes(8);
constexpr Nanos kSetupMax = minutes(5);
constexpr Nanos kSnapshotMax = minutes(3);
constexpr const char* kTopologyPath = "topology.path";

// `kept`: the image that the lab has, if any.
Result<std::string> ensure_image(const Topology& topology, const std::string& kept, const Say& say,
                                 const std::stop_token& stop) {
  Argv argv{"images/ensure-image"};
  if (!kept.empty()) argv.insert(argv.end(), {"--keep", kept});
  if (!topology.packages.empty())
    argv.insert(argv.end(), {"--packages", join(topology.packages, ",")});
  for (const fs::path& overlay : topology.overlays) argv.push_back(overlay.string());
  say("image");
  auto image = run_lab_script(argv, say, stop);
  if (!image) image.error().what = "step image: " + image.error().what;
  return image;
}

// Every machine of a lab, in the topology's order.
std::vector<std::unique_ptr<Machine>> all_machines(const LabStore& store, const Topology& topology,
                                                   const LabState& state) {
  std::vector<std::unique_ptr<Machine>> machines;
  for (const LabNode& node : topology.nodes)
    machines.push_back(make_machine(store, topology, node, state));
  return machines;
}

// Does `what` with every machine at once; returns the first error.
template <typename What>
Status for_each_machine(const std::vector<std::unique_ptr<Machine>>& machines, const What& what) {
  return at_once(machines, [&](const auto& machine) { return what(*machine); });
}

bool keep_memory(const std::vector<std::unique_ptr<Machine>>& machines) {
  return std::any_of(machines.begin(), machines.end(),
                     [](const auto& machine) { return machine->saves_memory(); });
}

// What `up` works with. Each step is safe to repeat, so that `up` resumes by doing all of them
// again.
class BringUp {
 public:
  BringUp(LabStore store, Topology topology, const LabUpOptions& options,
          const std::stop_token& stop)
      : store_(std::move(store)), topology_(std::move(topology)), options_(options), stop_(stop) {}

  Status execute() {
    ERNSTFALL_TRY(state_, store_.state());
    ERNSTFALL_CHECK(prepare());
    options_.say("machines: " + describe_machines(state_));
    ERNSTFALL_CHECK(make_secrets(store_, topology_, stop_));
    ERNSTFALL_CHECK(prepare_disks());
    ERNSTFALL_CHECK(store_.save(state_));
    ERNSTFALL_CHECK(ensure_network(store_, topology_, stop_));
    ERNSTFALL_CHECK(enter_lab_namespace(store_.name()));
    ERNSTFALL_CHECK(ensure_bmcs(store_, topology_, stop_));
    ERNSTFALL_CHECK(boot());
    ERNSTFALL_CHECK(first_start());
    return finish();
  }

 private:
  bool done(const std::string& step) const { return state_.done.count(step) > 0; }
  Status mark(const std::string& step) {
    state_.done.insert(step);
    return store_.save(state_);
  }
  std::vector<std::unique_ptr<Machine>> machines() const {
    return all_machines(store_, topology_, state_);
  }

  // The image, and meanwhile what the machines run on.
  Status prepare() {
    if (topology_.runs_opencloud) {
      const fs::path overlay = store_.file("opencloud");
      ERNSTFALL_CHECK(
          keep_program(kOpenCloud, {}, overlay / "usr/local/bin/opencloud", store_.name()));
      topology_.overlays.push_back(overlay);
    }
    if (topology_.k3s) {
      options_.say("programs of Kubernetes");
      ERNSTFALL_TRY(const fs::path programs,
                    kubernetes_programs(store_, topology_, options_.say, stop_));
      topology_.overlays.push_back(programs);
      std::error_code ec;
      if (fs::is_regular_file(store_.file("k3s"), ec)) topology_.k3s->program = store_.file("k3s");
    }
    Result<std::string> image = std::string();
    Result<MachineChoices> choices = MachineChoices();
    {
      const std::string kept = options_.fresh ? "" : state_.image;
      const std::jthread builder(
          [&] { image = ensure_image(topology_, kept, options_.say, stop_); });
      if (state_.machines.empty() || options_.fresh)
        choices = choose_machines(topology_, options_.say, stop_);
    }
    ERNSTFALL_CHECK(image);
    ERNSTFALL_CHECK(choices);
    if (!state_.image.empty() && state_.image != *image && !options_.fresh)
      return fail(Errc::refused, "the image of lab {} has changed; make it anew: {}", store_.name(),
                  lab_command("up --fresh", store_.name()));
    if (options_.fresh) {
      for (const auto& machine : machines())
        ERNSTFALL_CHECK(machine->cut_power(Deadline::after(seconds(10))));
      state_ = LabState{};
    }
    if (state_.machines.empty()) {
      state_.machines = choices->machines;
      state_.why = choices->why;
    }
    state_.image = *image;
    for (auto& [node, choice] : state_.machines)
      if (choice.kernel.empty()) choice.kernel = *image;
    return {};
  }

  Status prepare_disks() {
    const bool all_new = !done("disks");
    if (topology_.libvirt)
      ERNSTFALL_CHECK(ensure_libvirt_files(store_, topology_, state_, all_new, stop_));
    for (const LabNode& node : topology_.nodes) {
      const auto machine = make_machine(store_, topology_, node, state_);
      ERNSTFALL_TRY(const bool on, machine->is_on(stop_));
      if (on) {
        if (!all_new) continue;
        ERNSTFALL_CHECK(machine->cut_power(Deadline::after(seconds(10))));
      }
      ERNSTFALL_TRY(const std::string seed, node_seed(store_, topology_, node));
      std::string initrd;  // a container has none, and takes the node's own files alone
      if (state_.machines[node.name].kind != MachineKind::container) {
        const fs::path kernel = state_.machines[node.name].kernel;
        ERNSTFALL_TRY(initrd, read_file(kernel / "initrd.img"));
      }
      // Concatenated archives: the first one's padding ends at a multiple of 512.
      ERNSTFALL_CHECK(
          write_file_atomic(store_.node_file(node.name, "initrd"), initrd + seed, 0600));
      ERNSTFALL_CHECK(machine->make_disks(all_new, stop_));
    }
    return mark("disks");
  }

  Status boot() {
    const auto machines = this->machines();
    std::ptrdiff_t running = 0;
    for (const auto& machine : machines) {
      ERNSTFALL_TRY(const bool on, machine->is_on(stop_));
      running += on ? 1 : 0;
    }
    if (running == 0 && state_.has_snapshot) return resume();
    const auto began = std::chrono::steady_clock::now();
    for (const auto& machine : machines) ERNSTFALL_CHECK(machine->start(stop_));
    const auto booting = static_cast<std::ptrdiff_t>(machines.size()) - running;
    options_.say(booting == 0 ? "machines: running" : fmt::format("machines: {} booting", booting));
    ERNSTFALL_TRY(Guests guests, Guests::open(store_, topology_));
    ERNSTFALL_CHECK(guests.wait_for_ssh(Deadline::after(kBootMax), stop_));
    const double boot_seconds =
        std::chrono::duration<double>(std::chrono::steady_clock::now() - began).count();
    if (running == 0) {
      state_.boot_seconds = boot_seconds;
      ERNSTFALL_CHECK(store_.save(state_));
      options_.say(fmt::format("machines: all answer over SSH after {:.1f} s", boot_seconds));
    }
    return {};
  }

  Status resume();

  Status first_start() {
    ERNSTFALL_TRY(Guests guests, Guests::open(store_, topology_));
    if (!done("drbd")) {
      if (!topology_.drbd_resource.empty()) options_.say("DRBD: first start");
      ERNSTFALL_CHECK(guests.make_drbd(Deadline::after(kSetupMax), stop_));
      ERNSTFALL_CHECK(mark("drbd"));
    }
    if (!done("service")) {
      options_.say(topology_.k3s ? "Kubernetes and the service: first start"
                                 : "service: first start");
      ERNSTFALL_CHECK(guests.make_service(Deadline::after(kSetupMax), stop_));
      ERNSTFALL_CHECK(mark("service"));
    }
    return {};
  }

  Status finish() {
    // A machine with KVM boots in some five seconds; deadlines are written for that.
    const double time_scale = std::clamp(state_.boot_seconds / 10, 1.0, 10.0);
    ERNSTFALL_CHECK(write_cluster_files(store_, topology_, time_scale));
    return {};
  }

  LabStore store_;
  Topology topology_;
  LabUpOptions options_;
  std::stop_token stop_;
  LabState state_;
};

// Starts every machine from what was saved, lets them go on together, and steps their clocks.
Status resume_all(const LabStore& store, const Topology& topology, const LabState& state,
                  const std::stop_token& stop) {
  const Deadline deadline = Deadline::after(kSnapshotMax);
  const auto machines = all_machines(store, topology, state);
  ERNSTFALL_CHECK(for_each_machine(machines, [&](Machine& m) { return m.start_saved(stop); }));
  // Connections between the machines were alive at the snapshot, and stay so when all of them go on
  // within a moment.
  ERNSTFALL_CHECK(for_each_machine(machines, [&](Machine& m) { return m.go_on(deadline, stop); }));
  ERNSTFALL_TRY(Guests guests, Guests::open(store, topology));
  ERNSTFALL_CHECK(guests.wait_for_ssh(deadline, stop));
  // A machine that boots has the right time.
  if (keep_memory(machines)) ERNSTFALL_CHECK(guests.set_clocks(deadline, stop));
  return guests.wait_until_healthy(deadline, stop);
}

Status BringUp::resume() {
  const auto began = std::chrono::steady_clock::now();
  options_.say("machines: from the snapshot");
  if (const auto resumed = resume_all(store_, topology_, state_, stop_); !resumed) {
    if (resumed.error().code == Errc::cancelled) return resumed;
    return fail(resumed.error().code, "{}\nthe snapshot cannot be used; make the lab anew: {}",
                to_string(resumed.error()), lab_command("up --fresh", store_.name()));
  }
  options_.say(
      fmt::format("machines: all answer over SSH after {:.1f} s",
                  std::chrono::duration<double>(std::chrono::steady_clock::now() - began).count()));
  return {};
}

// All that is missing for a new lab, said at once, and before anything is made.
Status check_this_machine(const Topology& topology, const std::stop_token& stop) {
  const bool as_root = ::geteuid() == 0;
  std::vector<std::string> missing;
  const auto look = [&missing](const Status& found) {
    if (!found) missing.push_back(to_string(found.error()));
  };
  look(need_tools(tools_of_lab(topology, as_root)));
  look(check_network(topology, stop));
  // Who is in no file of users has the number as name there.
  const passwd* const user = ::getpwuid(::geteuid());
  if (!as_root)
    look(check_lent_ids(user != nullptr ? user->pw_name : std::to_string(::geteuid()),
                        read_file("/etc/subuid").value_or(""),
                        read_file("/etc/subgid").value_or("")));
  return missing.empty() ? Status() : fail(Errc::unsupported, "{}", join(missing, "\n"));
}

Result<fs::path> topology_file(const LabUpOptions& options) {
  if (!options.topology.empty()) return named_topology(options.topology);
  // A lab that exists knows its topology, and beside which file its overlays are.
  if (!options.name.empty())
    if (const auto store = LabStore::open(options.name)) {
      const fs::path file(read_file(store->file(kTopologyPath)).value_or(""));
      std::error_code ec;
      return fs::exists(file, ec) ? file : store->file("topology.yaml");
    }
  return data_folder() / "lab/topologies/homelab.yaml";
}

}  // namespace

Status lab_up(const LabUpOptions& options, const std::stop_token& stop) {
  ERNSTFALL_TRY(const fs::path file, topology_file(options));
  ERNSTFALL_TRY(Topology topology, load_topology(file, programs_in_environment()));
  const std::string name = options.name.empty() ? topology.name : options.name;
  ERNSTFALL_TRY(const Fd lock, lock_lab(name, "up"));
  ERNSTFALL_TRY(const std::string text, read_file(file));
  // A lab that has its machines has their kernel, too.
  bool has_machines = false;
  if (const auto existing = LabStore::open(name)) {
    const auto state = existing->state();
    has_machines = state && !state->machines.empty() && !options.fresh;
    const auto known = existing->topology();
    const auto known_text = read_file(existing->file("topology.yaml"));
    if (!options.fresh && known && known_text && *known_text != text)
      return fail(Errc::refused, "lab {} was made from another topology; first: {}", name,
                  lab_command("down --purge", name));
    if (has_machines) {
      ERNSTFALL_TRY(topology, load_topology(file, existing->given_programs()));
    }
  }
  if (!has_machines) {
    ERNSTFALL_CHECK(check_this_machine(topology, stop));
    ERNSTFALL_CHECK(find_drbd_modules(topology));
  }
  ERNSTFALL_TRY(LabStore store, LabStore::create(name, text));
  ERNSTFALL_CHECK(store.remember(topology.given));
  if (file != store.file("topology.yaml"))
    ERNSTFALL_CHECK(write_file_atomic(store.file(kTopologyPath), fs::absolute(file).string()));
  ERNSTFALL_CHECK(BringUp(store, topology, options, stop).execute());
  ERNSTFALL_TRY(const LabState state, store.state());
  ERNSTFALL_TRY(Guests guests, Guests::open(store, topology));
  const Deadline deadline = Deadline::after(kSetupMax);
  if (!state.has_snapshot) {
    const bool memory = keep_memory(all_machines(store, topology, state));
    // K3s, or a manager of the service, has a first start of its own to finish.
    if (memory || topology.k3s || !topology.service_manager.empty())
      ERNSTFALL_CHECK(guests.start_service(deadline, stop));
    // Where only disks are saved, each start from them would be one after a crash, with a resync.
    if (!memory) ERNSTFALL_CHECK(guests.stop_service(deadline, stop));
    ERNSTFALL_CHECK(lab_snapshot(name, stop, options.say));
  }
  return guests.start_service(deadline, stop);
}

Status lab_down(const std::string& lab, bool purge) {
  ERNSTFALL_TRY(const fs::path folder, lab_folder(lab));
  ERNSTFALL_TRY(const LabStore store, LabStore::open(lab));
  const Deadline deadline = Deadline::after(seconds(30));
  if (const auto topology = store.topology(); topology && topology->libvirt)
    ERNSTFALL_CHECK(end_libvirt_lab(store, *topology, purge));
  for (const ProcessId& process : marked_processes(folder))
    ERNSTFALL_CHECK(kill_process(process, deadline));
  remove_container_groups(lab);
  std::error_code ec;
  for (const auto& entry : fs::directory_iterator(folder, ec))
    if (entry.path().extension() == ".process" || entry.path().extension() == ".qmp")
      fs::remove(entry.path(), ec);
  if (!purge) return {};
  fs::remove_all(folder, ec);
  if (ec) return fail_at(Errc::io, folder.string(), "cannot remove: {}", ec.message());
  return {};
}

Status lab_snapshot(const std::string& lab, const std::stop_token& stop, const Say& say) {
  ERNSTFALL_TRY(const LabStore store, LabStore::open(lab));
  ERNSTFALL_TRY(const Topology topology, store.topology());
  ERNSTFALL_TRY(LabState state, store.state());
  ERNSTFALL_TRY(const Fd lock, lock_lab(lab, "snapshot"));
  const Deadline deadline = Deadline::after(kSnapshotMax);
  const auto began = std::chrono::steady_clock::now();
  ERNSTFALL_CHECK(enter_lab_namespace(lab));
  ERNSTFALL_TRY(Guests guests, Guests::open(store, topology));
  // Of a machine whose memory is not kept only what reached its disks is.
  ERNSTFALL_CHECK(guests.flush_disks(deadline, stop));
  const auto machines = all_machines(store, topology, state);
  // Half a snapshot is none: only when all machines were saved it counts.
  state.has_snapshot = false;
  ERNSTFALL_CHECK(store.save(state));
  Status result = for_each_machine(machines, [&](Machine& m) { return m.freeze(deadline, stop); });
  if (result)
    result = for_each_machine(machines, [&](Machine& m) { return m.save(deadline, stop); });
  // Whatever happened: nobody stays frozen.
  (void)for_each_machine(machines, [&](Machine& m) { return m.go_on(deadline, stop); });
  if (!result) return result;
  state.has_snapshot = true;
  ERNSTFALL_CHECK(store.save(state));
  say(fmt::format("snapshot of {} machines in {:.1f} s", machines.size(),
                  std::chrono::duration<double>(std::chrono::steady_clock::now() - began).count()));
  return {};
}

Status lab_reset(const std::string& lab, const std::stop_token& stop, const Say& say) {
  ERNSTFALL_TRY(const LabStore store, LabStore::open(lab));
  ERNSTFALL_TRY(const Topology topology, store.topology());
  ERNSTFALL_TRY(const LabState state, store.state());
  if (!state.has_snapshot)
    return fail(Errc::usage, "lab {} has no snapshot; first: {}", lab,
                lab_command("snapshot", lab));
  ERNSTFALL_TRY(const Fd lock, lock_lab(lab, "snapshot"));
  const auto began = std::chrono::steady_clock::now();
  ERNSTFALL_CHECK(ensure_network(store, topology, stop));
  ERNSTFALL_CHECK(enter_lab_namespace(lab));
  ERNSTFALL_CHECK(for_each_machine(all_machines(store, topology, state), [](Machine& machine) {
    return machine.cut_power(Deadline::after(seconds(10)));
  }));
  ERNSTFALL_CHECK(resume_all(store, topology, state, stop));
  say(fmt::format("reset in {:.1f} s",
                  std::chrono::duration<double>(std::chrono::steady_clock::now() - began).count()));
  return {};
}

}  // namespace ernstfall

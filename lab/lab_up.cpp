// lab_up: creates a lab, or starts it again.
#include <pwd.h>
#include <unistd.h>

#include <algorithm>
#include <thread>

#include "harness/foundation/process/process.h"
#include "lab/bmc.h"
#include "lab/drbd_modules.h"
#include "lab/guest.h"
#include "lab/identity.h"
#include "lab/k3d/k3d_lab.h"
#include "lab/lab.h"
#include "lab/machines/choose.h"
#include "lab/machines/libvirt.h"
#include "lab/machines/machine.h"
#include "lab/network.h"
#include "lab/programs.h"
#include "lab/snapshot.h"
#include "lab/topology_shipped.h"

namespace ernstfall {

namespace fs = std::filesystem;
using std::chrono::minutes;
using std::chrono::seconds;

namespace {

constexpr Nanos kBootMax = minutes(8);
constexpr Nanos kSetupMax = minutes(5);

// `kept`: the image that the lab has, if any.
Result<std::string> ensure_image(const Topology& topology, const std::string& kept, const Say& say,
                                 const std::stop_token& stop) {
  Argv argv{"images/ensure-image"};
  if (!kept.empty()) argv.insert(argv.end(), {"--keep", kept});
  if (!topology.packages.empty())
    argv.insert(argv.end(), {"--packages", join(topology.packages, ",")});
  if (!topology.archive.empty())
    argv.insert(argv.end(), {"--archive", join(topology.archive, ",")});
  if (topology.debian == 13) argv.insert(argv.end(), {"--release", "trixie"});
  for (const fs::path& overlay : topology.overlays) argv.push_back(overlay.string());
  say("image");
  auto image = run_lab_script(argv, say, stop);
  if (!image) image.error().what = "step image: " + image.error().what;
  return image;
}

// Users' files are written through DRBD, and so over the line.
Nanos files_max(const Topology& topology) {
  constexpr double kSlowMachineBitsPerS = 20e6;
  const double rate = std::min(kSlowMachineBitsPerS,
                               topology.replication_bits_per_s().value_or(kSlowMachineBitsPerS));
  const double bits =
      8.0 * topology.volume.files * static_cast<double>(topology.volume.file_bytes + 4096);
  return seconds(static_cast<std::int64_t>(2 * bits / rate));
}

// The steps of `up`. Each is safe to repeat, so `up` resumes by running them all again.
class BringUp {
 public:
  BringUp(Lab& lab, const LabUpOptions& options, const std::stop_token& stop)
      : lab_(lab), options_(options), stop_(stop) {}

  Status execute() {
    ERNSTFALL_CHECK(prepare());
    options_.say("machines: " + describe_machines(state_));
    ERNSTFALL_CHECK(make_secrets(store_, topology_, stop_));
    ERNSTFALL_CHECK(prepare_disks());
    ERNSTFALL_CHECK(store_.save(state_));
    ERNSTFALL_CHECK(ensure_network(lab_, stop_));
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

  // Builds the image and chooses the machine kinds in parallel.
  Status prepare() {
    if (topology_.runs_opencloud) {
      const fs::path overlay = store_.file("opencloud");
      ERNSTFALL_CHECK(
          keep_program(kOpenCloud, {}, overlay / "usr/local/bin/opencloud", store_.name()));
      topology_.overlays.push_back(overlay);
      if (topology_.cheap_hash)
        options_.say("OpenCloud gets a cheap password hash, so it answers faster than as it comes");
    }
    if (topology_.drbd_nine) {
      ERNSTFALL_TRY(const fs::path reactor, drbd_reactor_overlay(store_, options_.say, stop_));
      if (!reactor.empty()) topology_.overlays.push_back(reactor);
    }
    if (topology_.k3s) {
      options_.say("Kubernetes programs");
      ERNSTFALL_TRY(const fs::path programs,
                    kubernetes_programs(store_, topology_, options_.say, stop_));
      topology_.overlays.push_back(programs);
      std::error_code ec;
      if (fs::is_regular_file(store_.file("k3s"), ec)) topology_.k3s->program = store_.file("k3s");
    }
    if (topology_.has_stock_k3s()) {
      ERNSTFALL_TRY(const fs::path add_ons,
                    run_lab_script({"kubernetes/ensure-add-ons"}, options_.say, stop_));
      topology_.overlays.push_back(add_ons);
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
      for (const auto& machine : all_machines(lab_))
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
    if (topology_.libvirt) ERNSTFALL_CHECK(ensure_libvirt_files(lab_, all_new, stop_));
    for (const LabNode& node : topology_.nodes) {
      const auto machine = make_machine(lab_, node);
      ERNSTFALL_TRY(const bool on, machine->is_on(stop_));
      if (on) {
        if (!all_new) continue;
        ERNSTFALL_CHECK(machine->cut_power(Deadline::after(seconds(10))));
      }
      ERNSTFALL_TRY(const std::string seed, node_seed(store_, topology_, node));
      ERNSTFALL_TRY(const std::string initrd,
                    read_file(state_.machines[node.name].kernel + "/initrd.img"));
      // Concatenated archives: the first one's padding ends at a multiple of 512.
      ERNSTFALL_CHECK(
          write_file_atomic(store_.node_file(node.name, "initrd"), initrd + seed, 0600));
      ERNSTFALL_CHECK(machine->make_disks(all_new, stop_));
    }
    return mark("disks");
  }

  Status boot() {
    const auto machines = all_machines(lab_);
    std::ptrdiff_t running = 0;
    for (const auto& machine : machines) {
      ERNSTFALL_TRY(const bool on, machine->is_on(stop_));
      running += on ? 1 : 0;
    }
    if (running == 0 && state_.has_snapshot) return resume();
    const RunClock clock;
    for (const auto& machine : machines) ERNSTFALL_CHECK(machine->start(stop_));
    const auto booting = static_cast<std::ptrdiff_t>(machines.size()) - running;
    options_.say(booting == 0 ? "machines: running" : fmt::format("machines: {} booting", booting));
    ERNSTFALL_TRY(Guests guests, Guests::open(lab_, stop_));
    ERNSTFALL_CHECK(guests.wait_for_ssh(Deadline::after(kBootMax)));
    const double boot_seconds = to_seconds(clock.now());
    if (running == 0) {
      state_.boot_seconds = boot_seconds;
      ERNSTFALL_CHECK(store_.save(state_));
      options_.say(fmt::format("machines: all answer over SSH after {:.1f} s", boot_seconds));
    }
    return {};
  }

  Status resume() {
    const RunClock clock;
    options_.say("machines: from the snapshot");
    if (const auto resumed = resume_all(lab_, stop_); !resumed) {
      if (resumed.error().code == Errc::cancelled) return resumed;
      return fail(resumed.error().code, "{}\nthe snapshot cannot be used; make the lab anew: {}",
                  to_string(resumed.error()), lab_command("up --fresh", store_.name()));
    }
    options_.say(
        fmt::format("machines: all answer over SSH after {:.1f} s", to_seconds(clock.now())));
    return {};
  }

  Status first_start() {
    ERNSTFALL_TRY(Guests guests, Guests::open(lab_, stop_));
    if (!done("drbd")) {
      if (!topology_.drbd_resource.empty()) options_.say("DRBD: first start");
      ERNSTFALL_CHECK(guests.make_drbd(Deadline::after(kSetupMax)));
      ERNSTFALL_CHECK(mark("drbd"));
    }
    if (!done("life")) {
      if (topology_.volume.files > 0) options_.say("users' files");
      ERNSTFALL_CHECK(guests.make_life(Deadline::after(kSetupMax + files_max(topology_))));
      ERNSTFALL_CHECK(mark("life"));
    }
    if (!done("service")) {
      options_.say(topology_.k3s ? "Kubernetes and the service: first start"
                                 : "service: first start");
      ERNSTFALL_CHECK(guests.make_service(
          Deadline::after(topology_.has_stock_k3s() ? 2 * kSetupMax : kSetupMax)));
      ERNSTFALL_CHECK(mark("service"));
    }
    return {};
  }

  Status finish() {
    // Deadlines assume KVM, where a machine boots in about five seconds.
    const double time_scale = std::clamp(state_.boot_seconds / 10, 1.0, 10.0);
    return write_cluster_files(store_, topology_, time_scale);
  }

  Lab& lab_;
  const LabStore& store_ = lab_.store;
  Topology& topology_ = lab_.topology;
  LabState& state_ = lab_.state;
  const LabUpOptions& options_;
  const std::stop_token& stop_;
};

// Reports everything that a new lab lacks in one error, before anything is created.
Status check_this_machine(const Topology& topology, const std::stop_token& stop) {
  const bool as_root = ::geteuid() == 0;
  std::vector<std::string> missing;
  const auto look = [&missing](const Status& found) {
    if (!found) missing.push_back(to_string(found.error()));
  };
  look(need_tools(tools_of_lab(topology, as_root)));
  look(check_network(topology, stop));
  // A user without a passwd entry is listed by number.
  const passwd* const user = ::getpwuid(::geteuid());
  if (!as_root)
    look(check_lent_ids(user != nullptr ? user->pw_name : std::to_string(::geteuid()),
                        read_file("/etc/subuid").value_or(""),
                        read_file("/etc/subgid").value_or("")));
  return missing.empty() ? Status() : fail(Errc::unsupported, "{}", join(missing, "\n"));
}

Result<fs::path> topology_file(const LabUpOptions& options) {
  if (!options.topology.empty()) return named_topology(options.topology);
  if (!options.name.empty())
    if (const auto store = LabStore::open(options.name)) return store->topology_file();
  return shipped_topologies() / "homelab.yaml";
}

}  // namespace

Status lab_up(const LabUpOptions& options, const std::stop_token& stop) {
  ERNSTFALL_TRY(const fs::path file, topology_file(options));
  ERNSTFALL_TRY(Topology topology, load_topology(file, programs_in_environment()));
  const std::string name = options.name.empty() ? topology.name : options.name;
  ERNSTFALL_TRY(const Fd lock, lock_lab(name, "up"));
  ERNSTFALL_TRY(const std::string text, read_file(file));
  // Existing machines already have their kernel.
  bool has_machines = false;
  if (const auto existing = LabStore::open(name)) {
    const auto state = existing->state();
    has_machines = state && !state->machines.empty() && !options.fresh;
    const auto known = existing->topology();
    const auto known_text = read_file(existing->file("topology.yaml"));
    if (known && known_text && *known_text != text &&
        (!options.fresh || known->k3d.has_value() != topology.k3d.has_value()))
      return fail(Errc::refused, "lab {} was made from another topology; first: {}", name,
                  lab_command("down --purge", name));
    if (has_machines) {
      ERNSTFALL_TRY(topology, load_topology(file, existing->given_programs()));
    }
  }
  if (topology.k3d) {
    ERNSTFALL_CHECK(K3dLab::check_this_machine(name, stop));
  } else if (!has_machines) {
    ERNSTFALL_CHECK(check_this_machine(topology, stop));
    ERNSTFALL_CHECK(find_drbd_modules(topology));
  }
  ERNSTFALL_TRY(LabStore store, LabStore::create(name, text));
  ERNSTFALL_CHECK(store.remember(topology.given));
  if (file != store.file("topology.yaml"))
    ERNSTFALL_CHECK(write_file_atomic(store.file(kTopologyPath), fs::absolute(file).string()));
  if (topology.k3d) return K3dLab(store).up(*topology.k3d, options, stop);
  ERNSTFALL_TRY(const LabState state, store.state());
  Lab lab{store, topology, state};
  ERNSTFALL_CHECK(BringUp(lab, options, stop).execute());
  ERNSTFALL_TRY(Guests guests, Guests::open(lab, stop));
  const Deadline deadline = Deadline::after(kSetupMax);
  if (!lab.state.has_snapshot) {
    const bool memory = keep_memory(all_machines(lab));
    // K3s or the service manager has to finish its own first start.
    if (memory || topology.k3s || !topology.service_manager.empty())
      ERNSTFALL_CHECK(guests.start_service(deadline));
    // If only disks are saved, a running service would make every reset look like a crash and
    // resync.
    if (!memory) ERNSTFALL_CHECK(guests.stop_service(deadline));
    ERNSTFALL_CHECK(save_all(lab, stop, options.say));
  }
  ERNSTFALL_CHECK(guests.start_service(Deadline::after(kSetupMax)));
  options.say(name + " is up");
  return {};
}

}  // namespace ernstfall

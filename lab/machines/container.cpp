// container: runs the lab's image under systemd-nspawn at native speed, with its own systemd, SSH
// and address. It shares the host's kernel, so it supports neither DRBD nor faults that would hit
// the host.
#include "lab/machines/container.h"

#include <csignal>
#include <fstream>

#include "harness/foundation/process/tool.h"
#include "lab/lines/lines.h"
#include "lab/machines/machine.h"
#include "lab/network.h"

namespace ernstfall {

namespace fs = std::filesystem;

namespace {

constexpr const char* kControlGroups = "/sys/fs/cgroup";
constexpr const char* kGroupPrefix = "ernstfall.";

std::string lab_groups(const std::string& lab) {
  return kGroupPrefix + lab + ".";
}

// One per hierarchy with cgroup v1; just one with v2.
std::vector<fs::path> folders_of_groups(const std::string& begins_with) {
  std::vector<fs::path> found;
  std::error_code ec;
  const auto look = [&](const fs::path& hierarchy) {
    for (const auto& entry : fs::directory_iterator(hierarchy, ec))
      if (entry.is_directory(ec) && entry.path().filename().string().starts_with(begins_with))
        found.push_back(entry.path());
  };
  look(kControlGroups);
  for (const auto& entry : fs::directory_iterator(kControlGroups, ec))
    if (entry.is_directory(ec)) look(entry.path());
  return found;
}

// Removes subgroups first. A group that still has a process stays.
void remove_group(const fs::path& folder) {
  std::error_code ec;
  for (const auto& entry : fs::directory_iterator(folder, ec))
    if (entry.is_directory(ec)) remove_group(entry.path());
  fs::remove(folder, ec);
}

std::vector<int> processes_of(const fs::path& group) {
  std::vector<int> processes;
  const auto read = [&](const fs::path& folder) {
    std::ifstream file(folder / "cgroup.procs");
    for (int pid = 0; file >> pid;) processes.push_back(pid);
  };
  read(group);
  std::error_code ec;
  for (fs::recursive_directory_iterator at(group, ec), end; !ec && at != end; at.increment(ec))
    if (at->is_directory(ec)) read(at->path());
  return processes;
}

class ContainerMachine final : public Machine {
 public:
  ContainerMachine(const LabStore& store, const Topology& topology, const LabNode& node,
                   const LabState& state)
      : store_(store), topology_(topology), node_(node), image_(state.image) {}

  Status make_disks(bool all_new, const std::stop_token& stop) override {
    if (all_new) ERNSTFALL_CHECK(run({"rm", "-rf", "--", folder().string()}, stop));
    std::error_code ec;
    fs::create_directories(folder(), ec);
    if (ec) return fail_at(Errc::io, folder().string(), "cannot make: {}", ec.message());
    if (!keeps_volume() || (!all_new && fs::exists(volume(), ec))) return {};
    ERNSTFALL_CHECK(run({"rm", "-f", "--", volume()}, stop));
    ERNSTFALL_CHECK(run({"truncate", "--size", kVolumeSize, "--", volume()}, stop));
    return run({"mkfs.ext4", "-q", volume()}, stop);
  }

  Status start(const std::stop_token& stop) override {
    if (is_running()) return {};
    if (stop.stop_requested())
      return fail_at(Errc::cancelled, node_.name, "stopped before it was started");
    ProcessSpec spec;
    ERNSTFALL_TRY(spec.argv, enter_prefix(store_));
    const std::string mark = std::string(kLabMark) + "=" + store_.folder().string();
    spec.argv.insert(
        spec.argv.end(),
        {"unshare", "--mount", (data_folder() / "lab/machines/run-container").string(), group(),
         node_.name, image_ + "/root.img", folder().string(),
         store_.node_file(node_.name, "initrd").string(),
         topology_.serves(node_.name) ? volume() : "",
         "--network-bridge=" + bridge_name(topology_, node_.name),
         // The container's init survives a SIGKILL of systemd-nspawn; this mark finds it.
         "--setenv=" + mark});
    // For labs created before the program was part of the image.
    if (topology_.k3s && fs::is_regular_file(store_.file("k3s")))
      spec.argv.push_back("--bind-ro=" + store_.file("k3s").string() + ":/usr/local/bin/k3s");
    spec.extra_env = {{kLabMark, store_.folder().string()}};
    std::error_code ec;
    fs::remove(file("console.log"), ec);
    ERNSTFALL_TRY(const int pid, spawn_detached(spec, file("console.log").string()));
    return store_.remember_process(machine_process(node_.name), pid);
  }

  // The page cache belongs to the host, so unflushed writes survive.
  Status cut_power(Deadline deadline) override {
    (void)set_frozen(false);  // a frozen process does not die
    while (is_running()) {
      for (const fs::path& own : groups())
        for (const int pid : processes_of(own)) ::kill(pid, SIGKILL);
      if (deadline.expired())
        return fail_at(Errc::timeout, node_.name, "a process of the machine does not die");
      sleep_until(deadline.at_most(std::chrono::milliseconds(5)), {});
    }
    store_.forget_process(machine_process(node_.name));
    for (const fs::path& own : groups()) remove_group(own);
    return {};
  }

  Result<bool> is_on(const std::stop_token&) const override { return is_running(); }

  Result<std::string> console(const std::stop_token&) const override {
    return read_file(file("console.log"));
  }

  Status freeze(Deadline, const std::stop_token&) override { return set_frozen(true); }
  // A container that has just started may have no group yet, and is not frozen.
  Status go_on(Deadline, const std::stop_token&) override {
    const Status thawed = set_frozen(false);
    return thawed || !is_running() ? thawed : Status();
  }

  bool saves_memory() const override { return false; }
  Status save(Deadline deadline, const std::stop_token& stop) override {
    return copy_folders("", kSaved, deadline, stop);
  }
  Status start_saved(const std::stop_token& stop) override {
    ERNSTFALL_CHECK(copy_folders(kSaved, "", Deadline::after(std::chrono::seconds(120)), stop));
    return start(stop);
  }

 private:
  static constexpr const char* kSaved = ".saved";
  static constexpr const char* kVolumeSize = "2G";  // sparse

  fs::path file(const std::string& what) const { return store_.node_file(node_.name, what); }
  fs::path folder() const { return file("disk"); }
  // A separate file system, so that it can fill up or hang without affecting the host.
  std::string volume() const { return store_.file("volume.img").string(); }
  // The volume that all of them share is made and saved once.
  bool keeps_volume() const { return topology_.nodes.front().name == node_.name; }
  std::string group() const { return lab_groups(store_.name()) + node_.name; }

  std::vector<fs::path> groups() const {
    std::vector<fs::path> own = folders_of_groups(group());
    std::erase_if(own, [this](const fs::path& path) { return path.filename() != group(); });
    return own;
  }
  bool is_running() const {
    if (store_.process(machine_process(node_.name))) return true;
    for (const fs::path& own : groups())
      if (!processes_of(own).empty()) return true;
    return false;
  }

  Status set_frozen(bool frozen) const {
    for (const fs::path& own : groups()) {
      std::error_code ec;
      if (fs::exists(own / "freezer.state", ec))
        return write_file(own / "freezer.state", frozen ? "FROZEN" : "THAWED");
      if (fs::exists(own / "cgroup.freeze", ec) && own.parent_path() == kControlGroups)
        return write_file(own / "cgroup.freeze", frozen ? "1" : "0");
    }
    return fail_at(Errc::unreachable, node_.name, "the machine is off");
  }
  static Status write_file(const fs::path& path, std::string_view text) {
    std::ofstream file(path);
    file << text << std::flush;
    if (file) return {};
    return fail_at(Errc::io, path.string(), "cannot be written");
  }

  Status copy_folders(const std::string& from, const std::string& to, Deadline deadline,
                      const std::stop_token& stop) const {
    std::vector<std::string> folders{folder().string()};
    if (keeps_volume()) folders.push_back(volume());
    for (const std::string& one : folders) {
      ERNSTFALL_CHECK(run({"rm", "-rf", "--", one + to}, stop));
      ProcessSpec spec;
      // Preserves overlayfs whiteouts (devices) and markers (extended attributes).
      spec.argv = {"cp", "-a", "--reflink=auto", "--", one + from, one + to};
      ERNSTFALL_CHECK(run_process_ok(spec, deadline, stop));
    }
    return {};
  }
  static Status run(Argv argv, const std::stop_token& stop) {
    ProcessSpec spec;
    spec.argv = std::move(argv);
    ERNSTFALL_CHECK(run_process_ok(spec, Deadline::after(std::chrono::seconds(60)), stop));
    return {};
  }

  LabStore store_;
  Topology topology_;
  LabNode node_;
  std::string image_;
};

}  // namespace

Status containers_work(const std::stop_token& stop) {
  if (::geteuid() != 0)
    return fail(Errc::unsupported, "containers as nodes of a lab want root on this machine");
  ERNSTFALL_CHECK(run_tool({"systemd-nspawn", "--version"}, {}, "systemd-container",
                           Deadline::after(std::chrono::seconds(20)), stop));
  return {};
}

void remove_container_groups(const std::string& lab) {
  for (const fs::path& group : folders_of_groups(lab_groups(lab))) remove_group(group);
}

std::unique_ptr<Machine> make_container_machine(const LabStore& store, const Topology& topology,
                                                const LabNode& node, const LabState& state) {
  return std::make_unique<ContainerMachine>(store, topology, node, state);
}

}  // namespace ernstfall

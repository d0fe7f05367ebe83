// qemu: a virtual machine, with KVM or emulated.
#include <fcntl.h>
#include <unistd.h>

#include <nlohmann/json.hpp>

#include "harness/foundation/process/process.h"
#include "lab/machines/machine.h"
#include "lab/machines/qmp.h"
#include "lab/machines/virtual.h"
#include "lab/network.h"

namespace ernstfall {

namespace {

namespace fs = std::filesystem;

constexpr const char* kSnapshotTag = "base";

std::string emulated_cpu() {
  std::string cpu = kEmulatedCpu;
  for (const char* feature : kEmulatedCpuFeatures) cpu += fmt::format(",+{}", feature);
  return cpu;
}

// O_DIRECT for the replicated disk: nothing that the guest flushed may be lost with the process.
// Not every file system can (tmpfs); then the page cache of this machine stands in, which survives
// SIGKILL.
std::string cache_mode(const fs::path& file) {
  const Fd fd(::open(file.c_str(), O_RDONLY | O_DIRECT | O_CLOEXEC));
  return fd.valid() ? "none" : "writeback";
}

Status make_disk(const fs::path& file, const Argv& backing, const std::string& size,
                 const std::stop_token& stop) {
  const std::string temporary = file.string() + ".new";
  ProcessSpec spec;
  spec.argv = {"qemu-img", "create", "-q", "-f", "qcow2"};
  spec.argv.insert(spec.argv.end(), backing.begin(), backing.end());
  spec.argv.push_back(temporary);
  if (!size.empty()) spec.argv.push_back(size);
  ERNSTFALL_CHECK(run_process_ok(spec, Deadline::after(std::chrono::seconds(60)), stop));
  std::error_code ec;
  fs::rename(temporary, file, ec);
  if (ec) return fail_at(Errc::io, file.string(), "cannot keep the disk: {}", ec.message());
  return {};
}

class QemuMachine final : public Machine {
 public:
  QemuMachine(const LabStore& store, const Topology& topology, const LabNode& node,
              const LabState& state)
      : store_(store), topology_(topology), node_(node), image_(state.image) {
    if (const auto found = state.machines.find(node.name); found != state.machines.end()) {
      kvm_ = found->second.kind == MachineKind::kvm;
      kernel_ = found->second.kernel;
    }
  }

  Status make_disks(bool all_new, const std::stop_token& stop) override {
    std::error_code ec;
    if (all_new || !fs::exists(file(kRoot), ec))
      ERNSTFALL_CHECK(make_disk(file(kRoot), {"-b", image_ + "/root.img", "-F", "raw"}, "", stop));
    if (has_data() && (all_new || !fs::exists(file(kData), ec)))
      ERNSTFALL_CHECK(
          make_disk(file(kData), {}, std::to_string(topology_.data_disk_bytes()), stop));
    return {};
  }

  Status start(const std::stop_token& stop) override {
    if (process()) return {};
    ERNSTFALL_CHECK(spawn(false));
    // Wait for the monitor to answer: its socket appears before the disks are opened.
    ERNSTFALL_CHECK(monitor(Deadline::after(std::chrono::seconds(30)), stop));
    return {};
  }

  Status cut_power(Deadline deadline) override {
    if (const auto running = process()) ERNSTFALL_CHECK(kill_process(*running, deadline));
    store_.forget_process(process_name());
    return {};
  }

  Result<bool> is_on(const std::stop_token&) const override { return process().has_value(); }

  Result<std::string> console(const std::stop_token&) const override {
    return read_file(file("console.log"));
  }

  Status freeze(Deadline deadline, const std::stop_token& stop) override {
    return order("stop", deadline, stop);
  }
  Status go_on(Deadline deadline, const std::stop_token& stop) override {
    return order("cont", deadline, stop);
  }

  bool saves_memory() const override { return true; }
  Status save(Deadline deadline, const std::stop_token& stop) override {
    ERNSTFALL_TRY(Qmp qmp, monitor(deadline, stop));
    return qmp.human(fmt::format("savevm {}", kSnapshotTag), deadline, stop);
  }

  // Does not wait, so that all machines load their memory in parallel; go_on() waits.
  Status start_saved(const std::stop_token&) override { return process() ? Status() : spawn(true); }

 private:
  static constexpr const char* kRoot = "root.qcow2";
  static constexpr const char* kData = "data.qcow2";

  fs::path file(const std::string& what) const { return store_.node_file(node_.name, what); }
  std::string process_name() const { return machine_process(node_.name); }
  std::optional<ProcessId> process() const { return store_.process(process_name()); }
  bool has_data() const { return topology_.in_pair(node_.name); }

  Status order(const std::string& command, Deadline deadline, const std::stop_token& stop) {
    ERNSTFALL_TRY(Qmp qmp, monitor(deadline, stop));
    ERNSTFALL_CHECK(qmp.execute(command, nlohmann::json::object(), deadline, stop));
    return {};
  }

  Status spawn(bool from_saved) {
    std::error_code ec;
    fs::remove(file("qmp"), ec);
    fs::remove(file("qemu.log"), ec);
    ProcessSpec spec;
    ERNSTFALL_TRY(spec.argv, enter_prefix(store_));
    const Argv qemu = arguments(from_saved);
    spec.argv.insert(spec.argv.end(), qemu.begin(), qemu.end());
    spec.extra_env = {{kLabMark, store_.folder().string()}};
    ERNSTFALL_TRY(const int pid, spawn_detached(spec, file("qemu.log").string()));
    return store_.remember_process(process_name(), pid);
  }

  // Waits for the monitor. If qemu has exited, the error quotes its output.
  Result<Qmp> monitor(Deadline deadline, const std::stop_token& stop) const {
    auto qmp = Qmp::connect(
        file("qmp"), [&] { return process().has_value(); }, deadline, stop);
    if (qmp || qmp.error().code == Errc::cancelled || process()) return qmp;
    const auto text = read_file(file("qemu.log"), 1U << 16U);
    return fail_at(Errc::unsupported, node_.name, "qemu ended: {}",
                   text && !trim(*text).empty() ? elide(trim(*text), 400) : "no output");
  }

  Argv arguments(bool from_saved) const {
    const std::string name = node_.name;
    // A kernel from the image has its modules in the image.
    const fs::path modules = fs::path(kernel_) / "modules.img";
    std::error_code ec;
    const bool has_modules = fs::exists(modules, ec);
    Argv argv{"qemu-system-x86_64", "-name", fmt::format("ernstfall-{}-{}", store_.name(), name),
              "-machine", "pc", "-accel", kvm_ ? "kvm" : "tcg,thread=multi", "-cpu",
              kvm_ ? "host" : emulated_cpu(), "-smp", "1", "-m",
              fmt::format("{}M", node_.memory_bytes >> 20U), "-nodefaults", "-no-user-config",
              "-display", "none", "-kernel", kernel_ + "/vmlinuz", "-initrd",
              file("initrd").string(), "-append", kernel_command_line({!kvm_, has_modules, true}),
              "-serial", "file:" + file("console.log").string(), "-qmp",
              "unix:" + file("qmp").string() + ",server=on,wait=off", "-drive",
              // The shared image is never written, but qemu mistakes user-mode kernels' locks for a
              // writer's.
              fmt::format("file={},if=virtio,format=qcow2,cache=writeback,backing.driver=raw,"
                          "backing.file.driver=file,backing.file.filename={}/root.img,"
                          "backing.file.locking=off",
                          file(kRoot).string(), image_)};
    if (has_modules)
      argv.insert(
          argv.end(),
          {"-drive", fmt::format("file={},if=virtio,format=raw,readonly=on,file.locking=off",
                                 modules.string())});
    if (has_data())
      argv.insert(argv.end(),
                  {"-drive", fmt::format("file={},if=virtio,format=qcow2,cache={}",
                                         file(kData).string(), cache_mode(file(kData)))});
    argv.insert(
        argv.end(),
        {"-netdev",
         fmt::format("tap,id=net0,ifname={},script=no,downscript=no", tap_name(topology_, name)),
         "-device",
         fmt::format("virtio-net-pci,netdev=net0,romfile=,mac={}", mac_address(topology_, node_)),
         "-device", "virtio-rng-pci"});
    if (from_saved) argv.insert(argv.end(), {"-loadvm", kSnapshotTag, "-S"});
    return argv;
  }

  LabStore store_;
  Topology topology_;
  LabNode node_;
  std::string image_;
  bool kvm_ = false;
  std::string kernel_;
};

}  // namespace

std::unique_ptr<Machine> make_qemu_machine(const LabStore& store, const Topology& topology,
                                           const LabNode& node, const LabState& state) {
  return std::make_unique<QemuMachine>(store, topology, node, state);
}

}  // namespace ernstfall

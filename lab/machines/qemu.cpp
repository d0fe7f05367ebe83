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
  ProcessSpec spec{with_more({"qemu-img", "create", "-q", "-f", "qcow2"}, backing)};
  spec.argv.push_back(temporary);
  if (!size.empty()) spec.argv.push_back(size);
  ERNSTFALL_CHECK(run_briefly(spec, stop));
  return keep_file(temporary, file);
}

class QemuMachine final : public Machine {
 public:
  using Machine::Machine;

  Status make_disks(bool all_new, const std::stop_token& stop) override {
    if (all_new || !file_exists(file(kRoot)))
      ERNSTFALL_CHECK(make_disk(file(kRoot), {"-b", image_ + "/root.img", "-F", "raw"}, "", stop));
    if (has_data() && (all_new || !file_exists(file(kData))))
      ERNSTFALL_CHECK(
          make_disk(file(kData), {}, std::to_string(topology_.data_disk_bytes()), stop));
    return {};
  }

  Status start(const std::stop_token& stop) override {
    if (process()) return {};
    ERNSTFALL_CHECK(spawn(false));
    // Wait for the monitor to answer: its socket appears before the disks are opened.
    return order(nullptr, Deadline::after(std::chrono::seconds(30)), stop);
  }

  Status cut_power(Deadline deadline) override {
    if (const auto running = process()) ERNSTFALL_CHECK(kill_process(*running, deadline));
    store_.forget_process(process_name());
    return {};
  }

  Status freeze(Deadline deadline, const std::stop_token& stop) override {
    return order({{"execute", "stop"}}, deadline, stop);
  }
  Status go_on(Deadline deadline, const std::stop_token& stop) override {
    return order({{"execute", "cont"}}, deadline, stop);
  }

  Status save(Deadline deadline, const std::stop_token& stop) override {
    return order({{"execute", "human-monitor-command"},
                  {"arguments", {{"command-line", fmt::format("savevm {}", kSnapshotTag)}}}},
                 deadline, stop);
  }

  // Does not wait, so that all machines load their memory in parallel; go_on() waits.
  Status start_saved(const std::stop_token&) override { return process() ? Status() : spawn(true); }

 private:
  static constexpr const char* kRoot = "root.qcow2";
  static constexpr const char* kData = "data.qcow2";

  Status spawn(bool from_saved) {
    std::error_code ec;
    fs::remove(file("qmp"), ec);
    fs::remove(file("qemu.log"), ec);
    return start_in_lab(store_, process_name(), arguments(from_saved), file("qemu.log"));
  }

  // If qemu has exited, the error quotes its output.
  Status order(const nlohmann::json& request, Deadline deadline,
               const std::stop_token& stop) const {
    const auto alive = [this] { return process().has_value(); };
    Status done = ask_monitor(file("qmp"), alive, request, deadline, stop);
    if (done || done.error().code == Errc::cancelled || alive()) return done;
    const auto text = read_file(file("qemu.log"), 1U << 16U);
    return fail_at(Errc::unsupported, node_.name, "qemu ended: {}",
                   text && !trim(*text).empty() ? elide(trim(*text), 400) : "no output");
  }

  Argv arguments(bool from_saved) const {
    const std::string name = node_.name;
    const bool kvm = choice_.kind == MachineKind::kvm;
    Argv argv{"qemu-system-x86_64", "-name", fmt::format("ernstfall-{}-{}", store_.name(), name),
              "-machine", "pc", "-accel", kvm ? "kvm" : "tcg,thread=multi", "-cpu",
              kvm ? "host" : emulated_cpu(), "-smp", "1", "-m",
              fmt::format("{}M", node_.memory_bytes >> 20U), "-nodefaults", "-no-user-config",
              "-display", "none", "-kernel", choice_.kernel + "/vmlinuz", "-initrd",
              file("initrd").string(), "-append", kernel_command_line({!kvm, has_modules(), true}),
              "-serial", "file:" + file("console.log").string(), "-qmp",
              "unix:" + file("qmp").string() + ",server=on,wait=off", "-drive",
              // The shared image is never written, but qemu mistakes user-mode kernels' locks for a
              // writer's.
              fmt::format("file={},if=virtio,format=qcow2,cache=writeback,backing.driver=raw,"
                          "backing.file.driver=file,backing.file.filename={}/root.img,"
                          "backing.file.locking=off",
                          file(kRoot).string(), image_)};
    if (has_modules())
      argv.insert(
          argv.end(),
          {"-drive",
           fmt::format("file={}/modules.img,if=virtio,format=raw,readonly=on,file.locking=off",
                       choice_.kernel)});
    if (has_data())
      argv.insert(argv.end(),
                  {"-drive", fmt::format("file={},if=virtio,format=qcow2,cache={}",
                                         file(kData).string(), cache_mode(file(kData)))});
    argv.insert(
        argv.end(),
        {"-netdev",
         fmt::format("tap,id=net0,ifname={},script=no,downscript=no", tap_name(topology_, name)),
         "-device", fmt::format("virtio-net-pci,netdev=net0,romfile=,mac={}", mac_address()),
         "-device", "virtio-rng-pci"});
    if (from_saved) argv.insert(argv.end(), {"-loadvm", kSnapshotTag, "-S"});
    return argv;
  }
};

}  // namespace

std::unique_ptr<Machine> make_qemu_machine(const Lab& lab, const LabNode& node) {
  return std::make_unique<QemuMachine>(lab, node);
}

}  // namespace ernstfall

// uml: user-mode Linux, a kernel that runs as an ordinary program: real DRBD at nearly this
// machine's own speed, without KVM and without root.
#include <sched.h>

#include <algorithm>
#include <csignal>

#include "harness/foundation/process/process.h"
#include "lab/machines/machine.h"
#include "lab/network.h"

namespace ernstfall {
namespace {

namespace fs = std::filesystem;

// All of a machine's processes: the kernel, its helpers, and one for each program that runs in it.
Status signal_group(const ProcessId& process, int signal) {
  if (!process.alive()) return fail(Errc::unreachable, "the machine is off");
  if (::kill(-process.pid, signal) != 0)
    return tl::unexpected(errno_error(fmt::format("pid {}", process.pid), "cannot signal"));
  return {};
}

class UserModeMachine final : public Machine {
 public:
  using Machine::Machine;

  Status make_disks(bool all_new, const std::stop_token&) override {
    std::error_code ec;
    // The kernel makes the missing copy-on-write file itself.
    if (all_new)
      for (const std::string& disk : disks()) fs::remove(file(disk), ec);
    if (!has_data() || fs::exists(file(kData), ec)) return {};
    ERNSTFALL_CHECK(write_file_atomic(file(kData), ""));
    fs::resize_file(file(kData), topology_.data_disk_bytes(), ec);
    if (ec) return fail_at(Errc::io, file(kData).string(), "cannot be made: {}", ec.message());
    return {};
  }

  Status start(const std::stop_token& stop) override {
    if (process()) return {};
    if (stop.stop_requested())
      return fail_at(Errc::cancelled, node_.name, "stopped before it was started");
    // Its memory is a file in TMPDIR: on a disk it would be several times as slow.
    Argv argv{"env", "LAB_KERNEL=" + choice_.kernel + "/linux", "TMPDIR=/dev/shm"};
    // A kernel panic aborts the program; avoid a core dump of the machine's whole memory.
    argv.insert(argv.end(), {"prlimit", "--core=0", "--"});
    if (const std::string own = processor(); !own.empty())
      argv.insert(argv.end(), {"taskset", "--cpu-list", own});
    std::ranges::move(arguments(), std::back_inserter(argv));
    std::error_code ec;
    fs::remove(file("console.log"), ec);
    return start_in_lab(store_, process_name(), argv, file("console.log"));
  }

  Status cut_power(Deadline deadline) override {
    if (const auto running = process()) {
      ERNSTFALL_CHECK(signal_group(*running, SIGKILL));
      // The disks are free for the next start only when the last of its processes is gone.
      if (!poll_until(deadline, Millis(5), {}, [&] { return !process_group_alive(running->pid); }))
        return fail_at(Errc::timeout, node_.name, "a process of the machine does not die");
    }
    store_.forget_process(process_name());
    return {};
  }

  Status freeze(Deadline, const std::stop_token&) override { return signal(SIGSTOP); }
  Status go_on(Deadline, const std::stop_token&) override { return signal(SIGCONT); }

  bool saves_memory() const override { return false; }
  Status save(Deadline deadline, const std::stop_token& stop) override {
    for (const std::string& disk : disks())
      ERNSTFALL_CHECK(copy(file(disk), file(disk + kSaved), deadline, stop));
    return {};
  }

  Status start_saved(const std::stop_token& stop) override {
    const Deadline deadline = Deadline::after(std::chrono::seconds(60));
    for (const std::string& disk : disks())
      ERNSTFALL_CHECK(copy(file(disk + kSaved), file(disk), deadline, stop));
    return start(stop);
  }

 private:
  static constexpr const char* kRoot = "root.cow";
  static constexpr const char* kData = "data.img";
  static constexpr const char* kSaved = ".saved";

  std::vector<std::string> disks() const {
    std::vector<std::string> disks{kRoot};
    if (has_data()) disks.push_back(kData);
    return disks;
  }

  Status signal(int number) const {
    const auto running = process();
    if (!running) return fail_at(Errc::unreachable, node_.name, "the machine is off");
    return signal_group(*running, number);
  }

  // The kernel and its guest processes wait for each other at every system call. Across two
  // processors each switch needs a wakeup, which nearly doubles the cost. So each node is pinned to
  // one processor, round robin.
  std::string processor() const {
    cpu_set_t allowed;
    CPU_ZERO(&allowed);
    if (::sched_getaffinity(0, sizeof allowed, &allowed) != 0) return {};
    std::vector<int> processors;
    for (int i = 0; i < CPU_SETSIZE; ++i)
      if (CPU_ISSET(i, &allowed)) processors.push_back(i);
    if (processors.empty()) return {};
    const std::size_t first = std::hash<std::string>{}(store_.folder().filename().string());
    return std::to_string(processors[(first + index()) % processors.size()]);
  }

  Argv arguments() const {
    Argv argv{(data_folder() / "lab/kernels/run-uml").string(),
              fmt::format("mem={}M", node_.memory_bytes >> 20U),
              fmt::format("ubd0={},{}/root.img", file(kRoot).string(), image_),
              fmt::format("ubd2r={}/modules.img", choice_.kernel),
              "initrd=" + file("initrd").string(),
              fmt::format("vec0:transport=tap,ifname={},depth=128,gro=1,mac={}",
                          tap_name(topology_, node_.name), mac_address()),
              "con=null", "con0=null,fd:1", "uml_dir=" + store_.folder().string(),
              "umid=" + node_.name + ".uml",
              // Several times as fast as ptrace, if the kernel supports it.
              "seccomp=auto", "lab.root=/dev/ubda", "lab.modules=/dev/ubdc", "net.ifnames=0",
              "audit=0", "lsm=", "quiet",
              // Skip the one-second RAID 6 benchmark and 512 unused legacy terminals at boot.
              // The unused virtio driver crashes if two programs reset the machine at once.
              "initcall_blacklist=raid6_init,virtio_uml_init", "pty.legacy_count=0"};
    if (has_data()) argv.insert(argv.end(), {"ubd1=" + file(kData).string(), "lab.data=/dev/ubdb"});
    return argv;
  }

  static Status copy(const fs::path& from, const fs::path& to, Deadline deadline,
                     const std::stop_token& stop) {
    const std::string temporary = to.string() + ".new";
    ERNSTFALL_CHECK(run_process_ok(
        {{"cp", "--reflink=auto", "--sparse=auto", "--", from, temporary}}, deadline, stop));
    return keep_file(temporary, to);
  }
};

}  // namespace

std::unique_ptr<Machine> make_user_mode_machine(const Lab& lab, const LabNode& node) {
  return std::make_unique<UserModeMachine>(lab, node);
}

}  // namespace ernstfall

// network: a sleeping process holds the namespace. An ordinary user creates it as root of a new
// user namespace.
#include "lab/network.h"

#include <fcntl.h>
#include <sched.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cerrno>
#include <cstring>

#include "harness/foundation/process/process.h"
#include "lab/hoster/hoster.h"
#include "lab/lab.h"
#include "lab/lines/lines.h"
#include "lab/machines/libvirt.h"

namespace ernstfall {
namespace {

constexpr const char* kNamespaceProcess = "namespace";

std::string namespace_file(int pid, const char* kind) {
  return fmt::format("/proc/{}/ns/{}", pid, kind);
}

// Two paths to the same namespace have the same inode.
bool same_namespace(const std::string& a, const std::string& b) {
  struct stat sa {};
  struct stat sb {};
  return ::stat(a.c_str(), &sa) == 0 && ::stat(b.c_str(), &sb) == 0 && sa.st_ino == sb.st_ino &&
         sa.st_dev == sb.st_dev;
}

Result<ProcessId> holder(const LabStore& store) {
  if (const auto process = store.process(kNamespaceProcess)) return *process;
  return fail(Errc::unreachable, "lab {} is not up; first: {}", store.name(),
              lab_command("up", store.name()));
}

Status start_holder(const LabStore& store, const std::stop_token& stop) {
  ProcessSpec spec;
  spec.argv = ::geteuid() == 0
                  ? Argv{"unshare", "--net", "sleep", "infinity"}
                  : Argv{"unshare", "--user", "--map-root-user", "--net", "sleep", "infinity"};
  spec.extra_env = {{kLabMark, store.folder().string()}};
  ERNSTFALL_TRY(const int pid, spawn_detached(spec, store.file("namespace.log").string()));
  const Deadline deadline = Deadline::after(std::chrono::seconds(10));
  ERNSTFALL_TRY(const std::uint64_t ticks, process_start_ticks(pid));
  // The namespace is ready once it differs from this process's and unshare has exec'd.
  while (true) {
    const auto name = read_file(fmt::format("/proc/{}/comm", pid), 64);
    if (!process_alive(pid, ticks)) {
      const auto log = read_file(store.file("namespace.log"), 1U << 16U);
      return fail(Errc::unsupported, "no network namespace could be made: {}",
                  log ? trim(*log) : "");
    }
    if (name && trim(*name) == "sleep" &&
        !same_namespace(namespace_file(pid, "net"), "/proc/self/ns/net"))
      break;
    if (deadline.expired()) return fail(Errc::timeout, "the lab's namespace does not appear");
    if (!sleep_until(deadline.at_most(std::chrono::milliseconds(5)), stop))
      return fail(Errc::cancelled, "stopped");
  }
  return store.remember_process(kNamespaceProcess, pid);
}

std::string network_commands(const Topology& topology) {
  std::string lines = "link set lo up\nlink add lab0 type bridge forward_delay 0\n";
  lines += fmt::format("address add {}/{} dev lab0\nlink set lab0 up\n", topology.gateway(),
                       topology.prefix_length());
  lines += line_commands(topology);
  for (const LabNode& node : topology.nodes) {
    const std::string tap = tap_name(topology, node.name);
    lines += fmt::format("tuntap add dev {} mode tap\nlink set {} master {} up\n", tap, tap,
                         bridge_name(topology, node.name));
  }
  return lines;
}

Status start_lines_and_hoster(const LabStore& store, const Topology& topology,
                              const std::stop_token& stop) {
  ERNSTFALL_CHECK(ensure_lines(store, topology, stop));
  return ensure_hoster(store, topology, stop);
}

}  // namespace

std::string tap_name(const Topology& topology, std::string_view node) {
  for (std::size_t i = 0; i < topology.nodes.size(); ++i)
    if (topology.nodes[i].name == node) return fmt::format("tap{}", i);
  return "tap-none";
}

Result<Argv> enter_prefix(const LabStore& store) {
  ERNSTFALL_TRY(const Topology topology, store.topology());
  if (topology.libvirt) return Argv{};
  ERNSTFALL_TRY(const ProcessId process, holder(store));
  if (same_namespace(namespace_file(process.pid, "net"), "/proc/self/ns/net")) return Argv{};
  Argv prefix{"nsenter", "--net=" + namespace_file(process.pid, "net")};
  if (!same_namespace(namespace_file(process.pid, "user"), "/proc/self/ns/user"))
    prefix.insert(prefix.end(),
                  {"--user=" + namespace_file(process.pid, "user"), "--preserve-credentials"});
  prefix.push_back("--");
  return prefix;
}

Status check_network(const Topology& topology, const std::stop_token& stop) {
  if (topology.libvirt) return {};
  ERNSTFALL_CHECK(run_lab_script(
      {"check-host"}, [](std::string_view) {}, stop));
  return {};
}

Status ensure_network(const LabStore& store, const Topology& topology,
                      const std::stop_token& stop) {
  if (topology.libvirt) return ensure_libvirt_network(store, topology, stop);
  if (!store.process(kNamespaceProcess)) {
    ERNSTFALL_CHECK(check_network(topology, stop));
    ERNSTFALL_CHECK(start_holder(store, stop));
  }
  ERNSTFALL_TRY(const Argv prefix, enter_prefix(store));
  const Deadline deadline = Deadline::after(std::chrono::seconds(20));
  ProcessSpec look;
  look.argv = prefix;
  // This is created last, so if it exists, everything does.
  look.argv.insert(look.argv.end(),
                   {"ip", "link", "show", tap_name(topology, topology.nodes.back().name), "up"});
  ERNSTFALL_TRY(const ProcessResult seen, run_process(look, deadline, stop));
  if (seen.ok() && !seen.out.empty()) return start_lines_and_hoster(store, topology, stop);
  ProcessSpec make;
  make.argv = prefix;
  // -force: what an interrupted `up` already made is not an error.
  make.argv.insert(make.argv.end(), {"ip", "-force", "-batch", "-"});
  make.stdin_text = network_commands(topology);
  ERNSTFALL_CHECK(run_process(make, deadline, stop));
  ERNSTFALL_TRY(const ProcessResult check, run_process(look, deadline, stop));
  if (check.ok() && !check.out.empty()) return start_lines_and_hoster(store, topology, stop);
  return fail(Errc::unsupported, "the lab's network cannot be made: {}", check.summary());
}

Status enter_lab_namespace(const std::string& lab) {
  ERNSTFALL_TRY(const LabStore store, LabStore::open(lab));
  ERNSTFALL_TRY(const Topology topology, store.topology());
  if (topology.libvirt || topology.k3d) return {};
  ERNSTFALL_TRY(const ProcessId process, holder(store));
  const std::string net = namespace_file(process.pid, "net");
  if (same_namespace(net, "/proc/self/ns/net")) return {};
  // A thread left outside would start programs there, sending lab traffic to the host's network.
  ERNSTFALL_CHECK(return_to_one_thread());
  const auto enter = [](const std::string& path, int kind) -> Status {
    const Fd fd(::open(path.c_str(), O_RDONLY | O_CLOEXEC));
    if (!fd.valid() || ::setns(fd.get(), kind) != 0)
      return tl::unexpected(errno_error(path, "cannot enter the lab's namespace"));
    return {};
  };
  const std::string user = namespace_file(process.pid, "user");
  if (!same_namespace(user, "/proc/self/ns/user")) ERNSTFALL_CHECK(enter(user, CLONE_NEWUSER));
  return enter(net, CLONE_NEWNET);
}

}  // namespace ernstfall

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
  const bool has_answered = poll_until(deadline, Millis(5), stop, [&] {
    return !process_alive(pid, ticks) ||
           (trim(read_file(fmt::format("/proc/{}/comm", pid), 64).value_or("")) == "sleep" &&
            !same_namespace(namespace_file(pid, "net"), "/proc/self/ns/net"));
  });
  if (!process_alive(pid, ticks))
    return fail(Errc::unsupported, "no network namespace could be made: {}",
                trim(read_file(store.file("namespace.log")).value_or("")));
  if (stop.stop_requested()) return fail(Errc::cancelled, "stopped");
  if (!has_answered) return fail(Errc::timeout, "the lab's namespace does not appear");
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

Status ensure_devices(const Lab& lab, const std::stop_token& stop) {
  const Deadline deadline = Deadline::after(std::chrono::seconds(20));
  // This is created last, so if it exists, everything does.
  const std::string last = tap_name(lab.topology, lab.topology.nodes.back().name);
  ERNSTFALL_TRY(const ProcessSpec look, in_lab(lab.store, {"ip", "link", "show", last, "up"}));
  ERNSTFALL_TRY(ProcessResult seen, run_process(look, deadline, stop));
  if (seen.ok() && !seen.out.empty()) return {};
  // -force: what an interrupted `up` already made is not an error.
  ERNSTFALL_TRY(ProcessSpec make, in_lab(lab.store, {"ip", "-force", "-batch", "-"}));
  make.stdin_text = network_commands(lab.topology);
  ERNSTFALL_CHECK(run_process(make, deadline, stop));
  ERNSTFALL_TRY(seen, run_process(look, deadline, stop));
  if (seen.ok() && !seen.out.empty()) return {};
  return fail(Errc::unsupported, "the lab's network cannot be made: {}", seen.summary());
}

}  // namespace

std::string tap_name(const Topology& topology, std::string_view node) {
  for (std::size_t i = 0; i < topology.nodes.size(); ++i)
    if (topology.nodes[i].name == node) return fmt::format("tap{}", i);
  return "tap-none";
}

Result<ProcessSpec> in_lab(const LabStore& store, const Argv& argv) {
  ERNSTFALL_TRY(const ProcessId process, holder(store));
  ProcessSpec spec{.argv = argv, .extra_env = {{kLabMark, store.folder().string()}}};
  const std::string net = namespace_file(process.pid, "net");
  const std::string user = namespace_file(process.pid, "user");
  if (same_namespace(net, "/proc/self/ns/net")) return spec;
  spec.argv.insert(spec.argv.begin(), {"nsenter", "--net=" + net, "--"});
  if (!same_namespace(user, "/proc/self/ns/user"))
    spec.argv.insert(spec.argv.begin() + 2, {"--user=" + user, "--preserve-credentials"});
  return spec;
}

Status start_in_lab(const LabStore& store, const std::string& name, const Argv& argv,
                    const std::filesystem::path& log) {
  ERNSTFALL_TRY(const ProcessSpec spec, in_lab(store, argv));
  ERNSTFALL_TRY(const int pid, spawn_detached(spec, log.string()));
  return store.remember_process(name, pid);
}

Status check_network(const Topology& topology, const std::stop_token& stop) {
  if (topology.libvirt) return {};
  ERNSTFALL_CHECK(run_lab_script(
      {"check-host"}, [](std::string_view) {}, stop));
  return {};
}

Status ensure_network(const Lab& lab, const std::stop_token& stop) {
  if (lab.topology.libvirt) return ensure_libvirt_network(lab, stop);
  if (!lab.store.process(kNamespaceProcess)) {
    ERNSTFALL_CHECK(check_network(lab.topology, stop));
    ERNSTFALL_CHECK(start_holder(lab.store, stop));
  }
  ERNSTFALL_CHECK(ensure_devices(lab, stop));
  ERNSTFALL_CHECK(ensure_lines(lab.store, lab.topology, stop));
  return ensure_hoster(lab.store, lab.topology, stop);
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

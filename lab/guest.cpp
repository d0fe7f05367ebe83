// guest: shell scripts for the first start, and waiting for health.
#include "lab/guest.h"

#include <algorithm>
#include <mutex>
#include <thread>

#include "harness/foundation/core/lists.h"
#include "harness/foundation/core/parallel.h"
#include "harness/foundation/process/process.h"
#include "lab/hardening/hardening.h"

namespace ernstfall {

using std::chrono::milliseconds;
using std::chrono::seconds;

namespace {

constexpr Nanos kHealthCheckMax = seconds(30);
constexpr int kLostConnectionsMax = 3;

// A faster `systemctl enable`: the real one also handles System V scripts and reloads every unit on
// each call.
constexpr const char* kEnable =
    "enable() {\n"
    "  mkdir -p /etc/systemd/system/multi-user.target.wants\n"
    "  for unit in \"$@\"; do\n"
    "    folder=/etc/systemd/system; [ -e $folder/$unit ] || folder=/lib/systemd/system\n"
    "    ln -sf $folder/$unit /etc/systemd/system/multi-user.target.wants/\n"
    "  done\n"
    "}\n";

}  // namespace

Result<Guests> Guests::open(const LabStore& store, const Topology& topology) {
  Guests guests(store, topology);
  for (const LabNode& node : topology.nodes) {
    SshAccess access;
    access.host = node.address;
    access.identity_file = store.file("id").string();
    access.known_hosts_file = store.file("known_hosts").string();
    access.connect_timeout = seconds(15);  // a machine just resumed is slow at first
    access.keepalive = seconds(15);
    ERNSTFALL_TRY(guests.remotes_[node.name], make_remote(node.name, access));
  }
  return guests;
}

std::unique_ptr<Machine> Guests::machine(const std::string& node) const {
  return make_machine(store_, topology_, *topology_.find(node),
                      store_.state().value_or(LabState()));
}

Error Guests::with_console(Error error, const std::string& node) const {
  const auto console = machine(node)->console({});
  if (!console) return error;
  const std::string_view text = trim(*console);
  const std::size_t begin = text.size() > 1500 ? text.find('\n', text.size() - 1500) : 0;
  error.what += "\nlast lines of its console:\n" +
                std::string(text.substr(begin == std::string_view::npos ? 0 : begin));
  return error;
}

Status Guests::wait_for_ssh(Deadline deadline, const std::stop_token& stop) {
  std::mutex mutex;
  std::optional<Error> failure;
  {
    std::vector<std::jthread> threads;
    for (const LabNode& node : topology_.nodes)
      threads.emplace_back([&, name = node.name] {
        while (true) {
          const auto answer =
              exec_ok(*remotes_.at(name), {"true"}, deadline.at_most(seconds(15)), stop);
          if (answer) return;
          Error error = answer.error();
          // After a concurrent `lab down` or an emulator crash, no answer will ever come.
          const bool gone = !machine(name)->is_on(stop).value_or(true);
          if (gone) error.what = "the machine has ended while it was starting";
          const bool final = gone || error.code == Errc::host_key || error.code == Errc::auth ||
                             deadline.expired();
          if (final || !sleep_until(deadline.at_most(milliseconds(300)), stop)) {
            const std::lock_guard lock(mutex);
            error.what = "step boot: " + error.what;
            error.where = name;
            if (!failure) failure = with_console(std::move(error), name);
            return;
          }
        }
      });
  }
  if (failure) return tl::unexpected(*failure);
  return {};
}

Status Guests::script(const std::string& node, const std::string& step, const std::string& text,
                      Deadline deadline, const std::stop_token& stop) {
  RemoteCommand command;
  command.argv = {"sh", "-s"};
  command.stdin_text = "set -e\nexport LC_ALL=C\n" + std::string(kEnable) + text;
  auto result = remotes_.at(node)->exec(command, deadline, stop);
  // An emulated machine on a busy host can stall until its connection drops. Every step is safe to
  // repeat.
  for (int again = 0; again < kLostConnectionsMax && !deadline.expired() && !result &&
                      result.error().code == Errc::unreachable;
       ++again)
    result = remotes_.at(node)->exec(command, deadline, stop);
  if (result && result->ok()) return {};
  Error error = result ? Error{Errc::protocol, result->summary(), node} : result.error();
  error.what = "step " + step + ": " + error.what;
  error.where = node;
  return tl::unexpected(with_console(std::move(error), node));
}

Status Guests::scripts(const std::vector<Script>& all, Deadline deadline,
                       const std::stop_token& stop) {
  // One failure stops the others, which may be waiting for that node.
  std::stop_source failed;
  const std::stop_callback stopped(stop, [&failed] { failed.request_stop(); });
  std::mutex mutex;
  Status first;
  const Status done = at_once(topology_.nodes, [&](const LabNode& node) -> Status {
    for (const Script& one : all) {
      if (one.node != node.name) continue;
      Status result = script(one.node, one.step, one.text, deadline, failed.get_token());
      if (result) continue;
      const std::lock_guard lock(mutex);
      if (first) first = result;
      failed.request_stop();
      return result;
    }
    return {};
  });
  return first ? done : first;
}

Status Guests::stop_service(Deadline deadline, const std::stop_token& stop) {
  ERNSTFALL_CHECK(order_databases("stop", deadline, stop));
  // A small resync is quicker than ending the pod.
  if (topology_.k3s) return topology_.demotes_for_snapshot() ? stop_pod(deadline, stop) : Status();
  if (topology_.ingress.empty()) return {};
  return script(
      topology_.drbd_primary, "service",
      "systemctl stop " + topology_.service_unit() + " srv-cloud.mount cloud-primary.service\n",
      deadline, stop);
}

Status Guests::start_service(Deadline deadline, const std::stop_token& stop) {
  ERNSTFALL_CHECK(order_databases("start", deadline, stop));
  if (topology_.k3s && topology_.demotes_for_snapshot()) ERNSTFALL_CHECK(start_pod(deadline, stop));
  if (!topology_.ingress.empty() && !topology_.k3s)
    ERNSTFALL_CHECK(script(topology_.drbd_primary, "service",
                           "systemctl start " + topology_.service_unit() + "\n", deadline, stop));
  return wait_until_healthy(deadline, stop);
}

Status Guests::flush_disks(Deadline deadline, const std::stop_token& stop) {
  std::vector<Script> all;
  for (const LabNode& node : topology_.nodes) all.push_back({node.name, "flush", "sync\n"});
  return scripts(all, deadline, stop);
}

Status Guests::set_clocks(Deadline deadline, const std::stop_token& stop) {
  return at_once(topology_.nodes,
                 [&](const LabNode& node) { return set_clock(node.name, deadline, stop); });
}

Status Guests::set_clock(const std::string& node, Deadline deadline, const std::stop_token& stop) {
  while (true) {
    const auto now =
        std::chrono::duration<double>(std::chrono::system_clock::now().time_since_epoch()).count();
    const auto set =
        exec_ok(*remotes_.at(node), {"date", "-s", fmt::format("@{:.3f}", now)}, deadline, stop);
    if (set) return {};
    // Stepping the clock may drop the connection, so retry.
    if (deadline.expired() || !sleep_until(deadline.at_most(milliseconds(300)), stop))
      return tl::unexpected(set.error());
  }
}

Status Guests::make_drbd(Deadline deadline, const std::stop_token& stop) {
  if (topology_.drbd_resource.empty()) return {};
  std::vector<std::string> resources = pluck(topology_.drbd_others, &LabResource::name);
  resources.push_back(topology_.drbd_resource);
  // If the supplied module were missing, the kernel's own would be loaded instead.
  const std::string load = fmt::format(
      "modprobe drbd\n"
      "read -r _ version _ </proc/drbd\n"
      "case $version in\n"
      "  {}.*) ;;\n"
      "  *) echo \"DRBD $version runs here, and the topology wants {}\" >&2; exit 1 ;;\n"
      "esac\n",
      topology_.drbd_nine ? "9" : "8", topology_.drbd_nine ? "9" : "8.4");
  // Always start over: an interrupted first start may have left any state behind.
  const std::string create = fmt::format(
      "! mountpoint -q /srv/cloud || umount /srv/cloud\n"
      "{1}"
      "drbdadm down {0} 2>/dev/null || true\n"
      "chattr +i /srv/cloud\n"
      "drbdadm create-md --force {0} >/dev/null 2>&1\n"
      "drbdadm up {0}\n",
      join(resources, " "), load);
  const std::string primary = topology_.drbd_primary;
  const std::string secondary = topology_.drbd_secondary;
  std::vector<Script> all{{primary, "drbd", create}, {secondary, "drbd", create}};
  const std::string start = "enable drbd-r0.service\nsystemctl start drbd-r0.service\n";
  for (const std::string& diskless : topology_.drbd_diskless)
    all.push_back({diskless, "drbd", load + start});
  ERNSTFALL_CHECK(scripts(all, deadline, stop));
  ERNSTFALL_CHECK(at_once(resources, [&](const std::string& resource) {
    return format_resource(resource, deadline, stop);
  }));
  return script(secondary, "drbd", start, deadline, stop);
}

Status Guests::format_resource(const std::string& resource, Deadline deadline,
                               const std::stop_token& stop) {
  // A peer that has not yet noticed the connection misses the order to skip the first sync, and
  // copies everything.
  const std::string wait = "timeout 120 drbdadm wait-connect " + resource + "\n";
  ERNSTFALL_CHECK(script(topology_.drbd_secondary, "drbd", wait, deadline, stop));
  // New disks are sparse and read as zeros. Discarding or zeroing them through DRBD would take
  // minutes, and room on the host.
  const std::string format = fmt::format(
      "drbdadm new-current-uuid --clear-bitmap {0}/0\n"
      "both_have_data() {{\n"
      "  case $(drbdadm dstate {0}) in UpToDate/UpToDate*) ;; *) return 1 ;; esac\n"
      "}}\n"
      "for try in $(seq 60); do both_have_data && break || sleep 0.5; done\n"
      "both_have_data || drbdadm invalidate-remote {0}\n"
      "drbdadm primary {0}\n"
      "mkfs.ext4 -q -F -m 0 -E nodiscard,assume_storage_prezeroed=1 $(drbdadm sh-dev {0})\n"
      // udev reads the new file system, and DRBD does not demote a device that is open.
      "drbdadm secondary {0} || {{ udevadm settle; drbdadm secondary {0}; }}\n",
      resource);
  return script(topology_.drbd_primary, "drbd", wait + format, deadline, stop);
}

std::string lab_status_page() {
  return R"({
    "installed": true,
    "maintenance": false,
    "needsDbUpgrade": false,
    "version": "0.0.0.0",
    "versionstring": "0.0.0",
    "edition": "lab",
    "productname": "lab WebDAV",
    "product": "lab WebDAV",
    "productversion": "0.0.0"
})";
}

Status Guests::make_service(Deadline deadline, const std::stop_token& stop) {
  std::vector<Script> all;
  for (const LabNode& node : topology_.nodes) {
    ERNSTFALL_TRY(const std::string text, hardening_script(topology_, node));
    if (!text.empty()) all.push_back({node.name, "firewall and needrestart", text});
  }
  for (const LabNode& node : topology_.nodes)
    if (std::count(node.roles.begin(), node.roles.end(), "monitoring") > 0)
      all.push_back({node.name, "monitoring",
                     "enable prometheus.service\nsystemctl start prometheus.service\n"});
  if (topology_.service_name.empty()) return scripts(all, deadline, stop);
  all.push_back({topology_.drbd_primary, "service",
                 "enable drbd-r0.service\nsystemctl start srv-cloud.mount\n"});
  if (!topology_.runs_opencloud)
    all.push_back({topology_.drbd_primary, "service",
                   fmt::format("mkdir -p /srv/cloud/files/{}\n"
                               "printf '%s' {} > /srv/cloud/status.php\n"
                               "chmod 755 /srv/cloud\n"
                               "chown -R www-data:www-data /srv/cloud/files\n"
                               "sync\n",
                               topology_.service_user, shell_quote_word(lab_status_page()))});
  if (topology_.k3s) {
    ERNSTFALL_CHECK(scripts(all, deadline, stop));
    return make_k3s(deadline, stop);
  }
  if (!topology_.service_manager.empty()) {
    ERNSTFALL_CHECK(scripts(all, deadline, stop));
    return hand_to_manager(deadline, stop);
  }
  // One node serves, at every boot.
  all.push_back(
      {topology_.drbd_primary, "service",
       fmt::format("enable cloud-primary.service srv-cloud.mount {}\n", topology_.service_unit())});
  all.push_back({topology_.ingress, "ingress",
                 fmt::format("enable haproxy.service\n/usr/local/sbin/point-ingress {}\n",
                             topology_.drbd_primary)});
  return scripts(all, deadline, stop);
}

// From here on the manager controls the service and DRBD, so nothing is left running. The node with
// the data starts last, when its peer is already up.
Status Guests::hand_to_manager(Deadline deadline, const std::stop_token& stop) {
  const std::string units = "srv-cloud.mount cloud-primary.service drbd-r0.service";
  for (const std::string& node : {topology_.drbd_primary, topology_.drbd_secondary})
    ERNSTFALL_CHECK(script(node, "service",
                           fmt::format("for unit in {}; do systemctl stop $unit; done\n"
                                       "systemctl disable -q drbd-r0.service\n",
                                       units),
                           deadline, stop));
  for (const std::string& node : {topology_.drbd_secondary, topology_.drbd_primary})
    ERNSTFALL_CHECK(script(node, "manager of the service",
                           fmt::format("systemctl --no-reload enable -q {0}\nsystemctl start {0}\n",
                                       topology_.service_manager),
                           deadline, stop));
  return {};
}

Status Guests::check_health(Deadline deadline, const std::stop_token& stop) {
  if (!topology_.drbd_resource.empty()) {
    const std::vector<std::string> members = topology_.drbd_members();
    const std::string drbd = fmt::format(
        "drbdsetup events2 --now {0} > /run/health\n"
        "[ \"$(grep -c replication:Established /run/health)\" = {1} ] && "
        "grep -q 'replication:Established peer-disk:UpToDate' /run/health || "
        "{{ grep peer-device /run/health >&2 || echo '{0} has no peer' >&2; exit 1; }}\n",
        topology_.drbd_resource, members.size() - 1);
    std::vector<Script> all;
    for (const std::string& member : members) all.push_back({member, "health of DRBD", drbd});
    ERNSTFALL_CHECK(scripts(all, deadline, stop));
  }
  if (topology_.k3s) ERNSTFALL_CHECK(check_k3s(deadline, stop));
  if (topology_.service_name.empty()) return {};
  ProcessSpec spec;
  spec.argv = {"curl",
               "-sS",
               "-f",
               "-o",
               "/dev/null",
               "--max-time",
               "5",
               "--noproxy",
               "*",
               "--cacert",
               store_.file("ca.pem").string(),
               "--resolve",
               fmt::format("{}:{}:{}", topology_.service_name, topology_.has_tls() ? 443 : 9200,
                           topology_.users_reach()),
               "--request",
               "PROPFIND",
               "--header",
               "Depth: 0",
               "--config",
               "-",
               topology_.service_url(topology_.service_name) + "remote.php/dav/files/" +
                   topology_.service_user + "/"};
  // The status page is not enough: it answers before logins work.
  ERNSTFALL_TRY(const std::string password, read_file(store_.file("password")));
  spec.stdin_text =
      "user = \"" + topology_.service_user + ":" + std::string(trim(password)) + "\"\n";
  auto out = run_process_ok(spec, deadline.at_most(seconds(10)), stop);
  if (!out) return fail_at(out.error().code, "the service", "step health: {}", out.error().what);
  return check_life(deadline, stop);
}

Status Guests::wait_until_healthy(Deadline deadline, const std::stop_token& stop) {
  Status last;
  while (true) {
    Status now = check_health(deadline.at_most(kHealthCheckMax), stop);
    if (now) return now;
    // If the deadline cut this check short, the previous error is more useful.
    if (last || !deadline.expired()) last = std::move(now);
    if (deadline.expired()) return last;
    // Each check takes processor time from the starting control plane.
    if (!sleep_until(deadline.at_most(milliseconds(topology_.k3s ? 2000 : 500)), stop))
      return fail(Errc::cancelled, "stopped");
  }
}

}  // namespace ernstfall

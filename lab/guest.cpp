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

Result<Guests> Guests::open(const Lab& lab, const std::stop_token& stop) {
  Guests guests(lab, stop);
  for (const LabNode& node : lab.topology.nodes) {
    SshAccess access;
    access.host = node.address;
    access.identity_file = lab.store.file("id").string();
    access.known_hosts_file = lab.store.file("known_hosts").string();
    access.connect_timeout = seconds(15);  // a machine just resumed is slow at first
    access.keepalive = seconds(15);
    ERNSTFALL_TRY(guests.remotes_[node.name], make_remote(node.name, access));
  }
  return guests;
}

tl::unexpected<Error> Guests::failed(const std::string& step, const std::string& node,
                                     Error error) const {
  error.what = "step " + step + ": " + error.what;
  error.where = node;
  const auto console = make_machine(lab_, *topology_.find(node))->console({});
  if (!console) return tl::unexpected(error);
  const std::string_view text = trim(*console);
  const std::size_t begin = text.size() > 1500 ? text.find('\n', text.size() - 1500) : 0;
  error.what += "\nlast lines of its console:\n" +
                std::string(text.substr(begin == std::string_view::npos ? 0 : begin));
  return tl::unexpected(error);
}

Status Guests::wait_for_ssh(Deadline deadline) {
  return at_once(topology_.nodes, [&](const LabNode& node) -> Status {
    while (true) {
      const auto answer =
          exec_ok(*remotes_.at(node.name), {"true"}, deadline.at_most(seconds(15)), stop_);
      if (answer) return {};
      Error error = answer.error();
      // After a concurrent `lab down` or an emulator crash, no answer will ever come.
      const bool gone = !make_machine(lab_, node)->is_on(stop_).value_or(true);
      if (gone) error.what = "the machine has ended while it was starting";
      if (gone || error.code == Errc::host_key || error.code == Errc::auth || deadline.expired() ||
          !sleep_until(deadline.at_most(milliseconds(300)), stop_))
        return failed("boot", node.name, error);
    }
  });
}

Status Guests::script(const std::string& node, const std::string& step, const std::string& text,
                      Deadline deadline) {
  return run({node, step, text}, deadline, stop_);
}

Status Guests::run(const Script& script, Deadline deadline, const std::stop_token& stop) {
  const RemoteCommand command{{"sh", "-s"}, "set -e\nexport LC_ALL=C\n" + (kEnable + script.text)};
  for (int lost = 0;; ++lost) {
    const auto result = remotes_.at(script.node)->exec(command, deadline, stop);
    if (result && result->ok()) return {};
    if (result) return failed(script.step, script.node, {Errc::protocol, result->summary(), {}});
    // An emulated machine on a busy host can stall until its connection drops. Every step is safe to
    // repeat.
    if (lost == kLostConnectionsMax || deadline.expired() ||
        result.error().code != Errc::unreachable)
      return failed(script.step, script.node, result.error());
  }
}

Status Guests::scripts(const std::vector<Script>& all, Deadline deadline) {
  // One failure stops the others, which may be waiting for that node.
  std::stop_source ended;
  const std::stop_callback stopped(stop_, [&ended] { ended.request_stop(); });
  Status first;
  const Status done = at_once(topology_.nodes, [&](const LabNode& node) -> Status {
    for (const Script& one : all) {
      if (one.node != node.name) continue;
      Status result = run(one, deadline, ended.get_token());
      if (result) continue;
      if (ended.request_stop()) first = result;
      return result;
    }
    return {};
  });
  return first ? done : first;
}

Status Guests::stop_service(Deadline deadline) {
  ERNSTFALL_CHECK(order_databases("stop", deadline));
  // A small resync is quicker than ending the pod.
  if (topology_.k3s) return topology_.demotes_for_snapshot() ? stop_pod(deadline) : Status();
  if (topology_.ingress.empty()) return {};
  return script(
      topology_.drbd_primary, "service",
      "systemctl stop " + topology_.service_unit() + " srv-cloud.mount cloud-primary.service\n",
      deadline);
}

Status Guests::start_service(Deadline deadline) {
  ERNSTFALL_CHECK(order_databases("start", deadline));
  if (topology_.k3s && topology_.demotes_for_snapshot()) ERNSTFALL_CHECK(start_pod(deadline));
  if (!topology_.ingress.empty() && !topology_.k3s)
    ERNSTFALL_CHECK(script(topology_.drbd_primary, "service",
                           "systemctl start " + topology_.service_unit() + "\n", deadline));
  return wait_until_healthy(deadline);
}

Status Guests::flush_disks(Deadline deadline) {
  std::vector<Script> all;
  for (const LabNode& node : topology_.nodes) all.push_back({node.name, "flush", "sync\n"});
  return scripts(all, deadline);
}

Status Guests::set_clocks(Deadline deadline) {
  return at_once(topology_.nodes, [&](const LabNode& node) -> Status {
    Result<std::string> set;
    // Stepping the clock may drop the connection, so retry.
    poll_until(deadline, milliseconds(300), stop_, [&] {
      const double now_s = std::chrono::duration<double>(wall_now().time_since_epoch()).count();
      set = exec_ok(*remotes_.at(node.name), {"date", "-s", fmt::format("@{:.3f}", now_s)},
                    deadline, stop_);
      return set.has_value();
    });
    ERNSTFALL_CHECK(set);
    return {};
  });
}

Status Guests::make_drbd(Deadline deadline) {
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
  ERNSTFALL_CHECK(scripts(all, deadline));
  ERNSTFALL_CHECK(at_once(
      resources, [&](const std::string& resource) { return format_resource(resource, deadline); }));
  return script(secondary, "drbd", start, deadline);
}

Status Guests::format_resource(const std::string& resource, Deadline deadline) {
  // A peer that has not yet noticed the connection misses the order to skip the first sync, and
  // copies everything.
  const std::string wait = "timeout 120 drbdadm wait-connect " + resource + "\n";
  ERNSTFALL_CHECK(script(topology_.drbd_secondary, "drbd", wait, deadline));
  // New disks are sparse and read as zeros. Discarding or zeroing them through DRBD would take
  // minutes, and room on the host.
  const std::string format = fmt::format(
      "drbdadm new-current-uuid --clear-bitmap {0}/0\n"
      // DRBD 9 lists its peers by name, so one without a disk may come first.
      "both_have_data() {{\n"
      "  case $(drbdadm dstate {0}) in UpToDate/*UpToDate*) ;; *) return 1 ;; esac\n"
      "}}\n"
      "for try in $(seq 60); do both_have_data && break || sleep 0.5; done\n"
      "both_have_data || drbdadm invalidate-remote {0}\n"
      "drbdadm primary {0}\n"
      "mkfs.ext4 -q -F -m 0 -E nodiscard,assume_storage_prezeroed=1 $(drbdadm sh-dev {0})\n"
      // udev reads the new file system, and DRBD does not demote a device that is open.
      "drbdadm secondary {0} || {{ udevadm settle; drbdadm secondary {0}; }}\n",
      resource);
  return script(topology_.drbd_primary, "drbd", wait + format, deadline);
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

Status Guests::make_service(Deadline deadline) {
  std::vector<Script> all;
  for (const LabNode& node : topology_.nodes) {
    ERNSTFALL_TRY(const std::string text, hardening_script(topology_, node));
    if (!text.empty()) all.push_back({node.name, "firewall and needrestart", text});
  }
  for (const LabNode& node : topology_.nodes)
    if (contains(node.roles, "monitoring"))
      all.push_back({node.name, "monitoring",
                     "enable prometheus.service\nsystemctl start prometheus.service\n"});
  if (topology_.service_name.empty()) return scripts(all, deadline);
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
  if (topology_.k3s || !topology_.service_manager.empty()) {
    ERNSTFALL_CHECK(scripts(all, deadline));
    return topology_.k3s ? make_k3s(deadline) : hand_to_manager(deadline);
  }
  // One node serves, at every boot.
  all.push_back(
      {topology_.drbd_primary, "service",
       fmt::format("enable cloud-primary.service srv-cloud.mount {}\n", topology_.service_unit())});
  all.push_back({topology_.ingress, "ingress",
                 fmt::format("enable haproxy.service\n/usr/local/sbin/point-ingress {}\n",
                             topology_.drbd_primary)});
  return scripts(all, deadline);
}

// From here on the manager controls the service and DRBD, so nothing is left running. The node with
// the data starts last, when its peer is already up.
Status Guests::hand_to_manager(Deadline deadline) {
  const std::string units = "srv-cloud.mount cloud-primary.service drbd-r0.service";
  for (const std::string& node : {topology_.drbd_primary, topology_.drbd_secondary})
    ERNSTFALL_CHECK(script(node, "service",
                           fmt::format("for unit in {}; do systemctl stop $unit; done\n"
                                       "systemctl disable -q drbd-r0.service\n",
                                       units),
                           deadline));
  for (const std::string& node : {topology_.drbd_secondary, topology_.drbd_primary})
    ERNSTFALL_CHECK(script(node, "manager of the service",
                           fmt::format("systemctl --no-reload enable -q {0}\nsystemctl start {0}\n",
                                       topology_.service_manager),
                           deadline));
  return {};
}

Status Guests::check_health(Deadline deadline) {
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
    ERNSTFALL_CHECK(scripts(all, deadline));
  }
  if (topology_.k3s) ERNSTFALL_CHECK(check_k3s(deadline));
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
               lab_.store.file("ca.pem").string(),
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
  ERNSTFALL_TRY(const std::string password, read_file(lab_.store.file("password")));
  spec.stdin_text =
      "user = \"" + topology_.service_user + ":" + std::string(trim(password)) + "\"\n";
  auto out = run_process_ok(spec, deadline.at_most(seconds(10)), stop_);
  if (!out) return fail_at(out.error().code, "the service", "step health: {}", out.error().what);
  return check_life(deadline);
}

Status Guests::wait_until_healthy(Deadline deadline) {
  Status last;
  while (true) {
    Status now = check_health(deadline.at_most(kHealthCheckMax));
    if (now) return now;
    // If the deadline cut this check short, the previous error is more useful.
    if (last || !deadline.expired()) last = std::move(now);
    if (deadline.expired()) return last;
    // Each check takes processor time from the starting control plane.
    if (!sleep_until(deadline.at_most(milliseconds(topology_.k3s ? 2000 : 500)), stop_))
      return fail(Errc::cancelled, "stopped");
  }
}

}  // namespace ernstfall

// start: writes users' files, starts the neighbours, and checks that the lab is as lived-in as stated.
#include "lab/guest.h"
#include "lab/life/files.h"

namespace ernstfall {

Status Guests::make_life(Deadline deadline) {
  std::vector<Script> all;
  for (const LabResource& other : topology_.drbd_others)
    all.push_back({other.primary, other.name,
                   fmt::format("systemctl --no-reload enable -q --now database@{}\n", other.name)});
  if (topology_.volume.files > 0)
    all.push_back({topology_.drbd_primary, "users' files",
                   "systemctl start srv-cloud.mount\n/usr/local/sbin/older-files write\n"});
  for (const LabNode& node : topology_.nodes)
    for (const std::string& job : neighbour_jobs(topology_, node.name))
      all.push_back(
          {node.name, job, fmt::format("enable {0}.timer\nsystemctl start {0}.timer\n", job)});
  for (const std::string& node : topology_.neighbours.logins)
    all.push_back({node, "logins",
                   "systemctl unmask -q systemd-logind.service systemd-user-sessions.service\n"
                   "systemctl start systemd-logind.service systemd-user-sessions.service\n"
                   "sed -i 's/^UsePAM no/UsePAM yes/' /etc/ssh/sshd_config.d/lab.conf\n"
                   "systemctl reload ssh.service\n"});
  return scripts(all, deadline);
}

Status Guests::order_databases(const std::string& order, Deadline deadline) {
  std::vector<Script> all;
  for (const LabResource& other : topology_.drbd_others)
    all.push_back(
        {other.primary, other.name, fmt::format("systemctl {} database@{}\n", order, other.name)});
  return scripts(all, deadline);
}

Status Guests::check_life(Deadline deadline) {
  std::vector<Script> all;
  for (const LabResource& other : topology_.drbd_others)
    all.push_back({other.primary, "health of " + other.name,
                   fmt::format("mountpoint /srv/{0} >&2\n"
                               "drbdadm dstate {0} | grep -q ^UpToDate/.\\*UpToDate || "
                               "{{ drbdadm dstate {0} >&2; exit 1; }}\n",
                               other.name)});
  if (topology_.volume.full_activity_log)
    for (const std::string& node : {topology_.drbd_primary, topology_.drbd_secondary})
      all.push_back({node, "activity log", fill_activity_log()});
  return scripts(all, deadline);
}

}  // namespace ernstfall

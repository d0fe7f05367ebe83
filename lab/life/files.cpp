// files: picks a node's units and programs from this folder, and writes their settings.
#include "lab/life/files.h"

#include "harness/foundation/core/lists.h"
#include "lab/identity.h"

namespace ernstfall {
namespace {

constexpr const char* kUnitsFolder = "etc/systemd/system/";

std::string shipped_life_file(Seed& seed, const std::string& name) {
  return seed.read(data_folder() / "lab/life" / name);
}

void add_unit(Seed& seed, const std::string& name) {
  seed.add(kUnitsFolder + name, shipped_life_file(seed, "units/" + name));
}

void add_program(Seed& seed, const std::string& name) {
  seed.add("usr/local/sbin/" + name, shipped_life_file(seed, "programs/" + name), 0755);
}

void add_drop_in(Seed& seed, const std::string& unit, const std::string& text) {
  seed.add(kUnitsFolder + unit + ".d/life.conf", text);
}

void add_volume_content(Seed& seed, const Topology& topology) {
  if (topology.volume.files > 0) {
    seed.add("etc/lab/older-files",
             fmt::format("{} {} /srv/cloud/files/{}/older\n", topology.volume.files,
                         topology.volume.file_bytes, topology.service_user));
    add_program(seed, "older-files");
  }
  if (!topology.volume.full_activity_log) return;
  add_drop_in(seed, "srv-cloud.mount", "[Unit]\nWants=fill-activity-log.service\n");
  add_drop_in(seed, "fill-activity-log.service",
              fmt::format("[Service]\nEnvironment=EXTENTS={}\n", topology.extents_to_touch()));
  add_unit(seed, "fill-activity-log.service");
  add_program(seed, "fill-activity-log");
}

void add_other_resources(Seed& seed, const Topology& topology) {
  if (topology.drbd_others.empty()) return;
  std::string volumes = fmt::format("data {}", topology.drbd_bytes / 4096 * 8);
  int minor = 0;
  for (const LabResource& other : topology.drbd_others) {
    volumes += fmt::format(" {} {}", other.name, other.bytes / 4096 * 8);
    seed.add("etc/drbd.d/" + other.name + ".res", drbd_configuration(topology, ++minor));
  }
  seed.add("etc/lab/volumes", volumes + "\n");
  // The image's unit promotes every resource.
  add_drop_in(seed, "cloud-primary.service",
              fmt::format("[Service]\nExecStart=\nExecStart=/usr/sbin/drbdadm primary {0}\n"
                          "ExecStop=\nExecStop=/usr/sbin/drbdadm secondary {0}\n",
                          topology.drbd_resource));
  add_unit(seed, "database@.service");
  add_program(seed, "database");
}

void add_job(Seed& seed, const std::string& job, Nanos every) {
  const auto every_s = every / std::chrono::seconds(1);
  seed.add(kUnitsFolder + job + ".timer",
           fmt::format("[Timer]\nOnActiveSec={0}\nOnUnitActiveSec={0}\n"
                       "RandomizedDelaySec={1}\nAccuracySec=1\n",
                       every_s, every_s / 4));
  if (job == "backup")
    add_drop_in(seed, "backup.service",
                fmt::format("[Service]\nEnvironment=TAKES_S={}\n", every_s / 2));
  add_unit(seed, job + ".service");
}

void add_user(Seed& seed, const LabStore& store, const Topology& topology) {
  const std::string password = seed.read(store.file("password"));
  seed.add("etc/lab/user.curl",
           fmt::format("user = \"{}:{}\"\n", topology.service_user, trim(password)), 0600);
  add_drop_in(seed, "user-uploads.service",
              fmt::format("[Service]\nEnvironment=FOLDER={}remote.php/dav/files/{}\n",
                          topology.service_url(topology.service_name), topology.service_user));
  add_program(seed, "user-uploads");
}

}  // namespace

void add_life_files(Seed& seed, const LabStore& store, const Topology& topology,
                    const std::string& node) {
  if (topology.in_pair(node)) {
    add_volume_content(seed, topology);
    add_other_resources(seed, topology);
  }
  const LabNeighbours& neighbours = topology.neighbours;
  for (const std::string& job : neighbour_jobs(topology, node))
    add_job(seed, job, neighbours.every);
  if (contains(neighbours.backup, node)) add_unit(seed, "mnt-backup.mount");
  if (contains(neighbours.users, node)) add_user(seed, store, topology);
  if (neighbours.pods && topology.k3s && node == topology.k3s->server)
    seed.add("var/lib/rancher/k3s/server/manifests/neighbours.yaml",
             shipped_life_file(seed, "pods.yaml"));
}

std::string fill_activity_log() {
  return "! mountpoint -q /srv/cloud || systemctl start fill-activity-log.service\n";
}

std::string refill_activity_log() {
  return "systemctl stop fill-activity-log.service 2>/dev/null || exit 0\n" + fill_activity_log();
}

std::vector<std::string> neighbour_jobs(const Topology& topology, const std::string& node) {
  std::vector<std::string> jobs;
  if (contains(topology.neighbours.backup, node)) jobs.emplace_back("backup");
  if (contains(topology.neighbours.failing_job, node)) jobs.emplace_back("renew-certificate");
  if (contains(topology.neighbours.users, node)) jobs.emplace_back("user-uploads");
  return jobs;
}

}  // namespace ernstfall

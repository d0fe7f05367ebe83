// files: picks a node's units and programs from this folder, and writes their settings.
#include "lab/life/files.h"

#include "harness/foundation/core/lists.h"
#include "lab/identity.h"

namespace ernstfall {
namespace {

class LifeFiles {
 public:
  LifeFiles(const LabStore& store, const Topology& topology) : store_(store), topology_(topology) {}

  Result<std::vector<LifeFile>> of(const std::string& node) {
    if (topology_.in_pair(node)) {
      ERNSTFALL_CHECK(add_older_files());
      ERNSTFALL_CHECK(add_activity_log());
      ERNSTFALL_CHECK(add_resources());
    }
    for (const std::string& job : neighbour_jobs(topology_, node)) ERNSTFALL_CHECK(add_job(job));
    if (contains(topology_.neighbours.backup, node)) ERNSTFALL_CHECK(unit("mnt-backup.mount"));
    if (contains(topology_.neighbours.users, node)) ERNSTFALL_CHECK(add_user());
    if (topology_.neighbours.pods && topology_.k3s && node == topology_.k3s->server)
      ERNSTFALL_CHECK(copy("pods.yaml", "var/lib/rancher/k3s/server/manifests/neighbours.yaml"));
    return files_;
  }

 private:
  Status copy(const std::string& from, const std::string& to, unsigned mode = 0644) {
    ERNSTFALL_TRY(const std::string content, read_file(data_folder() / "lab/life" / from));
    files_.push_back({to, content, mode});
    return {};
  }
  Status unit(const std::string& name) { return copy("units/" + name, kUnits + name); }
  Status program(const std::string& name) {
    return copy("programs/" + name, "usr/local/sbin/" + name, 0755);
  }
  void drop_in(const std::string& name, const std::string& text) {
    files_.push_back({kUnits + name + ".d/life.conf", text});
  }

  Status add_older_files() {
    if (topology_.volume.files == 0) return {};
    files_.push_back({"etc/lab/older-files",
                      fmt::format("{} {} /srv/cloud/files/{}/older\n", topology_.volume.files,
                                  topology_.volume.file_bytes, topology_.service_user)});
    return program("older-files");
  }
  Status add_activity_log() {
    if (!topology_.volume.full_activity_log) return {};
    drop_in("srv-cloud.mount", "[Unit]\nWants=fill-activity-log.service\n");
    drop_in("fill-activity-log.service",
            fmt::format("[Service]\nEnvironment=EXTENTS={}\n", topology_.extents_to_touch()));
    ERNSTFALL_CHECK(unit("fill-activity-log.service"));
    return program("fill-activity-log");
  }
  Status add_resources() {
    if (topology_.drbd_others.empty()) return {};
    std::string volumes = fmt::format("data {}", topology_.drbd_bytes / 4096 * 8);
    int minor = 0;
    for (const LabResource& other : topology_.drbd_others) {
      volumes += fmt::format(" {} {}", other.name, other.bytes / 4096 * 8);
      files_.push_back(
          {"etc/drbd.d/" + other.name + ".res", drbd_configuration(topology_, ++minor)});
    }
    files_.push_back({"etc/lab/volumes", volumes + "\n"});
    // The image's unit promotes every resource.
    drop_in("cloud-primary.service",
            fmt::format("[Service]\nExecStart=\nExecStart=/usr/sbin/drbdadm primary {0}\n"
                        "ExecStop=\nExecStop=/usr/sbin/drbdadm secondary {0}\n",
                        topology_.drbd_resource));
    ERNSTFALL_CHECK(unit("database@.service"));
    return program("database");
  }
  Status add_job(const std::string& job) {
    const auto every_s = topology_.neighbours.every / std::chrono::seconds(1);
    files_.push_back(
        {kUnits + job + ".timer", fmt::format("[Timer]\nOnActiveSec={0}\nOnUnitActiveSec={0}\n"
                                              "RandomizedDelaySec={1}\nAccuracySec=1\n",
                                              every_s, every_s / 4)});
    if (job == "backup")
      drop_in("backup.service", fmt::format("[Service]\nEnvironment=TAKES_S={}\n", every_s / 2));
    return unit(job + ".service");
  }
  Status add_user() {
    ERNSTFALL_TRY(const std::string password, read_file(store_.file("password")));
    files_.push_back({"etc/lab/user.curl",
                      fmt::format("user = \"{}:{}\"\n", topology_.service_user, trim(password)),
                      0600});
    drop_in("user-uploads.service",
            fmt::format("[Service]\nEnvironment=FOLDER={}remote.php/dav/files/{}\n",
                        topology_.service_url(topology_.service_name), topology_.service_user));
    return program("user-uploads");
  }

  static constexpr const char* kUnits = "etc/systemd/system/";
  const LabStore& store_;
  const Topology& topology_;
  std::vector<LifeFile> files_;
};

}  // namespace

Result<std::vector<LifeFile>> life_files(const LabStore& store, const Topology& topology,
                                         const std::string& node) {
  return LifeFiles(store, topology).of(node);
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

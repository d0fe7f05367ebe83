// topology_life: decodes sites, the volume's content, further resources and neighbours.
#include "lab/topology_life.h"

#include "harness/foundation/core/lists.h"
#include "harness/foundation/core/text.h"
#include "harness/foundation/core/units.h"
#include "lab/topology_drbd.h"

namespace ernstfall {
namespace {

yaml::Format node_of_topology(const Topology& lab) {
  return {yaml::text_like(kHostNames), [&lab](std::string_view key, const std::string& name) {
            if (lab.find(name) != nullptr) return std::string();
            return fmt::format("{}: there is no node \"{}\"{}", key, elide(name, 80),
                               yaml::suggestion(name, pluck(lab.nodes, &LabNode::name)));
          }};
}

void site_rate_key(yaml::Keys& keys, std::string_view key, double& bits_per_s, const char* help) {
  keys.bitrate(key, bits_per_s, yaml::required(help));
  if (bits_per_s > 0 && (bits_per_s < 100e3 || bits_per_s > 1e9))
    keys.refuse(key, fmt::format("{}: expected 100kbit to 1Gbit", key));
}

void site_keys(yaml::Keys& keys, LabSite& site, const Topology& lab) {
  keys.distinct_words("nodes", site.nodes, node_of_topology(lab),
                      yaml::required("the nodes behind the link"));
  for (const std::string& node : site.nodes)
    if (const LabSite* first = lab.site_of(node); first != &site)
      keys.refuse("nodes", fmt::format("nodes: {} is already at site {}", node, first->name));
  keys.duration("round_trip", site.round_trip, Nanos(),
                "the delay that the idle link adds to a ping, half in each direction; at most 2s");
  if (site.round_trip > std::chrono::seconds(2))
    keys.refuse("round_trip", "round_trip: expected at most 2s");
  site_rate_key(keys, "out", site.out_bits_per_s, "rate from the site, 100kbit to 1Gbit");
  site_rate_key(keys, "in", site.in_bits_per_s, "rate to the site, 100kbit to 1Gbit");
  keys.percent("loss", site.loss_percent, "packets lost at random in each direction; at most 20%");
  if (site.loss_percent > 20)
    keys.refuse("loss", "loss: expected at most 20%, because the lab is set up over this link");
}

void volume_content_keys(yaml::Keys& keys, Topology& lab) {
  LabVolume& volume = lab.volume;
  keys.integer("files", volume.files, 0, 1'000'000, "how many older files the user has");
  keys.bytes("file_size", volume.file_bytes, 1, 16U << 20U, "of each");
  keys.boolean("full_activity_log", volume.full_activity_log,
               "a crashed Primary resyncs `al-extents` times 4 MiB, as one does after long use");
  if (lab.drbd_resource.empty() || lab.service_name.empty())
    return keys.refuse(R"(volume: needs "drbd" and "service")");
  if (volume.full_activity_log && !lab.service_manager.empty())
    keys.refuse("full_activity_log",
                "full_activity_log: not with a \"manager\": the lab has to demote the Primary for "
                "a snapshot");
  if (const std::uint64_t needed = lab.volume_bytes_needed(); needed > lab.drbd_bytes)
    keys.refuse(fmt::format(R"(volume: this needs {}, and "size" in "drbd" is {})",
                            format_bytes(needed), format_bytes(lab.drbd_bytes)));
}

void neighbour_keys(yaml::Keys& keys, Topology& lab) {
  LabNeighbours& all = lab.neighbours;
  const yaml::Format node = node_of_topology(lab);
  keys.duration("every", all.every, std::chrono::seconds(5),
                "each job starts this often, plus a random delay of up to a quarter");
  keys.distinct_words("backup", all.backup, node,
                      "nodes where `backup.service` runs for half of that time, with `/mnt/backup` "
                      "mounted");
  keys.distinct_words("failing_job", all.failing_job, node,
                      "nodes where `renew-certificate.service` fails every second time");
  keys.distinct_words(
      "users", all.users, node,
      "nodes from which `user-uploads.service` uploads four files of 256 KiB to the "
      "service and deletes one");
  if (lab.service_name.empty()) keys.refuse("users", "users: there is no \"service\" to use");
  keys.boolean("pods", all.pods, "a CronJob starts a pod that ends after 20 s, every two minutes");
  if (all.pods && !lab.k3s) keys.refuse("pods", "pods: needs \"k3s\"");
  keys.distinct_words("logins", all.logins, node,
                      "nodes where SSH logins go through PAM and logind, and so start and stop "
                      "units and mounts");
}

}  // namespace

void other_resources_key(yaml::Keys& keys, Topology& lab) {
  const auto one = [&lab](yaml::Keys& inner, LabResource& resource) {
    if (resource.name == lab.drbd_resource ||
        contains(Argv{"all", "cloud", "control", "data"}, resource.name))
      inner.refuse(fmt::format("others: the name {} is taken", resource.name));
    inner.text("primary", resource.primary, yaml::required("one node of the pair"));
    if (!lab.in_pair(resource.primary))
      inner.refuse("primary", fmt::format("primary: expected {} or {}, which have the disks",
                                          lab.drbd_primary, lab.drbd_secondary));
    inner.bytes("size", resource.bytes, 16U << 20U, kMaxDisk, "");
  };
  keys.named("others", lab.drbd_others, "resource", one,
             "name -> a further resource on the pair, which the cluster file does not mention",
             yaml::like("^[a-z][a-z0-9]{0,15}$", "; expected up to 16 of a-z and 0-9, as db"));
}

void life_keys(yaml::Keys& keys, Topology& lab) {
  const auto site = [&lab](yaml::Keys& inner, LabSite& value) { site_keys(inner, value, lab); };
  keys.named("sites", lab.sites, "site", site, "name -> nodes behind a slow link",
             yaml::like(kHostNames, "; expected a-z, 0-9 and -, at most 32 long"));
  if (lab.libvirt)
    keys.refuse("sites",
                "sites: not with \"machines: libvirt\", whose network the lab does not run");
  keys.enter("volume", "what is on the service's volume; needs `drbd` and `service`",
             [&lab](yaml::Keys& inner) { volume_content_keys(inner, lab); });
  keys.enter("neighbours", "what else goes on in the cluster",
             [&lab](yaml::Keys& inner) { neighbour_keys(inner, lab); });
}

}  // namespace ernstfall

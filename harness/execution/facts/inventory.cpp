// inventory: from the sections of inventory.sh and the lists of Kubernetes.
#include "harness/execution/facts/inventory.h"

#include "harness/foundation/core/hash.h"
#include "harness/foundation/core/lists.h"
#include "harness/input/kubernetes/api_lists.h"
#include "harness/input/kubernetes/objects.h"

namespace ernstfall {
namespace {

using InventoryGroup = Inventory::mapped_type;

// Settings can hold passwords. The salt is never stored, so a hash does not confirm a guess.
std::string short_hash(std::string_view salt, std::string_view content) {
  constexpr std::size_t kDigits = 12;
  return sha256_hex(fmt::format("{}\n{}", salt, content)).substr(0, kDigits);
}

// A name can have several values, as a kernel has in RPM, or a workload during its rollout.
void add_entry(InventoryGroup& group, const std::string& name, const std::string& value) {
  std::string& known = group[on_one_line(name)];
  Argv values = known.empty() ? Argv() : split(known, '|');
  add_once(values, on_one_line(value));
  std::ranges::sort(values);
  known = join(values, "|");
}

InventoryGroup entries_in(const Argv& lines) {
  InventoryGroup group;
  for (const std::string& line : lines)
    if (const std::size_t tab = line.find('\t'); tab != std::string::npos)
      add_entry(group, line.substr(0, tab), line.substr(tab + 1));
  return group;
}

// Only the names, because the words of an error may differ from one look to the next.
void add_unknown(Inventory& inventory, const std::string& group, const Unknowns& unknown) {
  for (const std::string& reason : unknown.reasons)
    add_entry(inventory[group], split(reason, ':').front(), "unknown");
}

void add_node_inventory(Inventory& inventory, const NodeFacts& node) {
  Unknowns unknown;
  const auto lines = [&](const char* section) {
    return unknown.take(section, node.lines(section));
  };
  inventory["package@" + node.node] = entries_in(lines("packages"));
  inventory["program@" + node.node] = entries_in(lines("programs"));
  const std::string salt = join(lines("machine-id"), "\n");
  // Without their salt, the hashes would confirm a guess at a password.
  const bool has_salt = !is_unknown(node.text("machine-id"));
  for (const std::string& line : lines("setting-hashes"))
    if (const std::size_t path = line.find(" /"); has_salt && path != std::string::npos)
      add_entry(inventory["file@" + node.node], line.substr(path + 1),
                short_hash(salt, line.substr(0, path)));
  // Without their node, because a failover moves them.
  for (const auto& [name, image] : entries_in(lines("container-images")))
    add_entry(inventory["container"], split(name, '/').back(), image);
  add_unknown(inventory, "unread@" + node.node, unknown);
}

// Pods without a lasting owner come and go by themselves.
std::string lasting_owner(const Cluster& cluster, const Json& pod) {
  if (std::string owner = controller_of(pod); !owner.empty()) return owner;
  const bool is_static = contains(
      json_at(pod, {"metadata", "ownerReferences"}),
      [](const Json& owner) { return text_of(owner, "kind"); }, "Node");
  return is_static || serves_users(cluster, pod) ? "pod/" + object_name(pod) : "";
}

// The name comes from the spec, because the status has any of the tags that the node knows.
std::string named_image(const Json& pod, const Json& status) {
  std::string digest = split(text_of(status, "imageID"), '@').back();
  for (const Json* container : all_containers(pod))
    if (text_of(*container, "name") == text_of(status, "name"))
      return split(text_of(*container, "image"), '@').front() + "@" + digest;
  return digest;
}

void add_images(InventoryGroup& images, const Cluster& cluster, const ApiLists& api) {
  for (const Json& pod : api.items("pods")) {
    const std::string owner = lasting_owner(cluster, pod);
    if (owner.empty() || has_ended(pod) || !gone_by(pod).empty()) continue;
    for (const char* kind : {"initContainerStatuses", "containerStatuses"})
      for (const Json& container : json_at(pod, {"status", kind}))
        if (!text_of(container, "imageID").empty())
          add_entry(
              images,
              fmt::format("{}/{}/{}", object_namespace(pod), owner, text_of(container, "name")),
              named_image(pod, container));
  }
}

void add_workloads(InventoryGroup& objects, const ApiLists& api) {
  const std::string salt =
      json_text_at(api.item("namespaces", "", "kube-system"), {"metadata", "uid"});
  std::string templates;
  for (const std::string kind : {"deployment", "statefulset"})
    for (const Json& workload : api.items(kind + "s")) {
      Json spec = json_at(workload, {"spec", "template", "spec"});
      if (!spec.is_object()) continue;
      // A runbook changes these to move the pod.
      for (const char* placement : {"nodeName", "nodeSelector", "affinity"}) spec.erase(placement);
      const std::string text = dump_json(spec);
      add_entry(objects,
                fmt::format("{}/{}/{}", object_namespace(workload), kind, object_name(workload)),
                short_hash(salt, text));
      templates += text;
    }
  for (const Json& map : api.items("config-maps"))
    if (templates.find(dump_json(Json(object_name(map)))) != std::string::npos)
      add_entry(objects, fmt::format("{}/configmap/{}", object_namespace(map), object_name(map)),
                short_hash(salt, dump_json(json_at(map, {"data"}))));
}

NodeFacts groups_in(const std::string& text) {
  return {kInventoryFile, text + "\n== end"};
}

}  // namespace

bool is_inventory_section(const std::string& section) {
  return contains(Argv{"packages", "machine-id", "setting-hashes", "programs", "container-images"},
                  section);
}

Inventory inventory_of(const ClusterFacts& state, const NodeFacts* lists) {
  Inventory inventory;
  for (const NodeFacts& node : state.nodes) add_node_inventory(inventory, node);
  if (lists != nullptr) {
    const ApiLists api(*lists);
    add_images(inventory["image"], state.cluster, api);
    add_workloads(inventory["kubernetes"], api);
    Unknowns unknown;
    for (const char* list : {"pods", "deployments", "statefulsets", "config-maps", "namespaces"})
      unknown.take(list, api.text(list));
    add_unknown(inventory, "unread@kubernetes", unknown);
  }
  std::erase_if(inventory, [](const auto& group) { return group.second.empty(); });
  return inventory;
}

Argv nodes_without_packages(const Inventory& inventory, const Cluster& cluster) {
  return where(pluck(cluster.nodes, &Node::name),
               [&](const std::string& node) { return !inventory.contains("package@" + node); });
}

Argv unread_parts(const Inventory& inventory) {
  constexpr std::string_view kUnread = "unread";
  Argv parts;
  for (const auto& [group, entries] : inventory)
    for (const auto& [name, value] : entries)
      if (group.starts_with(kUnread)) parts.push_back(name + group.substr(kUnread.size()));
  return parts;
}

std::string inventory_text(const Inventory& inventory) {
  std::string text;
  for (const auto& [group, entries] : inventory) {
    text += "== " + group + "\n";
    for (const auto& [name, value] : entries) text.append(name).append("\t").append(value) += '\n';
  }
  return text;
}

Inventory parse_inventory(const std::string& text) {
  const NodeFacts groups = groups_in(text);
  Inventory inventory;
  for (const auto& section : groups.sections)
    if (const Fact<Argv> lines = groups.lines(section.first))
      inventory[section.first] = entries_in(*lines);
  return inventory;
}

std::map<std::string, std::string> inventory_digests(const std::string& text) {
  std::map<std::string, std::string> digests;
  const NodeFacts groups = groups_in(text);
  for (const auto& [group, lines] : groups.sections)
    if (lines) digests[group] = short_hash("", trim(*lines));
  return digests;
}

}  // namespace ernstfall

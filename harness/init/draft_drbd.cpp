// draft_drbd: the first resource that two of the nodes run. A node that has it in its own files runs it, whatever it is called
// there: drbdadm leaves out what is for other nodes.
#include <algorithm>
#include <set>

#include "harness/init/draft.h"

namespace ernstfall {
namespace {

struct DrbdMember {
  std::size_t node = 0;                    // of those that were asked
  const Replicated* replicated = nullptr;  // nullptr: it could not say, and others name it
};

const DrbdHost* section_of(const SurveyedNode& node, const DrbdMembers& files) {
  for (const DrbdHost& host : files.hosts)
    if (host.is(node.name, node.addresses)) return &host;
  return nullptr;
}

std::vector<DrbdMember> members_of(const DrbdMembers& files,
                                   const std::vector<SurveyedNode>& nodes) {
  std::vector<DrbdMember> members;
  for (std::size_t i = 0; i < nodes.size(); ++i) {
    const std::vector<Replicated>& own = nodes[i].replicated;
    const auto found = std::ranges::find_if(
        own, [&files](const Replicated& one) { return one.members.resource == files.resource; });
    if (found != own.end())
      members.push_back({i, &*found});
    else if (section_of(nodes[i], files) != nullptr)
      members.push_back({i, nullptr});
  }
  return members;
}

// In the files' order; those that no section is for come last.
void sort_by_files(std::vector<DrbdMember>& members, const std::vector<SurveyedNode>& nodes,
                   const DrbdMembers& files) {
  const auto place = [&](const DrbdMember& member) {
    const DrbdHost* host = section_of(nodes[member.node], files);
    return host == nullptr ? files.hosts.size()
                           : static_cast<std::size_t>(host - files.hosts.data());
  };
  std::ranges::stable_sort(
      members, [&place](const DrbdMember& a, const DrbdMember& b) { return place(a) < place(b); });
}

// Hosts in DRBD's configuration that were not passed to `init`.
std::vector<std::string> not_asked(const std::vector<SurveyedNode>& nodes,
                                   const DrbdMembers& files) {
  std::vector<std::string> missing;
  for (const DrbdHost& host : files.hosts)
    if (std::ranges::none_of(nodes, [&host](const SurveyedNode& node) {
          return host.is(node.name, node.addresses);
        }))
      missing.push_back(host.text());
  return missing;
}

// Every node with a copy of the data is a primary or a secondary.
void add_roles(const std::vector<DrbdMember>& members, const std::vector<SurveyedNode>& nodes,
               Draft& draft) {
  for (const DrbdMember& member : members) {
    if (member.replicated == nullptr) continue;
    const Replicated& replicated = *member.replicated;
    Node& node = draft.cluster.nodes[member.node];
    if (replicated.role == "Primary")
      node.roles.emplace_back("drbd-primary");
    else if (!replicated.role.empty() && !replicated.diskless)
      node.roles.emplace_back("drbd-secondary");
    const DrbdHost* own = section_of(nodes[member.node], replicated.members);
    if (own != nullptr && own->disk.starts_with("/")) draft.cluster.drbd->disk = own->disk;
    if (!nodes[member.node].volumes.empty())
      draft.cluster.drbd->mount = nodes[member.node].volumes.front().second;
  }
}

}  // namespace

void draft_drbd(const std::vector<SurveyedNode>& nodes, Draft& draft) {
  std::vector<std::string> notes;
  std::set<std::string> seen;
  std::vector<DrbdMember> chosen;
  for (const SurveyedNode& one : nodes)
    for (const Replicated& replicated : one.replicated) {
      const std::string& resource = replicated.members.resource;
      if (!seen.insert(resource).second) continue;
      if (draft.cluster.drbd) {
        notes.push_back("not " + resource + ": a cluster file has one resource");
        continue;
      }
      if (const auto missing = not_asked(nodes, replicated.members); !missing.empty())
        notes.push_back(fmt::format("{} also runs on {}: name every node to `ernstfall init`",
                                    resource, join(missing, ", ")));
      std::vector<DrbdMember> members = members_of(replicated.members, nodes);
      if (members.size() < 2) continue;
      sort_by_files(members, nodes, replicated.members);
      DrbdConfig& drbd = draft.cluster.drbd.emplace(DrbdConfig{resource, {}});
      for (const DrbdMember& member : members)
        drbd.nodes.push_back(draft.cluster.nodes[member.node].name);
      chosen = std::move(members);
    }
  for (const SurveyedNode& one : nodes)
    if (one.drbd_unread)
      notes.push_back("unknown on " + one.name + ", where `drbdsetup events2` fails");
  if (!notes.empty()) draft.notes["drbd"] = join(notes, "; ");
  if (draft.cluster.drbd) add_roles(chosen, nodes, draft);
}

}  // namespace ernstfall

// draft_drbd: the resources that the service lies on. A node that has one in its own files runs it, whatever it is
// called there: drbdadm leaves out what is for other nodes.
#include <algorithm>
#include <set>

#include "harness/analysis/init/draft.h"
#include "harness/foundation/core/lists.h"

namespace ernstfall {
namespace {

struct DrbdMember {
  std::size_t node = 0;                    // of those that were asked
  const Replicated* replicated = nullptr;  // nullptr: it could not say, and others name it
};

const DrbdHost* section_of(const SurveyedNode& node, const DrbdMembers& files) {
  for (const DrbdHost& host : files.hosts)
    if (host.is(node.node, node.lines_seen("addresses"))) return &host;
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
          return host.is(node.node, node.lines_seen("addresses"));
        }))
      missing.push_back(host.text());
  return missing;
}

// A resource that at least two of the nodes run.
struct Candidate {
  std::string name;
  std::vector<DrbdMember> members;
  std::vector<std::string> places;  // where it is mounted, bind mounts included
  std::int64_t size_kib = 0;
  std::string disk;

  // Empty if only the kubelet mounts it, below the id of a pod. None: it is not mounted.
  std::optional<std::string> mount() const {
    for (const std::string& place : places)
      if (place.find("/volumes/kubernetes.io~") == place.npos &&
          place.find("/kubernetes.io/csi/") == place.npos)
        return place;
    return places.empty() ? std::nullopt : std::optional(std::string());
  }
  bool holds(const std::string& path) const {
    return std::ranges::any_of(places, [&path](const std::string& place) {
      return is_at_or_below(path, place) || is_at_or_below(place, path) ||
             path == mount_unit(place);
    });
  }
};

// What the node cannot tell, as with ZFS, is clear only if it has a single resource.
bool lies_on(const SurveyedNode& node, const std::string& device, const Replicated& resource) {
  if (node.replicated.size() == 1) return true;
  return std::ranges::any_of(node.pairs_seen("devices-below"), [&](const auto& below) {
    return below.first == device &&
           std::ranges::any_of(resource.state.volumes,
                               [&](const auto& one) { return one.second.device == below.second; });
  });
}

Candidate candidate_of(const DrbdMembers& files, const std::vector<SurveyedNode>& nodes) {
  Candidate candidate{files.resource, members_of(files, nodes), {}, 0, {}};
  sort_by_files(candidate.members, nodes, files);
  for (const DrbdMember& member : candidate.members) {
    if (member.replicated == nullptr) continue;
    const SurveyedNode& node = nodes[member.node];
    const DrbdHost* own = section_of(node, member.replicated->members);
    if (own != nullptr && own->disk.starts_with("/")) candidate.disk = own->disk;
    std::int64_t size_kib = 0;
    for (const auto& [number, volume] : member.replicated->state.volumes)
      size_kib += volume.size_kib.value_or(0);
    candidate.size_kib = std::max(candidate.size_kib, size_kib);
    for (const auto& [device, place] : node.pairs_seen("volumes"))
      if (lies_on(node, device, *member.replicated)) add_once(candidate.places, place);
  }
  return candidate;
}

std::vector<Candidate> candidates_of(const std::vector<SurveyedNode>& nodes,
                                     std::vector<std::string>& notes) {
  std::vector<Candidate> all;
  std::set<std::string> seen;
  for (const SurveyedNode& one : nodes)
    for (const Replicated& replicated : one.replicated) {
      if (!seen.insert(replicated.members.resource).second) continue;
      if (const auto missing = not_asked(nodes, replicated.members); !missing.empty())
        notes.push_back(fmt::format("{} also runs on {}: name every node to `ernstfall init`",
                                    replicated.members.resource, join(missing, ", ")));
      if (Candidate candidate = candidate_of(replicated.members, nodes);
          candidate.members.size() > 1)
        all.push_back(std::move(candidate));
    }
  return all;
}

// The folders and mount units that the service's pods or units name.
std::vector<std::string> needed_by_service(const std::vector<SurveyedNode>& nodes,
                                           const Route* route) {
  if (route != nullptr) return route->storage.folders;
  std::vector<std::string> needed;
  for (const SurveyedNode& node : nodes)
    if (const auto listener = node.listener({443, 80, 8443, 8080, 9200}))
      std::ranges::copy(node.words_after("needs", listener->unit).value_or(Argv()),
                        std::back_inserter(needed));
  // Every unit needs the root, and with it no volume in particular.
  std::erase_if(needed, [](const std::string& path) {
    return path == "/" || path == "/var/tmp" || path == "/tmp";
  });
  return needed;
}

tl::unexpected<Error> ask_for_resource(const std::string& question,
                                       const std::vector<Candidate>& all) {
  std::string lines;
  for (const Candidate& one : all)
    lines += fmt::format("\n  --resource {}  ({})", shell_quote_word(one.name),
                         one.places.empty() ? "not mounted" : one.places.front());
  return fail(Errc::usage, "{}; add one or more of:{}", question, lines);
}

// The largest comes first, as it has the users' files.
Result<std::vector<Candidate>> of_the_service(const std::vector<Candidate>& all,
                                              const std::vector<SurveyedNode>& nodes,
                                              const DraftChoice& choice, const Route* route) {
  std::vector<Candidate> chosen;
  for (const std::string& name : choice.resources) {
    const Candidate* named = find_by(all, &Candidate::name, name);
    if (named == nullptr)
      return ask_for_resource("no two of these nodes run a resource " + name, all);
    if (!contains(chosen, &Candidate::name, name)) chosen.push_back(*named);
  }
  if (!chosen.empty()) return chosen;
  if (all.size() < 2) return all;
  const std::vector<std::string> needed = needed_by_service(nodes, route);
  std::ranges::copy_if(all, std::back_inserter(chosen), [&](const Candidate& one) {
    return (route != nullptr && contains(route->storage.csi_volumes, one.name)) ||
           std::ranges::any_of(needed, [&one](const std::string& path) { return one.holds(path); });
  });
  if (chosen.empty())
    return ask_for_resource("nothing shows which DRBD resource the service lies on", all);
  std::ranges::stable_sort(chosen, std::greater(), &Candidate::size_kib);
  return chosen;
}

// Every node with a copy of the data is a primary or a secondary.
void take_first(const Candidate& first, Draft& draft) {
  DrbdConfig& drbd = draft.cluster.drbd.emplace(DrbdConfig{first.name, {}});
  drbd.mount = first.mount().value_or(drbd.mount);
  if (!first.disk.empty()) drbd.disk = first.disk;
  for (const DrbdMember& member : first.members) {
    Node& node = draft.cluster.nodes[member.node];
    drbd.nodes.push_back(node.name);
    if (member.replicated == nullptr) continue;
    if (member.replicated->state.role == "Primary")
      node.roles.emplace_back("drbd-primary");
    else if (member.replicated->state.observed() && !member.replicated->state.diskless_on_purpose())
      node.roles.emplace_back("drbd-secondary");
  }
}

bool on_same_nodes(const Candidate& a, const Candidate& b) {
  return std::ranges::is_permutation(a.members, b.members, {}, &DrbdMember::node,
                                     &DrbdMember::node);
}

}  // namespace

Status draft_drbd(const std::vector<SurveyedNode>& nodes, const DraftChoice& choice,
                  const Route* route, Draft& draft) {
  std::vector<std::string> notes;
  const std::vector<Candidate> all = candidates_of(nodes, notes);
  ERNSTFALL_TRY(const std::vector<Candidate> chosen, of_the_service(all, nodes, choice, route));
  for (const Candidate& one : chosen) {
    if (on_same_nodes(one, chosen.front()))
      std::ranges::copy(one.places, std::back_inserter(draft.volume_places));
    if (!draft.cluster.drbd)
      take_first(one, draft);
    else if (!on_same_nodes(one, chosen.front()) || !one.mount())
      notes.push_back("not " + one.name +
                      ", which is not mounted or runs on other nodes: runs only guard it");
    else
      draft.cluster.drbd->also.push_back({one.name, *one.mount(), one.disk});
  }
  for (const Candidate& one : all)
    if (!contains(chosen, &Candidate::name, one.name))
      notes.push_back("not " + one.name +
                      ", which the service does not seem to use: runs only guard it");
  for (const SurveyedNode& one : nodes)
    if (is_unknown(one.running_resources()))
      notes.push_back("unknown on " + one.node + ", where `drbdsetup events2` fails");
  if (!notes.empty()) draft.notes["drbd"] = join(notes, "; ");
  return {};
}

}  // namespace ernstfall

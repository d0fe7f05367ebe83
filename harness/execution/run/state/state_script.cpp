// state_script: parses the sections that state.sh prints.
#include <algorithm>
#include <set>

#include "harness/execution/facts/inventory.h"
#include "harness/execution/run/state/cluster_state.h"
#include "harness/execution/run/state/footprint.h"
#include "harness/foundation/core/text.h"

namespace ernstfall {
namespace {

using Sections = decltype(NodeFacts::sections);

void add(Sections& sections, const std::string& name, std::string_view line) {
  if (Result<std::string>& text = sections[name]) text->append(line).append("\n");
}

bool is_own_table(const std::vector<std::string>& words) {
  return words.size() > 2 && words[0] == "table" && words[2].starts_with("ernstfall_");
}

// Units of sessions and devices come and go by themselves.
bool is_lasting(const std::string& unit) {
  return unit == kFlushUnit ||
         !starts_with_any(unit, {"ernstfall-", "user@", "session-", "systemd-", "run-", "modprobe@",
                                 "dev-", "sys-", "dm-event."});
}

void add_unit(Sections& sections, const std::vector<std::string>& words) {
  if (words.size() < 4) return;
  const std::string& unit = words[0];
  if (words[2] == "failed") add(sections, "failed-units", unit);
  if (unit.starts_with("ernstfall-") && unit != kFlushUnit) add(sections, "marks", unit);
  const bool is_compared = unit.ends_with(".service") || unit.ends_with(".mount");
  if (!is_compared || !is_lasting(unit)) return;
  if (words[2] == "active") add(sections, "units", unit + " " + words[3]);
  if (words[2] == "activating") add(sections, "units", unit + " " + std::string(kStartingUnit));
}

// "k3s k3s version v1.30.1 (abc)", "kubelet Kubernetes v1.31.4", "k0s v1.31.1+k0s.0": what runs Kubernetes here.
void add_kubernetes(Sections& sections, const std::vector<std::string>& words) {
  const auto version = std::find_if(words.begin(), words.end(), [](const std::string& word) {
    return word.size() > 1 && word[0] == 'v' && word[1] >= '0' && word[1] <= '9';
  });
  if (version == words.end()) return;
  if (words[0] == "k3s") add(sections, "k3s", *version);
  if (words[0] == "rke2" || words[0] == "k0s" || words[0] == "kubelet")
    add(sections, "kubernetes-version", *version);
}

// "2: eth0: <UP> mtu 1500 qlen 1000": the index and queue length are not settings.
std::string link(std::string_view line) {
  const std::size_t name = line.find(": ");
  if (name != std::string_view::npos) line.remove_prefix(name + 2);
  return std::string(line.substr(0, line.find(" qlen ")));
}

// What tc shows of a filter whose cookie is "ernstfall" and a token, in hex digits.
void add_own_filter(Sections& sections, const std::string& line) {
  constexpr std::string_view kCookie = "cookie 65726e737466616c6c";
  const std::size_t at = line.find(kCookie);
  if (at == std::string::npos) return;
  const std::vector<std::string> words = split(line, ' ');
  add(sections, "marks",
      fmt::format("a filter of tc on {} {}: {}", words[0], words.size() > 1 ? words[1] : "",
                  line.substr(at + kCookie.size())));
}

std::string once_each(const std::string& text) {
  std::set<std::string> lines;
  for (const std::string& line : split(text, '\n'))
    if (!line.empty()) lines.insert(line);
  std::string all;
  for (const std::string& line : lines) all += line + "\n";
  return all;
}

// Its lines go to other sections.
bool is_raw(const std::string& section) {
  return section == "unit-list" || section == "nft-tables" || section == "drbdadm" ||
         section == "k3s-version";
}

// The sections that would have got lines of this one.
Argv fed_by(const std::string& section) {
  if (section == "unit-list") return {"units", "failed-units", "marks"};
  if (section == "marks") return {"marks", "canaries"};
  if (section == "nft-tables") return {"marks"};
  if (section == "nft" || section == "filters") return {section, "marks"};
  if (section == "drbdadm") return {"drbd-utils"};
  if (section == "k3s-version") return {"k3s", "kubernetes-version"};
  return {section};
}

void add_line(Sections& sections, const std::string& section, const std::string& line) {
  const std::vector<std::string> words = split(line, ' ');
  if (section == "unit-list") {
    add_unit(sections, words);
  } else if (section == "marks" && line.find("/.ernstfall-canary-") != std::string::npos) {
    // Belongs to the current run, so it is not residue of a fault.
    add(sections, "canaries", line);
  } else if (section == "nft-tables" || section == "nft") {
    if (is_own_table(words)) add(sections, "marks", words[0] + " " + words[1] + " " + words[2]);
    if (section == "nft") add(sections, section, line);
  } else if (section == "drbdadm") {
    constexpr std::string_view kVersion = "DRBDADM_VERSION=";
    if (line.starts_with(kVersion)) add(sections, "drbd-utils", line.substr(kVersion.size()));
  } else if (section == "k3s-version") {
    add_kubernetes(sections, words);
  } else if (section == "links") {
    add(sections, section, link(line));
  } else if (section != "dm" || !line.starts_with("No devices")) {
    if (section == "filters") add_own_filter(sections, line);
    add(sections, section, line);
  }
}

// Without counters and replication states: an online verify changes nothing that matters here.
std::string other_resource_line(const std::string& name, const DrbdNodeState& state) {
  const bool connected = std::ranges::all_of(
      state.connections, [](const auto& peer) { return peer.second.connection == "Connected"; });
  const bool has_data = state.up_to_date() || state.diskless_on_purpose();
  return fmt::format("{} {} {}\n", name, state.role,
                     !has_data   ? "not-UpToDate"
                     : connected ? kHealthyResource
                                 : "disconnected");
}

void add_replicas(ClusterFacts& state, NodeFacts& node, const std::string& resource) {
  node.sections["other-drbd"];
  if (!node.has("events2")) return;
  auto resources = node.text("events2").and_then(parse_events2_resources);
  if (!resources) {
    node.sections["events2"] = fail(Errc::protocol, "{}", resources.error().what);
    if (!resource.empty()) add(node.sections, "drbd", "not readable: " + resources.error().what);
    return;
  }
  if (!resource.empty()) add(node.sections, "drbd", (*resources)[resource].summary());
  for (const auto& [name, seen] : *resources) {
    DrbdFacts& one = (name == resource ? state.drbd : state.other_drbd).emplace_back();
    one.node = node.node;
    one.resource = name;
    one.state = seen;
    if (name != resource) node.sections["other-drbd"]->append(other_resource_line(name, seen));
  }
}

}  // namespace

void add_node_state(ClusterFacts& state, const std::string& name, const std::string& resource,
                    const Result<std::string>& printed) {
  NodeFacts& node = state.nodes.emplace_back(
      name, printed.map([](const std::string& out) { return out + "\n== end"; }));
  if (!printed) return;
  for (const auto& [section, text] : std::exchange(node.sections, {})) {
    if (!text) {
      for (const std::string& fed : fed_by(section)) node.sections[fed] = text;
      continue;
    }
    // An empty section is compared; one that was not requested is not.
    if (!is_raw(section)) node.sections[section];
    for (const std::string& line : split(*text, '\n'))
      if (!line.empty()) add_line(node.sections, section, line);
  }
  for (const char* section : {"marks", "canaries"})
    if (const Fact<std::string> text = node.text(section))
      node.sections[section] = once_each(*text);
  add_replicas(state, node, resource);
}

void demand_whole_fingerprint(NodeFacts& node) {
  if (const Fact<std::string> options = node.text("all-drbd-options"))
    if (const Result<DrbdOptions> parsed = parse_drbd_options(*options); !parsed)
      node.sections["all-drbd-options"] = fail(Errc::protocol, "{}", parsed.error().what);
  for (const auto& [section, text] : node.sections) {
    // The guard last-good-copy judges the first, and the inventory says what it lacks.
    const bool may_be_unknown = section == "events2" || section == "os" ||
                                section == "virtualization" || is_inventory_section(section);
    if (node.whole && !text && !may_be_unknown)
      node.whole = fail(Errc::io, "its state cannot be read: {}: {}", section, text.error().what);
  }
}

Argv fingerprint_lines(const NodeFacts& node, const std::string& section) {
  return Unknowns().take(section, node.lines(section));
}

DrbdOptions all_drbd_options(const NodeFacts& node) {
  return parse_drbd_options(join(fingerprint_lines(node, "all-drbd-options"), "\n"))
      .value_or(DrbdOptions());
}

}  // namespace ernstfall

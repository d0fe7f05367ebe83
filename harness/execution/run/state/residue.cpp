// residue: normalizes a node's state sections so that only Ernstfall's changes show.
#include "harness/execution/run/state/residue.h"

#include <algorithm>
#include <iterator>
#include <nlohmann/json.hpp>
#include <optional>
#include <set>
#include <span>

#include "harness/execution/run/state/cluster_state.h"
#include "harness/execution/run/state/footprint.h"
#include "harness/foundation/core/json.h"
#include "harness/foundation/core/lists.h"
#include "harness/foundation/core/text.h"
#include "harness/foundation/history/kinds.h"

namespace ernstfall {
namespace {

using Lines = std::vector<std::string>;

// Chains and tables that Kubernetes (kube-proxy, CNI plugins), Docker, Podman, libvirt and fail2ban
// keep.
bool is_managed_chain(std::string_view name) {
  return starts_with_any(name, {"f2b-", "KUBE-", "CNI-", "DOCKER", "LIBVIRT_", "cali-", "CILIUM_",
                                "FLANNEL-", "NETAVARK", "WEAVE-"});
}
bool is_managed_table(std::string_view name) {
  return starts_with_any(
      name, {"f2b-", "kube-", "cni", "docker-", "libvirt_", "flannel-", "netavark", "calico"});
}

// Interfaces of pods, containers and guests, and the bridges and tunnels that connect them.
bool is_managed_link(std::string_view name) {
  constexpr std::size_t kDockerNetwork = 15;  // "br-" and twelve hex digits
  return starts_with_any(
             name, {"veth", "cni", "flannel", "cali", "vxlan.calico", "cilium_", "lxc", "kube-ipvs",
                    "kube-bridge", "nodelocaldns", "weave", "docker", "podman", "virbr", "vnet"}) ||
         (name.size() == kDockerNetwork && name.starts_with("br-") &&
          name.find_first_not_of("0123456789abcdef", 3) == std::string_view::npos);
}

// What a kubelet mounts for pods, in whatever folder it keeps them.
bool is_of_a_pod(std::string_view path, std::string_view pods, std::string_view volume,
                 std::string_view plugins) {
  const std::size_t at = path.find(pods);
  return path.find(plugins) != std::string_view::npos ||
         (at != std::string_view::npos && path.find(volume, at) != std::string_view::npos);
}

bool is_managed_path(std::string_view path) {
  return starts_with_any(path, {"/var/lib/kubelet/pods/", "/var/lib/kubelet/plugins/",
                                "/var/lib/docker/", "/var/lib/containers/", "/run/"}) ||
         is_of_a_pod(path, "/pods/", "/volume", "/plugins/kubernetes.io/");
}

bool is_managed_unit(std::string_view name) {
  return starts_with_any(name, {"var-lib-kubelet-pods-", "var-lib-kubelet-plugins-",
                                "var-lib-docker-", "var-lib-containers-"}) ||
         is_of_a_pod(name, "-pods-", "-volume", "-plugins-kubernetes.io-");
}
// Runs only during a login, on demand, or from a timer. drbd-reactor starts drbd@ with its first
// attempt to promote; the resource itself is compared anyway.
bool comes_and_goes(std::string_view name) {
  return starts_with_any(name, {"user@",
                                "user-runtime-dir@",
                                "ssh@",
                                "sshd@",
                                "dbus.",
                                "dbus-broker.",
                                "polkit.",
                                "packagekit.",
                                "udisks2.",
                                "fwupd",
                                "apt-daily",
                                "anacron.",
                                "logrotate.",
                                "man-db.",
                                "fstrim.",
                                "e2scrub",
                                "systemd-hostnamed.",
                                "systemd-timedated.",
                                "drbd@",
                                "ernstfall-flush."});
}

// The word after `key`; empty: there is none.
std::string word_after(std::string_view line, std::string_view key) {
  const std::size_t at = line.find(key);
  if (at == std::string_view::npos) return {};
  const std::string_view rest = line.substr(at + key.size());
  return std::string(rest.substr(0, rest.find_first_of(" \t;")));
}

// `line` without `key` and what follows it until the next character of `ends`.
std::string without(std::string line, std::string_view key, std::string_view ends) {
  const std::size_t at = line.find(key);
  if (at != std::string::npos) line.erase(at, line.find_first_of(ends, at + key.size()) - at);
  return line;
}

std::string first_word(std::string_view line) {
  return std::string(line.substr(0, line.find(' ')));
}

// `table inet filter {`, one tab deeper `chain input {`, two tabs deeper what is in it.
Lines nft_lines(std::string_view text) {
  Lines lines;
  std::string table;
  std::string block;  // "chain input", "set blocked"
  bool skip_table = false;
  bool skip_block = false;
  for (const std::string& raw : split(text, '\n')) {
    const std::string line(trim(raw));
    if (line.empty() || line == "}") continue;
    const bool opens = line.back() == '{';
    const std::string title = opens ? std::string(trim(line.substr(0, line.size() - 1))) : line;
    if (raw.front() != '\t') {
      table = title;
      skip_table = is_managed_table(title.substr(title.rfind(' ') + 1));
    } else if (raw.rfind("\t\t", 0) != 0) {
      block = title;
      // Entries in other software's sets and maps come and go, e.g. temporary address bans.
      skip_block = block.starts_with("chain ") ? is_managed_chain(block.substr(6))
                                               : table.find("ernstfall_") == std::string::npos;
    } else {
      const bool calls_managed = is_managed_chain(word_after(line, "jump ")) ||
                                 is_managed_chain(word_after(line, "goto "));
      // K3s' network policy controller adds this rule when it starts, which can be minutes after K3s.
      const bool passed_policy = line.starts_with("meta mark & 0x00020000 == 0x00020000 ") &&
                                 line.find(" accept") != std::string::npos;
      // An empty chain that accepts everything has no effect.
      const bool hook = line.starts_with("type ") && line.find("policy accept") != line.npos;
      if (!skip_table && !skip_block && !calls_managed && !passed_policy && !hook)
        lines.push_back(table + ", " + block + ": " + line);
    }
  }
  return lines;
}

// nullopt: not ours to compare.
std::optional<std::string> comparable_line(std::string_view section, const std::string& line) {
  if (section == "links") {
    if (is_managed_link(line.substr(0, line.find_first_of("@:")))) return std::nullopt;
    // The other end of a pair is elsewhere, and has another number after each start.
    return without(without(without(line, "@if", ":"), " link-netnsid ", " "), " link-netns ", " ");
  }
  if (section == "qdisc") {
    if (is_managed_link(word_after(line, " dev "))) return std::nullopt;
    return without(line, " refcnt ", " ");
  }
  if (section == "filters" && is_managed_link(first_word(line))) return std::nullopt;
  if (section == "mounts" && is_managed_path(word_after(line, " "))) return std::nullopt;
  if ((section == "units" || section == "failed-units") && is_managed_unit(first_word(line)))
    return std::nullopt;
  if (section == "units" && comes_and_goes(line)) return std::nullopt;
  return line;
}

// The multiset difference `lines` - `others`; both sorted.
std::string lines_only_in(const Lines& lines, const Lines& others) {
  constexpr std::size_t kMostLines = 3;
  Lines only;
  std::set_difference(lines.begin(), lines.end(), others.begin(), others.end(),
                      std::back_inserter(only));
  if (only.empty()) return "nothing";
  const std::size_t more = only.size() > kMostLines ? only.size() - kMostLines : 0;
  only.resize(only.size() - more);
  for (std::string& line : only) line = elide(line, 160);
  return join(only, "; ") + (more > 0 ? fmt::format("; and {} more lines", more) : "");
}

bool is_starting(const std::string& line) {
  return line.ends_with(" " + std::string(kStartingUnit));
}

// A unit still starting when the run began has no known final state, and a new one that is starting
// now was triggered by a timer.
void leave_out_starting(Lines& was, Lines& is) {
  std::set<std::string> began;
  std::set<std::string> known;
  for (const std::string& line : was) (is_starting(line) ? began : known).insert(first_word(line));
  const auto counts_not = [&began](const std::string& line) {
    return began.contains(first_word(line));
  };
  std::erase_if(was, counts_not);
  std::erase_if(is, [&](const std::string& line) {
    return counts_not(line) || (is_starting(line) && !known.contains(first_word(line)));
  });
}

// Sections that list only problems: a removed line is not residue.
bool says_only_trouble(std::string_view section) {
  return section == kinds::kRefusedWrites || section == "ext4-errors" ||
         section == "failed-units" || section == "kubernetes" || section == "pressure";
}

// What stays the same when a unit, mount, device or resource changes.
std::string item_name(const std::string& section, const std::string& line) {
  if (section == "mounts") return word_after(line, " ");
  const bool named = section == "units" || section == "dm" || section == "other-drbd";
  return named ? first_word(line) : line;
}

// Sorts the changes of one node into ours and other people's.
class NodeComparison {
 public:
  NodeComparison(std::string name, const nlohmann::json& before, const nlohmann::json& now,
                 const Footprint* footprint)
      : name_(std::move(name)), footprint_(footprint) {
    const std::string boot = json_text_at(before, {"boot"});
    restarted_ = !boot.empty() && boot != json_text_at(now, {"boot"});
    jobs_ = split(json_text_at(before, {"jobs"}) + json_text_at(now, {"jobs"}), '\n');
    for (const std::string& line : split(json_text_at(before, {"units"}), '\n'))
      running_.insert(first_word(line));
  }

  void compare(const std::string& section, const Lines& was, const Lines& is,
               std::vector<StateDifference>& differences) const {
    std::map<std::string, Sides> items;
    for (const std::string& line : was) items[item_name(section, line)].was.push_back(line);
    for (const std::string& line : is) items[item_name(section, line)].is.push_back(line);
    std::map<bool, Sides> by_owner;
    for (const auto& [item, lines] : items) {
      if (lines.was == lines.is || (says_only_trouble(section) && lines.is.empty())) continue;
      Sides& all = by_owner[is_ours(section, item, lines)];
      std::ranges::copy(lines.was, std::back_inserter(all.was));
      std::ranges::copy(lines.is, std::back_inserter(all.is));
    }
    for (auto& [ours, lines] : by_owner) {
      std::ranges::sort(lines.was);
      std::ranges::sort(lines.is);
      differences.push_back({name_, section, lines_only_in(lines.was, lines.is),
                             lines_only_in(lines.is, lines.was), ours});
    }
  }

 private:
  struct Sides {
    Lines was;
    Lines is;
  };

  bool is_ours(const std::string& section, const std::string& item, const Sides& lines) const {
    const std::string unit = section == "mounts" ? mount_unit(item) : item;
    // Nothing brings a transient unit back after a restart.
    const bool lost = restarted_ && lines.is.empty();
    const bool is_job =
        contains(jobs_, "timer " + unit) || (!lost && contains(jobs_, "transient " + unit));
    return footprint_ == nullptr ||
           footprint_->may_have_caused({name_, section, item, join(lines.was, "\n"),
                                        join(lines.is, "\n"), restarted_, is_job,
                                        running_.contains(item)});
  }

  std::string name_;
  const Footprint* footprint_;
  bool restarted_ = false;
  Lines jobs_;
  std::set<std::string> running_;
};

}  // namespace

std::string StateDifference::text() const {
  if (section.empty()) return node + ": " + is;
  return fmt::format("{}: {}: was {}, is {}", node, section, was, is);
}

bool StateDifference::may_pass() const {
  const auto has = [this](std::string_view text) { return is.find(text) != std::string::npos; };
  if (section == kinds::kRefusedWrites) return has("was not finished");  // slow, perhaps
  // Options that ext4 adds to a failed volume until it is remounted.
  if (section == "mounts") return !has(",shutdown") && !has(",emergency_ro");
  return section != "ext4-errors";
}

std::vector<std::string> comparable_lines(std::string_view section, std::string_view text) {
  Lines lines;
  if (section == "nft") {
    lines = nft_lines(text);
  } else {
    for (const std::string& line : split(text, '\n'))
      if (!line.empty())
        if (auto counts = comparable_line(section, line)) lines.push_back(std::move(*counts));
  }
  std::sort(lines.begin(), lines.end());
  return lines;
}

std::vector<StateDifference> state_differences(const nlohmann::json& before,
                                               const ClusterFacts& now,
                                               const Footprint* footprint) {
  std::vector<StateDifference> differences;
  const nlohmann::json today = state_to_json(now);
  for (const auto& [name, sections] : before.items()) {
    if (!today.contains(name)) {
      differences.push_back({name, "", "", why_unseen(now, name)});
      continue;
    }
    // What cannot be read is not shown to be as before.
    for (const auto& [section, text] : now.find(name)->sections)
      if (!text && (sections.contains(section) || section == kinds::kRefusedWrites))
        differences.push_back({name, "", "", section + " cannot be read: " + text.error().what});
    const NodeComparison comparison(name, sections, today[name], footprint);
    for (const auto& [section, text] : today[name].items()) {
      if (section == "boot" || section == "jobs") continue;
      const auto stored = sections.find(section);
      // A journal of an older version may not know a section that we do. But no run begins on a
      // volume that refuses writes.
      if (stored == sections.end() && section != kinds::kRefusedWrites) continue;
      Lines was = comparable_lines(
          section, stored == sections.end() ? std::string() : stored->get<std::string>());
      Lines is = comparable_lines(section, text.get<std::string>());
      if (section == "units") leave_out_starting(was, is);
      comparison.compare(section, was, is, differences);
    }
  }
  return differences;
}

}  // namespace ernstfall

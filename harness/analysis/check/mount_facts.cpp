// mount_facts: what is mounted, what lies on DRBD, and how full it is.
#include "harness/analysis/check/mount_facts.h"

#include <algorithm>
#include <array>
#include <cstdlib>

#include "harness/foundation/core/lists.h"
#include "harness/foundation/core/text.h"

namespace ernstfall {
namespace {

// The kernel writes a space in a path as "\040".
std::string without_escapes(const std::string& text) {
  std::string plain;
  for (std::size_t at = 0; at < text.size(); ++at) {
    const std::string digits = text.substr(at + 1, 3);
    const bool escaped = text[at] == '\\' && digits.size() == 3 &&
                         digits.find_first_not_of("01234567") == std::string::npos;
    plain += escaped ? static_cast<char>(std::strtol(digits.c_str(), nullptr, 8)) : text[at];
    if (escaped) at += 3;
  }
  return plain;
}

// Whether it is trouble of the node's when it is full. Those of containers and sessions are not.
bool is_of_the_node(const MountFacts& mount) {
  if (mount.device.starts_with("/dev/") || mount.place == "/") return true;
  if (mount.type == "tmpfs")
    return mount.place == "/run" || mount.place == "/run/lock" || mount.place == "/tmp" ||
           (mount.place.starts_with("/var/") && !mount.place.starts_with("/var/lib/"));
  static constexpr std::array<std::string_view, 4> kDisks{"zfs", "btrfs", "bcachefs", "ubifs"};
  return contains(kDisks, mount.type) &&
         !starts_with_any(mount.place, {"/var/lib/docker/", "/var/lib/containers/", "/run/"});
}

}  // namespace

std::optional<MountFacts> parse_mount(const std::string& line) {
  const std::vector<std::string> words = words_of(line);
  if (words.size() < 3 || words[0].starts_with("#")) return std::nullopt;
  return MountFacts{words[0], without_escapes(words[1]), words[2],
                    split(words.size() > 3 ? words[3] : "defaults", ',')};
}

Result<std::vector<SpaceFacts>> parse_space(const Result<std::vector<std::string>>& lines,
                                            const Result<std::vector<MountFacts>>& mounts) {
  if (!lines) return tl::unexpected(lines.error());
  if (!mounts) return tl::unexpected(mounts.error());
  std::vector<SpaceFacts> all;
  for (const std::string& line : *lines) {
    const std::vector<std::string> words = words_of(line);
    // "-" is what a file system without a fixed number of inodes says.
    if (words.size() < 6 || !words[4].ends_with("%") || words[5].front() != '/') continue;
    const std::string place = line.substr(line.find(words[5], line.find(words[4])));
    // The last one lies above the others.
    const auto mount = std::find_if(mounts->rbegin(), mounts->rend(),
                                    [&](const MountFacts& one) { return one.place == place; });
    const bool counts =
        mount == mounts->rend() ? words[0].starts_with("/dev/") : is_of_the_node(*mount);
    if (!counts || (mount != mounts->rend() && mount->has("ro"))) continue;
    all.push_back({place, std::strtoull(words[3].c_str(), nullptr, 10),
                   static_cast<int>(std::strtol(words[4].c_str(), nullptr, 10))});
  }
  return all;
}

std::map<std::string, bool> parse_on_drbd(const std::vector<std::string>& lines) {
  std::map<std::string, bool> on_drbd;
  for (const std::string& line : lines)
    if (const std::vector<std::string> words = words_of(line); words.size() == 2)
      on_drbd[words[1]] = words[0] == "yes";
  return on_drbd;
}

bool MountFacts::has(std::string_view option) const {
  return contains(options, option);
}

std::optional<bool> HostFacts::lies_on_drbd(const MountFacts& mount) const {
  const std::string source =
      mount.type == "zfs" ? mount.device.substr(0, mount.device.find('/')) : mount.device;
  if (!starts_with_any(source, {"/dev/", "UUID=", "LABEL=", "PARTUUID=", "PARTLABEL="}) &&
      mount.type != "zfs")
    return false;
  if (!on_drbd) return std::nullopt;
  const auto known = on_drbd->find(source);
  return known == on_drbd->end() ? std::nullopt : std::optional(known->second);
}

std::set<std::string> LintFacts::replicated_places() const {
  std::set<std::string> places;
  for (const HostFacts& host : hosts)
    if (host.mounts)
      for (const MountFacts& mount : *host.mounts)
        if (host.lies_on_drbd(mount) == true) places.insert(mount.place);
  return places;
}

}  // namespace ernstfall

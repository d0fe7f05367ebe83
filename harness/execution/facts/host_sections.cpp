// host_sections: mounts, free space, thin pools, dates and units.
#include "harness/execution/facts/host_sections.h"

#include <array>
#include <cmath>
#include <cstdlib>

#include "harness/foundation/core/lists.h"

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
bool is_of_the_node(const Mount& mount) {
  if (mount.device.starts_with("/dev/") || mount.place == "/") return true;
  if (mount.type == "tmpfs")
    return mount.place == "/run" || mount.place == "/run/lock" || mount.place == "/tmp" ||
           (mount.place.starts_with("/var/") && !mount.place.starts_with("/var/lib/"));
  static constexpr std::array<std::string_view, 4> kDisks{"zfs", "btrfs", "bcachefs", "ubifs"};
  return contains(kDisks, mount.type) &&
         !starts_with_any(mount.place, {"/var/lib/docker/", "/var/lib/containers/", "/run/"});
}

// "230/1024": how much of what there is, in percent.
double share_used(const std::string& text) {
  const double all = std::strtod(text.c_str() + std::min(text.find('/') + 1, text.size()), nullptr);
  return all > 0 ? 100 * std::strtod(text.c_str(), nullptr) / all : 100;
}

// "Mar 12 15:13:47 2035 GMT", as openssl has it; "2035-03-12 15:13:47.000000000 +0100", as ls.
std::optional<double> parse_date(const std::vector<std::string>& words) {
  if (words.size() == 5) {
    constexpr std::string_view kMonths = "JanFebMarAprMayJunJulAugSepOctNovDec";
    const std::size_t month = kMonths.find(words[0]);
    if (words[0].size() != 3 || month == std::string_view::npos || month % 3 != 0 ||
        words[4] != "GMT")
      return std::nullopt;
    return parse_utc(fmt::format("{}-{:02}-{}T{}Z", words[3], month / 3 + 1, words[1], words[2]));
  }
  if (words.size() != 3 || words[2].size() != 5) return std::nullopt;
  const auto local = parse_utc(words[0] + "T" + words[1] + "Z");
  if (!local) return std::nullopt;
  const long zone = std::strtol(words[2].c_str(), nullptr, 10);  // +0530
  const auto zone_s = zone / 100 * 3600 + zone % 100 * 60;
  return *local - static_cast<double>(zone_s);
}

int whole_days(double seconds) {
  return static_cast<int>(std::floor(seconds / 86'400));
}

}  // namespace

bool Mount::has(std::string_view option) const {
  return contains(options, option);
}

std::optional<Mount> parse_mount(const std::string& line) {
  const Argv words = words_of(line);
  if (words.size() < 3 || words[0].starts_with("#")) return std::nullopt;
  return Mount{words[0], without_escapes(words[1]), words[2],
               split(words.size() > 3 ? words[3] : "defaults", ',')};
}

Fact<std::vector<Mount>> mounts_of(const NodeFacts& host) {
  ERNSTFALL_TRY(const Argv lines, host.lines("mounts"));
  std::vector<Mount> mounts;
  for (const std::string& line : lines)
    if (auto mount = parse_mount(line)) mounts.push_back(std::move(*mount));
  return mounts;
}

std::optional<bool> lies_on_drbd(const NodeFacts& host, const Mount& mount) {
  const bool is_zfs = mount.type == "zfs";
  const std::string source = is_zfs ? mount.device.substr(0, mount.device.find('/')) : mount.device;
  if (!is_zfs && !starts_with_any(source, {"/dev/", "UUID=", "LABEL=", "PARTUUID=", "PARTLABEL="}))
    return false;
  if (const Fact<Pairs> answers = pairs_of(host, "on-drbd"))
    for (const auto& [answer, device] : *answers)
      if (device == source) return answer == "yes";
  return std::nullopt;
}

Fact<std::set<std::string>> replicated_places(const NodeFacts& host) {
  ERNSTFALL_TRY(const std::vector<Mount> mounts, mounts_of(host));
  ERNSTFALL_CHECK(host.text("on-drbd"));
  std::set<std::string> places;
  for (const Mount& mount : mounts)
    if (lies_on_drbd(host, mount) == true) places.insert(mount.place);
  return places;
}

// "Filesystem blocks used free 97% place"
Fact<std::vector<FreeSpace>> free_space_of(const NodeFacts& host, const std::string& section) {
  ERNSTFALL_TRY(const Argv lines, host.lines(section));
  ERNSTFALL_TRY(std::vector<Mount> topmost_first, mounts_of(host));
  std::ranges::reverse(topmost_first);
  std::vector<FreeSpace> all;
  for (const std::string& line : lines) {
    const Argv words = words_of(line);
    // "-" is what a file system without a fixed number of inodes says.
    if (words.size() < 6 || !words[4].ends_with("%") || words[5].front() != '/') continue;
    const std::string place = line.substr(line.find(words[5], line.find(words[4])));
    const Mount* const mount = find_by(topmost_first, &Mount::place, place);
    if (mount != nullptr ? is_of_the_node(*mount) && !mount->has("ro")
                         : words[0].starts_with("/dev/"))
      all.push_back({place, std::strtoull(words[3].c_str(), nullptr, 10),
                     std::strtoull(words[4].c_str(), nullptr, 10)});
  }
  return all;
}

// "vg0-pool-tpool: 0 98304 thin-pool 1 115/1024 720/768 - rw ...": metadata, then data. A pool that
// has failed says so instead.
Fact<std::vector<ThinPool>> thin_pools_of(const NodeFacts& host) {
  ERNSTFALL_TRY(const Argv lines, host.lines("thin-pools"));
  std::vector<ThinPool> pools;
  for (const std::string& line : lines) {
    const auto words = words_of(line);
    if (line == "No devices found") continue;
    if (words.size() < 5) return fail(Errc::protocol, "dmsetup says {}", elide(line, 80));
    std::string name = words[0].substr(0, words[0].find(':'));
    if (name.ends_with("-tpool")) name.resize(name.size() - 6);
    pools.push_back(
        {name, words.size() < 7 ? 100 : std::max(share_used(words[5]), share_used(words[6]))});
  }
  return pools;
}

// "1766741820.123456789"; a `date` that does not know %N prints the seconds all the same.
Fact<double> clock_s_of(const NodeFacts& host) {
  constexpr double kYear10000 = 253'402'300'800;
  ERNSTFALL_TRY(const std::string text, host.word("clock"));
  char* end = nullptr;
  const double seconds = std::strtod(text.c_str(), &end);
  if (end != text.c_str() && seconds >= 0 && seconds < kYear10000) return seconds;
  return fail(Errc::protocol, "no time of day: {}", elide(text, 80));
}

// "client-kubelet.crt Mar 12 15:13:47 2035 GMT"
Fact<Expiries> expiries_of(const NodeFacts& host, const std::string& section) {
  ERNSTFALL_TRY(const Argv lines, host.lines(section));
  ERNSTFALL_TRY(const double now_s, clock_s_of(host));
  Expiries expiries;
  for (const std::string& line : lines) {
    const Argv words = words_of(line);
    const auto end_s = parse_date(Argv(words.begin() + 1, words.end()));
    expiries.emplace_back(words.front(),
                          end_s ? std::optional(whole_days(*end_s - now_s)) : std::nullopt);
  }
  return expiries;
}

Fact<std::string> backup_age_of(const NodeFacts& host, const std::string& section) {
  ERNSTFALL_TRY(const std::string made, host.word(section));
  ERNSTFALL_TRY(const double now_s, clock_s_of(host));
  if (made == "no etcd") return fail(Errc::unsupported, "there is no etcd here");
  if (made == "never") return made;
  const auto made_s = parse_date(words_of(made));
  if (!made_s) return fail(Errc::protocol, "no date of a snapshot: {}", elide(made, 80));
  return std::to_string(std::max(0, whole_days(now_s - *made_s)));
}

// "lock 57 20261219T020000Z-kill-prod on desk (pid 7)"
std::optional<RunLock> run_lock_in(const ClusterFacts& facts) {
  std::optional<RunLock> longest;
  for (const NodeFacts& host : facts.nodes) {
    const auto lines = host.lines("ours");
    if (!lines) continue;
    for (const Argv& words : pluck(*lines, words_of)) {
      if (words.size() < 3 || words[0] != "lock") continue;
      const std::chrono::seconds left(parse_number<int>(words[1]).value_or(0));
      if (!longest || left > longest->left)
        longest = {join(Argv(words.begin() + 2, words.end()), " "), left};
    }
  }
  return longest;
}

Fact<Argv> unit_names(const NodeFacts& host, const std::string& section) {
  ERNSTFALL_TRY(const Argv lines, host.lines(section));
  return pluck(lines, [](const std::string& line) { return line.substr(0, line.find(' ')); });
}

Fact<Pairs> pairs_of(const NodeFacts& host, const std::string& section) {
  ERNSTFALL_TRY(const Argv lines, host.lines(section));
  Pairs all;
  for (const std::string& line : lines)
    if (const Argv words = words_of(line); words.size() == 2) all.emplace_back(words[0], words[1]);
  return all;
}

Fact<std::string> ha_unit_state(const NodeFacts& host, std::string_view unit) {
  ERNSTFALL_TRY(const Pairs units, pairs_of(host, "ha-units"));
  for (const auto& [name, state] : units)
    if (name == unit) return state;
  return "";
}

}  // namespace ernstfall

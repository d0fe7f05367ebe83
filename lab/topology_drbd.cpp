// topology_drbd: the DRBD members, and the keys that need DRBD 9.
#include "lab/topology_drbd.h"

#include <algorithm>
#include <filesystem>

#include "harness/foundation/core/lists.h"
#include "harness/foundation/core/text.h"

namespace ernstfall {

void drbd_nine_keys(yaml::Keys& keys, Topology& lab, bool with_files) {
  static const std::vector<std::string> kQuorums{"off", "majority", "all"};
  static const std::vector<std::string> kPolicies{"io-error", "suspend-io"};
  const auto choice = [&](std::string_view key, std::string& value,
                          const std::vector<std::string>& names, const yaml::About& about) {
    auto index = std::find(names.begin(), names.end(), value) - names.begin();
    keys.choice(key, index, names, about);
    value = names.at(static_cast<std::size_t>(index));
  };
  bool automatic = false;
  const auto version = [&](const std::string& text) -> Status {
    automatic = text == "auto";
    lab.drbd_nine = text == "9";
    if (automatic || lab.drbd_nine || text == "8.4") return {};
    return fail(Errc::usage, "\"{}\"; expected 8.4, 9 or auto", elide(text, 80));
  };
  // YAML reads these as numbers unless they are quoted.
  keys.value("version", lab.drbd_nine ? "9" : "8.4", {{"enum", {8.4, 9, "8.4", "9", "auto"}}},
             version,
             "`8.4`, included in Debian's kernels; `9`, whose modules you supply; or `auto`: 9 if "
             "modules are given, else 8.4 without `diskless` and `quorum`");
  keys.path("modules", lab.drbd_modules, {"folder of DRBD 9 modules", "`ERNSTFALL_DRBD9`"});
  if (with_files && !std::filesystem::is_directory(lab.drbd_modules))
    keys.refuse("modules", "modules: there is no such folder; it is relative to that of this file");
  const yaml::Format member{
      yaml::text_like(kHostNames), [&](std::string_view key, const std::string& name) {
        if (lab.in_pair(name))
          return fmt::format("{}: {} is one of the pair, whose disks these are", key, name);
        return lab.find(name) != nullptr
                   ? std::string()
                   : fmt::format("{}: there is no node \"{}\"", key, elide(name, 80));
      }};
  keys.distinct_words("diskless", lab.drbd_diskless, member,
                      "tiebreaker nodes without a disk. Needs `version: 9`");
  choice("quorum", lab.drbd_quorum, kQuorums,
         "`off`, `majority` or `all`: how many members a node must see to write. Needs "
         "`version: 9`");
  choice("on_no_quorum", lab.drbd_on_no_quorum, kPolicies,
         "`io-error` or `suspend-io`: what happens to writes without quorum");
  if (!lab.drbd_nine && !automatic)
    for (const std::string_view key : {"modules", "diskless", "quorum", "on_no_quorum"})
      keys.refuse(key,
                  fmt::format("{}: of DRBD 9 alone, and this is 8.4; add \"version: 9\"", key));
  else if (lab.drbd_quorum == "off")
    keys.refuse("on_no_quorum", "on_no_quorum: \"quorum\" is off, and is never lost");
  if (!automatic) return;
  lab.drbd_nine = lab.given.drbd_nine || !lab.drbd_modules.empty();
  if (lab.drbd_nine) return;
  lab.drbd_diskless.clear();
  lab.drbd_quorum = "off";
}

std::vector<std::string> Topology::drbd_members() const {
  if (drbd_resource.empty()) return {};
  return with_more({drbd_primary, drbd_secondary}, drbd_diskless);
}

std::uint64_t Topology::data_disk_bytes() const {
  std::uint64_t bytes = drbd_bytes;
  for (const LabResource& other : drbd_others) bytes += other.bytes;
  return bytes;
}

std::uint64_t Topology::extents_to_touch() const {
  if (!volume.full_activity_log) return 0;
  unsigned extents = default_timings ? kDrbdDefaultExtents : kLabExtents;
  if (const auto set = drbd_disk.find("al-extents"); set != drbd_disk.end())
    extents = parse_number<unsigned>(set->second).value_or(extents);
  // In a fragmented file, two writes can land in the same extent.
  return std::uint64_t{extents} + extents / 16;
}

// ext4 makes one inode per 16 KiB. A quarter more leaves room for its own structures.
std::uint64_t Topology::volume_bytes_needed() const {
  const std::uint64_t per_file = std::max<std::uint64_t>(volume.file_bytes + 4096, 16U << 10U);
  return (static_cast<std::uint64_t>(volume.files) * per_file + extents_to_touch() * (4U << 20U)) /
         4 * 5;
}

bool Topology::runs_drbd(std::string_view node) const {
  return contains(drbd_members(), node);
}

}  // namespace ernstfall

// mount_facts: reads what a node says of its mounts.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "harness/analysis/check/facts.h"

namespace ernstfall {

// A line of /proc/mounts or fstab; nullopt: it mounts nothing.
std::optional<MountFacts> parse_mount(const std::string& line);
// "Filesystem blocks used free 97% place", of file systems whose end is trouble of the node's.
Result<std::vector<SpaceFacts>> parse_space(const Result<std::vector<std::string>>& lines,
                                            const Result<std::vector<MountFacts>>& mounts);
// "yes /dev/drbd0"
std::map<std::string, bool> parse_on_drbd(const std::vector<std::string>& lines);

}  // namespace ernstfall

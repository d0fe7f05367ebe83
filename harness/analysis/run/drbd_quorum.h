// drbd_quorum: the recorded DRBD quorum setup: version, option, members.
#pragma once

#include <map>
#include <optional>
#include <string>

#include "harness/analysis/run/environment.h"
#include "harness/input/cluster/cluster.h"

namespace ernstfall {

inline constexpr std::size_t kQuorumMembers = 3;  // fewer cannot lose one and keep a majority

enum class QuorumSupport { unknown, none, there };
// By kernel module version: 8.4 and early 9 releases have none.
QuorumSupport quorum_support(const std::string& drbd_version);

// The value of DRBD's option `quorum` on a node: "off" where options are recorded without it;
// nullopt where none are. With `allow-remote-read no` it is a text that counts as no quorum.
std::optional<std::string> quorum_option(const Environment& environment, const std::string& node);

}  // namespace ernstfall

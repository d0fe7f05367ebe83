// generations: DRBD's generation identifiers, by which it tells which of two copies is newer. Pure.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "harness/foundation/core/result.h"

namespace ernstfall {

// Of one volume. DRBD begins a generation before a Primary writes without one of its peers.
struct DrbdGeneration {
  std::string current;
  std::vector<std::string> earlier = {};  // those of its bitmaps and its history
};

// The output of `drbdadm get-gi`, which has a line for each volume and peer.
Result<std::vector<DrbdGeneration>> parse_generations(std::string_view text);

enum class DataAge : std::uint8_t { unknown, same, newer, older, diverged };

// How the data of `one` stands to that of `other`, over all their volumes.
DataAge compare_generations(const std::vector<DrbdGeneration>& one,
                            const std::vector<DrbdGeneration>& other);

}  // namespace ernstfall

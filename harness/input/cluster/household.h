// household: the files that a cluster's users upload, and how soon those have to be safe.
#pragma once

#include <array>
#include <cstdint>

#include "harness/foundation/core/clock.h"
#include "harness/foundation/core/enum_names.h"

namespace ernstfall {

enum class FileKind { small, photo, video };
inline constexpr std::array kFileKinds{FileKind::small, FileKind::photo, FileKind::video};
constexpr auto enum_names(FileKind) {
  return std::array{"small", "photo", "video"};
}

inline constexpr std::uint64_t kSmallestFileBytes = 1000;
inline constexpr std::uint64_t kLargestFileBytes = 100'000'000'000;

// A value of 0 is not set.
struct Household {
  std::array<std::uint64_t, kFileKinds.size()> bytes = {};
  Nanos second_copy_max = {};

  std::uint64_t bytes_of(FileKind kind) const { return bytes.at(static_cast<std::size_t>(kind)); }
  void fill_from(const Household& other);
};
inline constexpr Household kUsualHousehold{{100'000, 5'000'000, 200'000'000},
                                           std::chrono::minutes(2)};

}  // namespace ernstfall

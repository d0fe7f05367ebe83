// generations: follows the order of the rules in DRBD's handshake.
#include "harness/foundation/drbd/generations.h"

#include <algorithm>

#include "harness/foundation/core/lists.h"
#include "harness/foundation/core/text.h"

namespace ernstfall {
namespace generations {
namespace {

constexpr std::size_t kIdentifiersInALine = 4;
constexpr std::size_t kDigits = 16;
constexpr std::string_view kUnused = "0000000000000000";
constexpr std::string_view kJustCreated = "0000000000000004";

// The lowest bit only says whether the node was Primary.
std::optional<std::string> without_role(const std::string& digits) {
  std::uint64_t value = 0;
  const char* const end = digits.data() + digits.size();
  if (digits.size() != kDigits || std::from_chars(digits.data(), end, value, 16).ptr != end)
    return std::nullopt;
  return fmt::format("{:016X}", value & ~std::uint64_t{1});
}

DataAge compare_volume(const DrbdGeneration& one, const DrbdGeneration& other) {
  if (one.current == other.current) return DataAge::same;
  const bool is_ahead = other.current == kJustCreated || contains(one.earlier, other.current);
  const bool is_behind = one.current == kJustCreated || contains(other.earlier, one.current);
  if (is_ahead == is_behind) return DataAge::diverged;
  return is_ahead ? DataAge::newer : DataAge::older;
}

}  // namespace
}  // namespace generations

Result<std::vector<DrbdGeneration>> parse_generations(std::string_view text) {
  using namespace generations;
  std::vector<DrbdGeneration> volumes;
  for (const std::string& line : split(trim(text), '\n')) {
    Argv fields = split(line, ':');
    fields.resize(kIdentifiersInALine);
    for (std::size_t i = 0; i < fields.size(); ++i) {
      const std::optional<std::string> identifier = without_role(fields[i]);
      if (!identifier)
        return fail(Errc::protocol, "no generation identifiers: {}", elide(line, 80));
      if (i == 0 && (volumes.empty() || volumes.back().current != *identifier))
        volumes.push_back({*identifier});
      if (i > 0 && *identifier != kUnused) add_once(volumes.back().earlier, *identifier);
    }
  }
  return volumes;
}

DataAge compare_generations(const std::vector<DrbdGeneration>& one,
                            const std::vector<DrbdGeneration>& other) {
  if (one.empty() || one.size() != other.size()) return DataAge::unknown;
  DataAge all = DataAge::same;
  for (std::size_t i = 0; i < one.size(); ++i) {
    const DataAge age = generations::compare_volume(one[i], other[i]);
    if (age != DataAge::same) all = all == DataAge::same || all == age ? age : DataAge::diverged;
  }
  return all;
}

}  // namespace ernstfall

// replicas: nobody has to stop writing for the comparison. A range differs only if both sides kept
// their different hashes across a flush; one that is being written is read again, in smaller parts.
#include "harness/run/rehearsal/replicas.h"

#include <array>

#include "embedded/run.h"
#include "harness/core/parallel.h"
#include "harness/core/units.h"
#include "harness/lang/stored.h"

namespace ernstfall {
namespace {

constexpr int kCompareRounds = 10;
// Three, not two: a block may change and change back, as a bitmap does for a temporary file.
constexpr int kReadingsOfADifference = 3;
constexpr std::uint64_t kComparedBlockBytes = 4096;
constexpr std::size_t kMaxRangesToSplit = 32;

struct BlockRange {
  std::uint64_t offset = 0;
  std::uint64_t bytes = 0;
  std::string hashes = {};  // of both sides
  int readings = 0;         // in a row with these hashes
};

Result<std::array<Argv, 2>> ask_both(const Replicas& replicas, const Argv& call) {
  const std::array sides{replicas.primary, replicas.standby};
  const auto said = in_parallel(
      sides, [&](const NodeCall& side) { return side(embedded::rehearsal_replicas_sh, call); });
  for (const auto& answer : said) ERNSTFALL_CHECK(answer);
  return std::array{*said[0], *said[1]};
}

Result<std::vector<BlockRange>> unequal_ranges(const Replicas& replicas,
                                               const std::vector<BlockRange>& ranges) {
  Argv call{"hash_ranges", replicas.drbd.disk};
  for (const BlockRange& range : ranges)
    call.push_back(fmt::format("{}:{}", range.offset, range.bytes));
  ERNSTFALL_TRY(const auto said, ask_both(replicas, call));
  if (said[0].size() != ranges.size() || said[1].size() != ranges.size())
    return fail(Errc::protocol, "not every range was hashed");
  std::vector<BlockRange> unequal;
  for (std::size_t i = 0; i < ranges.size(); ++i) {
    if (said[0][i] == said[1][i]) continue;
    const auto& [offset, bytes, before, readings] = ranges[i];
    const std::string hashes = said[0][i] + said[1][i];
    const std::uint64_t part = bytes / 8 / kComparedBlockBytes * kComparedBlockBytes;
    if (readings == 0 || hashes == before || part == 0 || ranges.size() > kMaxRangesToSplit)
      unequal.push_back({offset, bytes, hashes, hashes == before ? readings + 1 : 1});
    else
      for (std::uint64_t at = 0; at < bytes; at += part)
        unequal.push_back({offset + at, std::min(part, bytes - at)});
  }
  return unequal;
}

FigureValue total_bytes(const std::vector<BlockRange>& ranges) {
  std::uint64_t bytes = 0;
  for (const BlockRange& range : ranges) bytes += range.bytes;
  return {format_bytes(bytes)};
}

}  // namespace

Result<Text> compare_generations(const Replicas& replicas) {
  ERNSTFALL_TRY(const auto said, ask_both(replicas, {"generation"}));
  if (said[0].empty() || said[1].empty()) return fail(Errc::protocol, "drbdadm get-gi failed");
  if (said[0] == said[1]) return Text(Msg::reh_same_generation, {join(said[0], ", ")});
  return fail_with(Errc::corrupt,
                   {Msg::reh_other_generation, {join(said[1], ", "), join(said[0], ", ")}});
}

Result<Text> find_online_verify(const Replicas& replicas) {
  ERNSTFALL_TRY(const Argv day, replicas.standby(embedded::rehearsal_replicas_sh,
                                                 {"last_verify", replicas.drbd.disk}));
  if (!day.empty()) return Text(Msg::reh_verified, {day.front()});
  return fail_with(Errc::unsupported, {Msg::reh_not_verified, {replicas.drbd.resource}});
}

Result<Text> compare_blocks(const Replicas& replicas, std::uint64_t budget_bytes) {
  if (budget_bytes == 0) return fail_with(Errc::unsupported, Msg::reh_turned_off);
  const DrbdConfig& drbd = replicas.drbd;
  ERNSTFALL_TRY(const Argv used, replicas.primary(embedded::rehearsal_replicas_sh,
                                                  {"used_ranges", drbd.disk, drbd.mount,
                                                   std::to_string(budget_bytes)}));
  std::vector<BlockRange> ranges;
  for (const std::string& line : used) {
    const Argv numbers = split(line, ':');
    BlockRange range;
    if (parse_number(numbers.front(), range.offset) && parse_number(numbers.back(), range.bytes))
      ranges.push_back(range);
  }
  if (ranges.empty()) return fail(Errc::protocol, "no range is in use");
  const FigureValue compared = total_bytes(ranges);
  for (int round = 0; round < kCompareRounds && !ranges.empty(); ++round) {
    ERNSTFALL_CHECK(replicas.primary(embedded::rehearsal_replicas_sh, {"flush", drbd.mount}));
    ERNSTFALL_TRY(ranges, unequal_ranges(replicas, ranges));
    for (const BlockRange& range : ranges)
      if (range.readings == kReadingsOfADifference)
        return fail_with(Errc::corrupt, {Msg::reh_blocks_differ,
                                         {total_bytes({range}), std::to_string(range.offset)}});
  }
  if (!ranges.empty())
    return fail_with(Errc::timeout, {Msg::reh_blocks_busy, {total_bytes(ranges), compared}});
  if (used.back() != "all") return fail_with(Errc::unsupported, {Msg::reh_blocks_part, {compared}});
  return Text(Msg::reh_blocks_equal, {compared});
}

}  // namespace ernstfall

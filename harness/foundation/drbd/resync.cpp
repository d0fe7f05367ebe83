// resync: the size of the activity log, divided by the slower of the line and DRBD's limit.
#include "harness/foundation/drbd/resync.h"

#include <algorithm>

#include "harness/foundation/core/text.h"

namespace ernstfall {
namespace {

constexpr std::uint64_t kExtentBytes = 4ULL << 20U;
// Defaults of drbd.conf(5).
constexpr std::uint64_t kDefaultExtents = 1237;
constexpr std::uint64_t kDefaultMaxKibPerS = 102400;
constexpr std::uint64_t kDefaultFixedKibPerS = 250;
// A request with its digest and the answer take about 128 bytes for each block of 4 KiB.
constexpr std::uint64_t kBytesPerChecksumByte = 32;
// A resync yields to users' writes and waits for round trips: docs/reference/benchmarks.md.
constexpr double kWorstShareOfRate = 0.4;
constexpr double kWorstChecksumBytesPerS = 8 << 20;

// The largest, where volumes differ. `drbdsetup show` prints "102400k", or "100s" for sectors.
std::optional<std::uint64_t> largest_number(const DrbdOptions& options, std::string_view key) {
  std::optional<std::uint64_t> largest;
  for (const std::string& value : options.values(key))
    largest =
        std::max(largest, parse_number<std::uint64_t>(value.substr(0, value.find_first_of("ks"))));
  return largest;
}

// By default DRBD keeps only 50 KiB of requests on their way. Over a distance, comparing blocks is then
// no faster than sending them.
bool checksums_save_time(const DrbdOptions& options) {
  constexpr std::uint64_t kEnoughSectors = 2048;
  constexpr std::uint64_t kEnoughKibPerS = 10240;
  return std::ranges::any_of(options.values("csums-alg"),
                             [](const std::string& name) { return !name.empty(); }) &&
         (largest_number(options, "c-fill-target") >= kEnoughSectors ||
          largest_number(options, "c-min-rate") >= kEnoughKibPerS ||
          options.has("c-plan-ahead", "0"));
}

Nanos time_to_move(std::uint64_t bytes, double bytes_per_s) {
  return std::chrono::duration_cast<Nanos>(
      std::chrono::duration<double>(std::min(static_cast<double>(bytes) / bytes_per_s, 1e8)));
}

}  // namespace

std::uint64_t CrashResync::line_bytes() const {
  return by_checksums ? bytes / kBytesPerChecksumByte : bytes;
}

Nanos CrashResync::shortest(double line_bits_per_s) const {
  return std::max(max_bytes_per_s > 0 ? time_to_move(bytes, max_bytes_per_s) : Nanos(),
                  line_bits_per_s > 0 ? time_to_move(line_bytes(), line_bits_per_s / 8) : Nanos());
}

std::optional<Nanos> CrashResync::longest(double line_bits_per_s) const {
  if (line_bits_per_s <= 0) return std::nullopt;
  return std::max(std::chrono::duration_cast<Nanos>(shortest(line_bits_per_s) / kWorstShareOfRate),
                  by_checksums ? time_to_move(bytes, kWorstChecksumBytesPerS) : Nanos());
}

CrashResync crash_resync(const std::string& resource, const DrbdNodeState& primary,
                         const DrbdOptions& options) {
  DrbdOptions own = options;
  std::erase_if(own.all, [&resource](const DrbdOption& option) {
    return option.blocks.empty() || (option.blocks.front() != "resource " + resource &&
                                     option.blocks.front() != "resource \"" + resource + "\"");
  });
  CrashResync resync;
  const std::uint64_t log_bytes =
      largest_number(own, "al-extents").value_or(kDefaultExtents) * kExtentBytes;
  for (const auto& [number, volume] : primary.volumes) {
    if (volume.client == true) continue;
    const std::uint64_t size =
        volume.size_kib ? static_cast<std::uint64_t>(*volume.size_kib) * 1024 : log_bytes;
    // Without a log on disk, every block is suspect.
    resync.bytes += own.has("al-updates", "no") ? size : std::min(size, log_bytes);
  }
  resync.by_checksums = checksums_save_time(own);
  const std::uint64_t kib_per_s =
      own.has("c-plan-ahead", "0")
          ? largest_number(own, "resync-rate").value_or(kDefaultFixedKibPerS)
          : largest_number(own, "c-max-rate").value_or(kDefaultMaxKibPerS);
  resync.max_bytes_per_s = static_cast<double>(kib_per_s) * 1024;
  return resync;
}

}  // namespace ernstfall

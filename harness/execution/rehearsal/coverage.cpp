// coverage: the bookkeeping, its file, and what may be claimed from it.
#include "harness/execution/rehearsal/coverage.h"

#include <algorithm>

#include "harness/foundation/core/files.h"
#include "harness/foundation/core/json.h"
#include "harness/foundation/core/lists.h"
#include "harness/foundation/core/text.h"
#include "harness/foundation/core/units.h"
#include "harness/foundation/lang/stored.h"

namespace ernstfall {
namespace {

constexpr int kCoverageFormat = 1;
constexpr std::int64_t kDayS = 86400;
constexpr std::int64_t kComparisonHoldsS = 35 * kDayS;
constexpr std::size_t kMostFilesInASentence = 5;

template <typename Member>
std::uint64_t sum_of(const Coverage& coverage, Member member) {
  std::uint64_t sum = 0;
  for (const ComparedStretch& stretch : coverage.stretches) sum += std::invoke(member, stretch);
  return sum;
}

// The part of `stretch` between `from` and `until`, with its share of the used bytes.
void keep_part(std::vector<ComparedStretch>& kept, ComparedStretch stretch, std::uint64_t from,
               std::uint64_t until) {
  from = std::max(from, stretch.extent.offset);
  until = std::min(until, stretch.extent.end());
  if (from >= until) return;
  const double share =
      static_cast<double>(until - from) / static_cast<double>(stretch.extent.bytes);
  stretch.used_bytes = static_cast<std::uint64_t>(share * static_cast<double>(stretch.used_bytes));
  stretch.extent = {from, until - from};
  kept.push_back(stretch);
}

bool is_complete(const Coverage& coverage) {
  return coverage.has_gone_round() && sum_of(coverage, &ComparedStretch::busy_bytes) == 0;
}

double compared_share(const Coverage& coverage) {
  if (is_complete(coverage)) return 1;
  if (coverage.used_bytes == 0) return 0;
  const auto compared = static_cast<double>(sum_of(coverage, &ComparedStretch::used_bytes));
  return std::min(0.99, compared / static_cast<double>(coverage.used_bytes));
}

std::int64_t oldest_unix_s(const Coverage& coverage) {
  return std::ranges::min(pluck(coverage.stretches, &ComparedStretch::at_unix_s));
}

std::string utc_of(std::int64_t unix_s) {
  return format_utc(std::chrono::system_clock::time_point(std::chrono::seconds(unix_s)));
}

Text describe_differences(const std::vector<BlockDifference>& differences) {
  std::uint64_t bytes = 0;
  std::vector<std::string> files;
  for (const BlockDifference& one : differences) {
    bytes += one.extent.bytes;
    if (!one.file.empty()) add_once(files, one.file);
  }
  Text where(Msg::reh_in_no_file, {std::to_string(differences.front().extent.offset)});
  if (const std::size_t all = files.size(); all > 0) {
    files.resize(std::min(all, kMostFilesInASentence));
    where = all == files.size()
                ? Text(Msg::reh_in_files, {join(files, ", ")})
                : Text(Msg::reh_in_more_files, {join(files, ", "), CountValue{all - files.size()}});
  }
  const std::int64_t since = std::ranges::min(pluck(differences, &BlockDifference::since_unix_s));
  return {Msg::reh_differences,
          {FigureValue{format_bytes(bytes)}, inner(where), UtcValue{utc_of(since)}}};
}

void difference_fields(JsonFields& fields, BlockDifference& difference) {
  fields("offset_bytes", difference.extent.offset);
  fields("bytes", difference.extent.bytes);
  fields("file", difference.file);
  fields("since_unix_s", difference.since_unix_s);
}

void stretch_fields(JsonFields& fields, ComparedStretch& stretch) {
  fields("offset_bytes", stretch.extent.offset);
  fields("bytes", stretch.extent.bytes);
  fields("used_bytes", stretch.used_bytes);
  fields("busy_bytes", stretch.busy_bytes);
  fields("at_unix_s", stretch.at_unix_s);
}

void coverage_fields(JsonFields& fields, Coverage& coverage) {
  fields("format", kCoverageFormat);
  fields("device_bytes", coverage.device_bytes);
  fields("used_bytes", coverage.used_bytes);
  fields("next_offset_bytes", coverage.next_offset);
  fields("stretches", coverage.stretches, stretch_fields);
  fields("differences", coverage.differences, difference_fields);
}

}  // namespace

void Coverage::add(const ComparedStretch& stretch) {
  std::vector<ComparedStretch> kept;
  for (const ComparedStretch& older : stretches) {
    keep_part(kept, older, 0, stretch.extent.offset);
    keep_part(kept, older, stretch.extent.end(), device_bytes);
  }
  if (!kept.empty() && kept.back().at_unix_s == stretch.at_unix_s &&
      kept.back().extent.end() == stretch.extent.offset &&
      kept.back().busy_bytes + stretch.busy_bytes == 0) {
    kept.back().extent.bytes += stretch.extent.bytes;
    kept.back().used_bytes += stretch.used_bytes;
  } else {
    kept.push_back(stretch);
  }
  stretches = std::move(kept);
  next_offset = stretch.extent.end() < device_bytes ? stretch.extent.end() : 0;
}

void Coverage::expire(std::int64_t now_unix_s) {
  std::vector<ComparedStretch> kept;
  for (const ComparedStretch& stretch : stretches)
    if (now_unix_s - stretch.at_unix_s <= kComparisonHoldsS)
      keep_part(kept, stretch, 0, device_bytes);
  stretches = std::move(kept);
}

bool Coverage::has_gone_round() const {
  return device_bytes > 0 &&
         sum_of(*this, [](const ComparedStretch& one) { return one.extent.bytes; }) == device_bytes;
}

Result<Coverage> load_coverage(const std::filesystem::path& file) {
  if (std::error_code ec; !std::filesystem::exists(file, ec) && !ec) return Coverage();
  ERNSTFALL_TRY(const std::string text, read_file(file));
  const auto record = nlohmann::json::parse(text, nullptr, false);
  if (json_integer_at(record, {"format"}) != kCoverageFormat)
    return fail_at(Errc::unsupported, file.string(),
                   "damaged, or written by a newer version; remove it to compare from the start");
  return json_as<Coverage>(record, coverage_fields);
}

Status save_coverage(const std::filesystem::path& file, const Coverage& coverage) {
  return write_file_atomic(file, dump_json(Json(json_of(coverage, coverage_fields)), 1) + "\n");
}

Result<Text> judge_coverage(const Coverage& coverage, std::int64_t began_unix_s) {
  if (!coverage.differences.empty())
    return fail_with(Errc::corrupt, describe_differences(coverage.differences));
  const FigureValue used{format_bytes(coverage.used_bytes)};
  if (is_complete(coverage)) {
    const std::int64_t age_s = began_unix_s - oldest_unix_s(coverage);
    // The file system's own count also has what it has not written yet.
    const FigureValue compared{format_bytes(sum_of(coverage, &ComparedStretch::used_bytes))};
    if (age_s <= 0) return Text(Msg::reh_blocks_equal, {compared});
    return Text(Msg::reh_blocks_round,
                {CountValue{nights_spanned(to_ms(age_s * kNsPerSecond))}, used});
  }
  if (coverage.has_gone_round())
    return fail_with(
        Errc::timeout,
        {Msg::reh_blocks_busy,
         {FigureValue{format_bytes(sum_of(coverage, &ComparedStretch::busy_bytes))}, used}});
  if (coverage.stretches.empty()) return fail_with(Errc::unsupported, Msg::reh_blocks_none);
  return fail_with(
      Errc::unsupported,
      {Msg::reh_blocks_so_far,
       {plain_number(static_cast<std::uint64_t>(100 * compared_share(coverage))), used}});
}

nlohmann::json coverage_numbers(const Coverage& coverage, std::int64_t began_unix_s) {
  const auto of_this_run = [began_unix_s](const ComparedStretch& one) {
    return one.at_unix_s == began_unix_s ? one.used_bytes : 0;
  };
  nlohmann::json numbers{{"compared_bytes", sum_of(coverage, of_this_run)},
                         {"used_bytes", coverage.used_bytes},
                         {"compared_share", compared_share(coverage)},
                         {"differences", Json(json_of(coverage.differences, difference_fields))}};
  if (is_complete(coverage))
    numbers["round_ns"] =
        std::max<std::int64_t>(0, began_unix_s - oldest_unix_s(coverage)) * kNsPerSecond;
  return numbers;
}

}  // namespace ernstfall

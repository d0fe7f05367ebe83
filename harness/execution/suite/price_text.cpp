// price_text: a price in words, and as JSON.
#include "harness/execution/suite/price.h"
#include "harness/foundation/core/json_fields.h"
#include "harness/foundation/core/units.h"

namespace ernstfall {
namespace {

std::string outage_words(const Price& price) {
  const std::string words = price.estimate.outage_words();
  if (price.estimate.runs_without_outage == 0) return words;
  return fmt::format("{}; the fault lasts up to {}", words, format_roughly(price.faults_last));
}

std::string line_words(const Price& price) {
  if (price.resync_bytes == 0) return "only what is written during the run";
  const std::string what =
      price.line_bytes < price.resync_bytes
          ? fmt::format("about {} to compare up to {} of", format_bytes(price.line_bytes),
                        format_bytes(price.resync_bytes))
          : fmt::format("up to {} to resync", format_bytes(price.line_bytes));
  const std::string time =
      price.resync_max ? fmt::format("{} to {} for all of it", format_roughly(price.resync_min),
                                     format_roughly(*price.resync_max))
                       : "set drbd.line_rate to learn how long that takes";
  return fmt::format("{} {} ({})", what, join(price.resources, ", "), time);
}

void price_fields(JsonFields& fields, const Price& price) {
  fields.ms("outage_ms", price.earlier.outage);
  fields.ms("one_copy_min_ms", price.one_copy_min);
  fields.ms("one_copy_max_ms", price.one_copy_max);
  fields("resync_bytes", price.resync_bytes);
  fields("line_bytes", price.line_bytes);
  fields("loses_unflushed_writes", price.loses_unflushed_writes);
  fields("side_effects", price.side_effects);
  fields("crash_resyncs", price.crash_costs);
}

}  // namespace

std::string one_copy_words(const Price& price) {
  if (!price.one_copy_max) return "unknown";
  if (price.one_copy_max->count() == 0) return "none";
  if (price.is_rehearsal) return "moments at most";
  return fmt::format("{} to {}",
                     price.one_copy_min.count() > 0 ? format_roughly(price.one_copy_min) : "up",
                     format_roughly(*price.one_copy_max));
}

std::vector<std::string> describe_price(const Price& price) {
  std::vector<std::string> lines;
  const auto add = [&lines](std::string_view label, const std::string& text) {
    lines.push_back(fmt::format("{:<23}{}", label, text));
  };
  std::string one_copy = one_copy_words(price);
  if (price.earlier.one_copy > Nanos() && price.one_copy_max > Nanos())
    one_copy += fmt::format("; up to {} in earlier runs", format_roughly(*price.earlier.one_copy));
  add("takes", price.estimate.time_words());
  add("users cut off", outage_words(price));
  add("without a second copy", one_copy);
  add("over the slowest link", line_words(price));
  for (const std::string& effect : price.side_effects) add("also", effect);
  return lines;
}

nlohmann::json price_to_json(const Price& price) {
  return json_of(price, price_fields);
}

void json_fields(JsonFields& fields, CrashCost& cost) {
  fields("node", cost.node);
  fields("resource", cost.resource);
  fields("bytes", cost.resync.bytes);
  fields("by_checksums", cost.resync.by_checksums);
  fields.if_set("defective_versions", cost.defective_versions);
  if (fields.input() != nullptr)
    fields("max_bytes_per_s", cost.resync.max_bytes_per_s);
  else
    fields("max_bytes_per_s", static_cast<std::int64_t>(cost.resync.max_bytes_per_s));
}

}  // namespace ernstfall

// last_seen: RUNS/seen-CLUSTER.json.
#include "harness/analysis/status/last_seen.h"

#include <set>

#include "harness/foundation/core/files.h"

namespace ernstfall {
namespace last_seen {
namespace {

constexpr std::string_view kPrefix = "seen-";

std::filesystem::path file_of(const std::filesystem::path& runs, const std::string& cluster) {
  return runs / fmt::format("{}{}.json", kPrefix, cluster);
}

void warning_fields(JsonFields& fields, FirstWarning& warning) {
  fields("alert", warning.alert);
  fields("before_s", warning.before_s);
  fields("delivery", warning.delivery);
}

void alerts_fields(JsonFields& fields, AlertVerdict& alerts) {
  fields("slow", alerts.slow, warning_fields);
  fields("fast", alerts.fast, warning_fields);
}

void limit_fields(JsonFields& fields, Limit& row) {
  std::string resource(type_of(row.resource).name);
  fields("node", row.node);
  fields("resource", resource);
  fields("place", row.place);
  fields("today", row.today);
  fields("total", row.total);
  fields("limit", row.limit);
  fields("limit_is_bound", row.is_bound);
  fields("broke_early", row.broke_early);
  fields("worse_per_day", row.worse_per_day);
  fields("alerts", row.alerts, alerts_fields);
  if (fields.input() == nullptr) return;
  const std::optional<Resource> known = resource_named(resource);
  row.resource = known.value_or(row.resource);
  if (!known) row.limit.reset();  // a later release has measured it, in a unit that we do not know
}

void accepted_fields(JsonFields& fields, AcceptedRisk& risk) {
  fields("risk", risk.subject);
  fields("reason", risk.reason);
  fields("until", risk.until);
}

void seen_fields(JsonFields& fields, LastSeen& seen) {
  fields("schema_version", 1);
  fields("checked", seen.checked_utc);
  fields("findings", seen.findings);
  fields("limits_read", seen.limits_utc);
  fields("limits", seen.limits, limit_fields);
  fields("accepted", seen.accepted, accepted_fields);
}

}  // namespace
}  // namespace last_seen

LastSeen read_last_seen(const std::filesystem::path& runs, const std::string& cluster) {
  return json_as<LastSeen>(read_json(last_seen::file_of(runs, cluster)).value_or(Json()),
                           last_seen::seen_fields);
}

std::vector<std::string> clusters_last_seen(const std::filesystem::path& runs) {
  std::set<std::string> names;
  std::error_code ec;
  for (const auto& entry : std::filesystem::directory_iterator(runs, ec))
    if (const std::string stem = entry.path().stem().string();
        stem.starts_with(last_seen::kPrefix) && entry.path().extension() == ".json")
      names.insert(stem.substr(last_seen::kPrefix.size()));
  return {names.begin(), names.end()};
}

Status write_last_seen(const std::filesystem::path& runs, const std::string& cluster,
                       const LastSeen& seen) {
  return write_file_atomic(last_seen::file_of(runs, cluster),
                           dump_json(json_of(seen, last_seen::seen_fields), 2) + "\n");
}

}  // namespace ernstfall

// limits: the limits as JSON, schema version 1; docs/reference/json.md describes the fields.
#include "harness/analysis/limits/limits.h"

#include "reports/json/parts.h"

namespace ernstfall {
namespace {

void warning_fields(JsonFields& fields, const FirstWarning& warning) {
  fields.or_null("alert", warning.alert);
  fields.only_if(!warning.alert.empty(), "before_s", warning.before_s);
  fields.only_if(warning.delivery != Delivery::unknown, "reaches_somebody",
                 warning.delivery == Delivery::somebody);
  fields("in_time", warning.is_in_time());
}

void kind_limit_fields(JsonFields& fields, const KindLimit& one) {
  fields("kind", one.kind);
  fields("file_bytes", one.file_bytes);
  fields("limit", one.limit);
  fields("limit_is_bound", one.is_bound);
}

void past_capacity_fields(JsonFields& fields, const PastCapacity& past) {
  fields.include(past.ramp);
  fields("run_id", past.run_id);
  fields("from_twin", past.is_from_twin);
  fields("carries_over", past.carries_over());
}

void limit_fields(JsonFields& fields, const Limit& row) {
  fields("node", row.node);
  fields("resource", type_of(row.resource).name);
  fields.or_null("place", row.place);
  fields("state", named(kHeadrooms, row.state()).name);
  fields("unit", type_of(row.resource).unit_name);
  fields("today", row.today);
  fields("limit", row.limit);
  fields("limit_is_bound", row.is_bound);
  fields("headroom", row.headroom());
  fields("used_share", row.used_share());
  fields("origin", named(kLimitOrigins, row.origin).name);
  fields.or_null("search", row.search);
  fields("from_twin", row.is_from_twin);
  fields("kinds", row.kinds, kind_limit_fields);
  fields.or_null("effect", row.effect);
  fields("notes", row.notes);
  fields.or_null("command", row.command);
  fields("peak", row.peak);
  fields.only_if(row.peak.has_value(), "peak_period_s", row.peak_period_s);
  fields("days_left", row.days_left());
  fields("alerts", row.alerts, [](JsonFields& of_alerts, const auto& alerts) {
    of_alerts("slow", alerts.slow, warning_fields);
    of_alerts("fast", alerts.fast, warning_fields);
  });
}

void limits_fields(JsonFields& fields, const LimitsReport& report) {
  fields("schema_version", 1);
  fields("cluster", report.cluster);
  fields("read", report.read_utc);
  fields("limits", report.limits, limit_fields);
  fields("capacity", report.capacity, past_capacity_fields);
  fields("unread", report.unread);
  fields("missing", report.missing);
  fields.only_if(!report.rules.empty(), "rules_file", report.rules_file());
  fields.only_if(!report.rules.empty(), "grafana_rules_file", report.grafana_rules_file());
  fields("alert_notes", report.alert_notes);
}

}  // namespace

std::string render_json(const LimitsReport& report, const View& /*view*/) {
  return dump_json(json_of(report, limits_fields), 2);
}

}  // namespace ernstfall

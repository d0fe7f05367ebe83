// limits: the limits as JSON, schema version 1; docs/reference/json.md describes the fields.
#include "harness/analysis/limits/limits.h"

#include "reports/json/parts.h"

namespace ernstfall {
namespace {

OrderedJson warning_json(const FirstWarning& warning) {
  return {{"alert", or_null(warning.alert)},
          {"before_s", only_if(!warning.alert.empty(), warning.before_s)},
          {"reaches_somebody",
           only_if(warning.delivery != Delivery::unknown, warning.delivery == Delivery::somebody)},
          {"in_time", warning.is_in_time()}};
}

OrderedJson kind_limit_json(const KindLimit& one) {
  return {{"kind", file_kind_name(one.kind)},
          {"file_bytes", one.file_bytes},
          {"limit", one.limit},
          {"limit_is_bound", one.is_bound}};
}

OrderedJson past_capacity_json(const PastCapacity& past) {
  OrderedJson json = past.ramp;
  json.update({{"run_id", past.run_id},
               {"from_twin", past.is_from_twin},
               {"carries_over", past.carries_over()}});
  return json;
}

OrderedJson limit_json(const Limit& row) {
  return {{"node", row.node},
          {"resource", type_of(row.resource).name},
          {"place", or_null(row.place)},
          {"state", named(kHeadrooms, row.state()).name},
          {"unit", type_of(row.resource).unit_name},
          {"today", or_null(row.today)},
          {"limit", or_null(row.limit)},
          {"limit_is_bound", row.is_bound},
          {"headroom", or_null(row.headroom())},
          {"used_share", or_null(row.used_share())},
          {"origin", named(kLimitOrigins, row.origin).name},
          {"search", or_null(row.search)},
          {"from_twin", row.is_from_twin},
          {"kinds", json_list(row.kinds, kind_limit_json)},
          {"effect", or_null(row.effect.english())},
          {"notes", row.notes},
          {"command", or_null(row.command)},
          {"peak", or_null(row.peak)},
          {"peak_period_s", only_if(row.peak.has_value(), row.peak_period_s)},
          {"days_left", or_null(row.days_left())},
          {"alerts", row.alerts ? OrderedJson{{"slow", warning_json(row.alerts->slow)},
                                              {"fast", warning_json(row.alerts->fast)}}
                                : OrderedJson()}};
}

}  // namespace

std::string render_json(const LimitsReport& report, const View& /*view*/) {
  return dump_json(OrderedJson{{"schema_version", 1},
                               {"cluster", report.cluster},
                               {"read", report.read_utc},
                               {"limits", json_list(report.limits, limit_json)},
                               {"capacity", json_list(report.capacity, past_capacity_json)},
                               {"unread", report.unread},
                               {"missing", report.missing},
                               {"rules_file", only_if(!report.rules.empty(), report.rules_file())},
                               {"grafana_rules_file",
                                only_if(!report.rules.empty(), report.grafana_rules_file())},
                               {"alert_notes", report.alert_notes}},
                   2);
}

}  // namespace ernstfall

// parts: bounds, summaries, runs and settings as JSON.
#include "reports/json/parts.h"

#include "harness/analysis/archive/results.h"

namespace ernstfall {

OrderedJson or_null(const std::string& text) {
  return only_if(!text.empty(), text);
}

OrderedJson only_if(bool known, OrderedJson value) {
  return known ? std::move(value) : OrderedJson();
}

void to_json(OrderedJson& json, const Bounds& bounds) {
  json = json_of(bounds);
}

void to_json(OrderedJson& json, const SampleSummary& summary) {
  json = {{"n", summary.n},
          {"missing", summary.missing},
          {"min", or_null(summary.min)},
          {"median", or_null(summary.median)},
          {"max", or_null(summary.max)}};
}

void to_json(OrderedJson& json, const OutageValue& outage) {
  json = json_of(outage);
}

OrderedJson outages_of_summary(const RunSummary& run) {
  OrderedJson json{{"fault_outage_ms", run.outage},
                   {"all_outages_ms", or_null(run.all_outages)},
                   {"survived", or_null(run.survived)},
                   {"unreadable", run.unreadable}};
  if (run.loss_seen != LossSeen::on_cluster) json["loss_seen_on"] = name_of(run.loss_seen);
  return json;
}

void to_json(OrderedJson& json, const RunSummary& run) {
  json = {{"run_id", run.run_id},
          {"started", or_null(run.started_utc)},
          {"verdict", only_if(run.readable, name_of(run.verdict))},
          {"counts", run.counts},
          {"outage_ms", run.longest_outage()},
          {"outage_allowed_ms", or_null(run.outage_allowed_ms)},
          {"latency_before_ms", or_null(run.latency_before_ms)},
          {"latency_during_ms", or_null(run.latency_during_ms)},
          {"lost", run.lost}};
  json.update(outages_of_summary(run));
  if (run.way_back_ms) json["way_back_ms"] = *run.way_back_ms;
  if (run.rehearsal) json["rehearsal"] = past_rehearsal_json(run.rehearsal);
  if (run.accepted) json["accepted"] = acceptance_json(run.accepted);
}

void to_json(OrderedJson& json, const LeftOutRun& run) {
  json = {{"run_id", run.run_id}, {"why", run.why}, {"may_hide", run.may_hide}};
}

void to_json(OrderedJson& json, const SettingChange& change) {
  json = {{"what", change.what}, {"before", change.before}, {"now", change.now}};
}

OrderedJson differences_json(const std::vector<EnvironmentDifference>& differences) {
  OrderedJson list = OrderedJson::array();
  for (const EnvironmentDifference& difference : differences)
    list.push_back({{"key", difference.key}, {"values", difference.base}});
  return list;
}

}  // namespace ernstfall

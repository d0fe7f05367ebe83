// parts: what several JSON documents share. A type with a to_json() converts by itself, even in a vector.
#pragma once

#include <optional>

#include "harness/analysis/archive/measures.h"
#include "harness/analysis/archive/runs.h"
#include "harness/analysis/assess/year.h"
#include "harness/foundation/lang/stored.h"
#include "reports/render.h"

namespace ernstfall {

struct Situation;

// JSON has no infinity: it is written as null, like a value that is unknown.
template <typename T>
OrderedJson or_null(const std::optional<T>& value) {
  return value ? OrderedJson(*value) : OrderedJson();
}
OrderedJson or_null(const std::string& text);  // null if empty
OrderedJson only_if(bool known, OrderedJson value);

template <typename Items, typename Convert>
OrderedJson json_list(const Items& items, Convert convert) {
  OrderedJson list = OrderedJson::array();
  for (const auto& item : items) list.push_back(convert(item));
  return list;
}

void to_json(OrderedJson& json, const Bounds& bounds);
void to_json(OrderedJson& json, const SampleSummary& summary);
void to_json(OrderedJson& json, const OutageValue& outage);
void to_json(OrderedJson& json, const RunSummary& run);
// The part of that which take_outages() reads back.
OrderedJson outages_of_summary(const RunSummary& run);
void to_json(OrderedJson& json, const LeftOutRun& run);
void to_json(OrderedJson& json, const SettingChange& change);
OrderedJson differences_json(const std::vector<EnvironmentDifference>& differences);
OrderedJson year_json(const Year& year);

void json_fields(JsonFields& fields, const RehearsalResult& rehearsal);
void json_fields(JsonFields& fields, const TrialResult& trial);
void json_fields(JsonFields& fields, const KindResult& kind);
void json_fields(JsonFields& fields, const CapacityResult& ramp);
void json_fields(JsonFields& fields, const Impact& step);
// Parts of result.json and of `check --json` that have a file of their own.
void outages_fields(JsonFields& fields, const RunReport& report);
void timeline_fields(JsonFields& fields, const RunReport& report);
void situation_fields(JsonFields& fields, const Situation& now);

}  // namespace ernstfall

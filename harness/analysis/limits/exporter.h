// exporter: how the node exporter's series show a resource, today and at any other level.
#pragma once

#include <map>

#include "harness/analysis/limits/limits.h"
#include "harness/foundation/core/json.h"
#include "harness/input/cluster/cluster.h"

namespace ernstfall {

using Labels = std::map<std::string, std::string>;
Labels labels_from(const nlohmann::json& object);

struct ExportedSeries {
  std::string metric;
  Labels labels;
  double value = 0;

  std::string label(const std::string& name) const;  // empty: it has none
  std::string text() const;                          // as PromQL and promtool write it
};

// A row, and the series that shows it.
struct WatchedLimit {
  const Limit* row;
  ExportedSeries series;
  std::string expression;  // PromQL, in the row's unit

  // False for the series of another node, or of another disk.
  bool concerns(const ExportedSeries& other) const;
  // Its value while the row is at `level`; for a counter, its rate. None: it does not change.
  std::optional<double> value_at(const ExportedSeries& other, double level) const;
};

// The metrics that change with a resource; empty if the node exporter has none.
Argv metrics_of(Resource resource);
inline constexpr const char* kNodeNameMetric = "node_uname_info";
std::optional<WatchedLimit> find_series(const Limit& row, const Node& node,
                                        const std::vector<ExportedSeries>& all);
std::string quoted_text(const std::string& text);  // for PromQL and YAML

}  // namespace ernstfall

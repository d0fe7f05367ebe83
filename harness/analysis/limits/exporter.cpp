// exporter: the node exporter's metrics, by resource.
#include "harness/analysis/limits/exporter.h"

#include "harness/foundation/core/addresses.h"
#include "harness/foundation/core/json.h"
#include "harness/foundation/core/lists.h"

namespace ernstfall {
namespace {

constexpr const char* kWritesMetric = "node_disk_writes_completed_total";
constexpr double kWritesPerS = 10;

// The label that tells the disks of one node apart.
const char* place_label(Resource resource) {
  return resource == Resource::standby_disk ? "device" : "mountpoint";
}

bool names_node(const std::string& text, const Node& node) {
  const std::string host = lower_case(host_of_url("http://" + text));
  const std::string name = lower_case(node.name);
  return !host.empty() &&
         (host == name || host.starts_with(name + ".") || contains(node.addresses(), host));
}

Argv instances_of(const Node& node, const std::vector<ExportedSeries>& all) {
  Argv instances;
  for (const ExportedSeries& series : all)
    for (const char* label : {"instance", "nodename", "node", "hostname"})
      if (series.metric.starts_with("node_") && names_node(series.label(label), node))
        add_once(instances, series.label("instance"));
  return instances;
}

}  // namespace

Labels labels_from(const nlohmann::json& object) {
  Labels labels;
  for (const auto& item : object.items())
    if (item.value().is_string()) labels[item.key()] = item.value().get<std::string>();
  return labels;
}

std::string quoted_text(const std::string& text) {
  return dump_json(nlohmann::json(text));
}

std::string ExportedSeries::label(const std::string& name) const {
  const auto found = labels.find(name);
  return found == labels.end() ? std::string() : found->second;
}

std::string ExportedSeries::text() const {
  Argv pairs;
  for (const auto& [name, is] : labels) pairs.push_back(name + "=" + quoted_text(is));
  return metric + "{" + join(pairs, ",") + "}";
}

// The first of each is the one that shows the row.
Argv metrics_of(Resource resource) {
  switch (resource) {
    case Resource::data_volume:
    case Resource::root_disk:
      return {"node_filesystem_avail_bytes", "node_filesystem_free_bytes"};
    case Resource::inodes:
      return {"node_filesystem_files_free"};
    case Resource::memory:
      return {"node_memory_MemAvailable_bytes", "node_memory_MemFree_bytes",
              "node_memory_Cached_bytes", "node_memory_Buffers_bytes"};
    case Resource::processor:
      return {"node_load5", "node_load1", "node_load15", "node_cpu_seconds_total"};
    case Resource::standby_disk:
      return {"node_disk_write_time_seconds_total", kWritesMetric};
    case Resource::thin_pool:
    case Resource::service_memory:
    case Resource::line:
      break;
  }
  return {};
}

bool WatchedLimit::concerns(const ExportedSeries& other) const {
  if (!other.metric.starts_with("node_")) return true;
  const std::string place = other.label(place_label(row->resource));
  return other.label("instance") == series.label("instance") &&
         (place.empty() || place == row->place);
}

std::optional<double> WatchedLimit::value_at(const ExportedSeries& other, double level) const {
  if (!contains(metrics_of(row->resource), other.metric)) return std::nullopt;
  if (row->resource == Resource::standby_disk)
    return other.metric == kWritesMetric ? kWritesPerS : kWritesPerS * level / 1000;
  if (const std::string mode = other.label("mode"); other.metric.ends_with("_total")) {
    const double busy = std::min(1.0, level / std::max(1.0, row->total));
    return mode == "user" ? busy : mode == "idle" ? 1 - busy : 0;
  }
  if (row->resource == Resource::processor) return level;
  // Caches shrink with what is available, while the blocks that are reserved for root stay.
  if (row->resource == Resource::memory) return level * other.value / std::max(1.0, series.value);
  return level + other.value - series.value;
}

std::optional<WatchedLimit> find_series(const Limit& row, const Node& node,
                                        const std::vector<ExportedSeries>& all) {
  const Argv metrics = metrics_of(row.resource);
  if (metrics.empty()) return std::nullopt;
  const Argv instances = instances_of(node, all);
  const char* place = place_label(row.resource);
  for (const ExportedSeries& series : all) {
    if (series.metric != metrics.front() || series.label(place) != row.place ||
        !contains(instances, series.label("instance")))
      continue;
    // Labels such as `pod` change with each restart of the exporter.
    ExportedSeries lasting{series.metric, series.labels};
    std::erase_if(lasting.labels, [&](const auto& label) {
      return label.first != "job" && label.first != place && label.first != "instance";
    });
    std::string expression = lasting.text();
    if (row.resource == Resource::standby_disk)
      expression = fmt::format("(1000 * rate({}[5m]) / rate({}[5m]))", expression,
                               ExportedSeries{kWritesMetric, lasting.labels}.text());
    return WatchedLimit{&row, series, expression};
  }
  return std::nullopt;
}

}  // namespace ernstfall

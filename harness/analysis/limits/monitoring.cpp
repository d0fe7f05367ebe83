// monitoring: the questions to Prometheus.
#include "harness/analysis/limits/monitoring.h"

#include <atomic>

#include "harness/analysis/limits/alerts.h"
#include "harness/analysis/limits/missing_rules.h"
#include "harness/foundation/core/lists.h"
#include "harness/foundation/core/parallel.h"
#include "probes/prometheus.h"

namespace ernstfall {
namespace {

constexpr Nanos kJudgeAlertsMax = std::chrono::minutes(2);  // scaled
constexpr std::size_t kPromtoolsAtOnce = 4;

class Monitoring {
 public:
  Monitoring(LimitsReport& report, const Cluster& cluster, const MonitoringApi& api,
             const std::stop_token& stop)
      : report_(report), cluster_(cluster), api_(api), stop_(stop) {}

  Status add_all() {
    rules_ = fetch_rules(cluster_, api_);
    ERNSTFALL_CHECK(find_all_series());
    std::ranges::copy(rules_.problems, std::back_inserter(report_.missing));
    report_.alert_notes = rules_.notes;
    note(Msg::lim_no_history,
         at_once(watched_, [this](const WatchedLimit& one) { return add_history(one); }));
    std::erase_if(watched_,
                  [](const WatchedLimit& one) { return !one.row->limit || one.row->is_bound; });
    note(Msg::lim_not_judged, judge_all());
    for (const WatchedLimit& one : watched_)
      if (needs_our_rule(*one.row)) add_missing_rule(report_, one, series_, rules_.grafana);
    if (!cluster_.grafana && !std::ranges::all_of(watched_, is_in_time))
      report_.alert_notes.emplace_back(Msg::lim_grafana_not_read);
    return {};
  }

 private:
  Result<std::vector<ExportedSeries>> query(const std::string& promql) const {
    ERNSTFALL_TRY(const nlohmann::json data, api_.prometheus(prometheus_query(promql)));
    std::vector<ExportedSeries> found;
    for (const auto& one : json_at(data, {"result"}))
      if (const auto value = prometheus_value(json_at(one, {"value"}))) {
        found.push_back({json_text_at(one, {"metric", "__name__"}),
                         labels_from(json_at(one, {"metric"})), *value});
        found.back().labels.erase("__name__");
      }
    return found;
  }

  void note(Msg what, const Status& done) {
    if (!done) report_.missing.push_back({what, {to_string(done.error())}});
  }

  Limit& row_of(const WatchedLimit& watched) const {
    return report_.limits[static_cast<std::size_t>(watched.row - report_.limits.data())];
  }

  Status find_all_series() {
    Argv metrics{kNodeNameMetric};
    for (const Limit& row : report_.limits) {
      if (rules_by_resource_.contains(row.resource)) continue;
      const Argv own = metrics_of(row.resource);
      const auto& rules = rules_by_resource_[row.resource] = rules_about(own, rules_.seen);
      for (const Argv& names : {own, inputs_of(rules)})
        for (const std::string& name : names) add_once(metrics, name);
    }
    ERNSTFALL_TRY(series_, query("{__name__=~" + quoted_text(join(metrics, "|")) + "}"));
    std::vector<Text> unseen;
    for (const Node& node : cluster_.nodes) {
      const std::size_t before = watched_.size();
      std::vector<Text> names;
      for (const Limit& row : report_.limits) {
        if (row.node != node.name || metrics_of(row.resource).empty()) continue;
        if (auto found = find_series(row, node, series_))
          watched_.push_back(std::move(*found));
        else
          names.push_back(row.name());
      }
      if (!names.empty())
        unseen.push_back(watched_.size() == before ? node.name
                                                   : Text(Msg::with_note, {node.name, names}));
    }
    if (!unseen.empty()) report_.missing.push_back({Msg::lim_no_series, {unseen}});
    return {};
  }

  Status add_history(const WatchedLimit& watched) const {
    Limit& row = row_of(watched);
    const bool is_selector = watched.expression.ends_with('}');
    ERNSTFALL_TRY(
        const auto peak,
        query(fmt::format("{0}({0}_over_time({1}[30d{2}]))", row.worse_sign() > 0 ? "max" : "min",
                          watched.expression, is_selector ? "" : ":5m")));
    if (!peak.empty()) row.peak = peak.front().value;
    // Short steps for a young Prometheus; the time in which it was off does not count.
    ERNSTFALL_TRY(const auto period,
                  query(fmt::format("count_over_time(min({0})[30d:5m]) * 300 > 3600 or "
                                    "count_over_time(min({0})[1h:10s]) * 10",
                                    watched.expression)));
    if (!period.empty()) row.peak_period_s = period.front().value;
    // The last scrape is a little older than our reading.
    if (row.peak && row.today && row.worse_sign() * (*row.today - *row.peak) > 0)
      row.peak = row.today;
    if (!type_of(row.resource).grows) return {};
    // Less than a day would take one large upload for the trend.
    ERNSTFALL_TRY(
        const auto slope,
        query(fmt::format("deriv(min({0})[7d:1h]) and min({0} offset 1d)", watched.expression)));
    if (!slope.empty()) row.worse_per_day = row.worse_sign() * slope.front().value * 86400;
    return {};
  }

  // "Never" and "too late" are claims about all rules, so one that we cannot see makes them unknown.
  Status judge(const WatchedLimit& watched, Deadline deadline) const {
    const Resource resource = watched.row->resource;
    ERNSTFALL_TRY(const AlertVerdict verdict,
                  judge_alerts(watched, rules_by_resource_.at(resource), series_, deadline, stop_));
    if (verdict.is_in_time() || !rules_.may_hide_alert_for(resource))
      row_of(watched).alerts = verdict;
    return {};
  }

  Status judge_all() {
    const Deadline deadline = Deadline::after(cluster_.scaled(kJudgeAlertsMax));
    std::atomic<std::size_t> next = 0;
    std::array<Status, kPromtoolsAtOnce> workers;
    return at_once(workers, [&](Status& failed) {
      for (std::size_t i = next++; i < watched_.size(); i = next++)
        if (const Status judged = judge(watched_[i], deadline); !judged) failed = judged;
      return failed;
    });
  }

  static bool is_in_time(const WatchedLimit& watched) {
    return watched.row->alerts && watched.row->alerts->is_in_time();
  }

  // The new file replaces an installed one, so it keeps the rules that are at work.
  static bool needs_our_rule(const Limit& row) {
    const auto is_our_alert = [](const std::string& name) { return name.starts_with("Ernstfall"); };
    return !row.alerts || !row.alerts->is_in_time() || is_our_alert(row.alerts->slow.alert) ||
           is_our_alert(row.alerts->fast.alert);
  }

  LimitsReport& report_;
  const Cluster& cluster_;
  const MonitoringApi& api_;
  const std::stop_token& stop_;
  OwnersRules rules_;
  std::map<Resource, std::vector<PrometheusRule>> rules_by_resource_;
  std::vector<ExportedSeries> series_;
  std::vector<WatchedLimit> watched_;
};

}  // namespace

void add_monitoring(LimitsReport& report, const Cluster& cluster, const MonitoringApi& api,
                    const std::stop_token& stop) {
  if (!cluster.prometheus) {
    report.missing.emplace_back(Msg::lim_no_prometheus);
    return;
  }
  const Status added = Monitoring(report, cluster, api, stop).add_all();
  if (!added) report.missing.push_back({Msg::lim_prometheus_failed, {to_string(added.error())}});
}

}  // namespace ernstfall

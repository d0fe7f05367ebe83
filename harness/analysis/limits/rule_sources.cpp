// rule_sources: every request is a GET, and none goes to a server that the cluster file does not name.
#include "harness/analysis/limits/rule_sources.h"

#include "harness/analysis/limits/grafana_apis.h"
#include "harness/foundation/core/lists.h"
#include "harness/foundation/http/url.h"

namespace ernstfall {
namespace {

// A new Grafana has one contact point, with this address or, in later versions, none.
bool leads_somewhere(const nlohmann::json& contact_point) {
  return json_text_at(contact_point, {"type"}) != "email" ||
         !contains(Argv{"", "<example@email.com>", "<example@example.com>"},
                   json_text_at(contact_point, {"settings", "addresses"}));
}

class RuleFetcher {
 public:
  RuleFetcher(const Cluster& cluster, const MonitoringApi& api) : cluster_(cluster), api_(api) {}

  OwnersRules fetch() && {
    note_gap(add_prometheus());
    if (cluster_.grafana) note_gap(add_grafana());
    if (!rules_.has_gaps && rules_.untranslated.empty() && !has_alerts_) {
      rules_.has_gaps = true;
      rules_.notes.emplace_back(Msg::lim_no_rules);
    }
    return std::move(rules_);
  }

 private:
  void note_gap(const Status& read) {
    if (read) return;
    rules_.has_gaps = true;
    rules_.problems.push_back({Msg::lim_not_judged, {to_string(read.error())}});
  }

  void add(std::vector<PrometheusRule> rules, Delivery delivery, Msg if_nobody, Msg if_unknown) {
    const bool has_alerts = contains(rules, &PrometheusRule::is_alert, true);
    has_alerts_ = has_alerts_ || has_alerts;
    if (delivery == Delivery::nobody) rules_.notes.emplace_back(if_nobody);
    if (delivery == Delivery::unknown && has_alerts) rules_.notes.emplace_back(if_unknown);
    for (PrometheusRule& rule : rules) rule.delivery = delivery;
    std::ranges::move(rules, std::back_inserter(rules_.seen));
  }

  static Delivery delivery_by(const nlohmann::json& ways, bool (*works)(const nlohmann::json&)) {
    if (!ways.is_array()) return Delivery::unknown;
    return std::ranges::any_of(ways, works) ? Delivery::somebody : Delivery::nobody;
  }

  Status add_prometheus() {
    ERNSTFALL_TRY(const nlohmann::json groups, api_.prometheus("rules"));
    const nlohmann::json managers = api_.prometheus("alertmanagers").value_or(nlohmann::json());
    add(parse_rules(groups),
        delivery_by(json_at(managers, {"activeAlertmanagers"}),
                    [](const nlohmann::json&) { return true; }),
        Msg::lim_no_alertmanager, Msg::lim_alertmanager_unknown);
    return {};
  }

  // Of several Prometheus servers, ours is the one with our URL, or else Grafana's default.
  Labels read_source_types() {
    Labels types;
    int best_rank = -1;
    for (const auto& source : api_.grafana("/api/datasources").value_or(nlohmann::json())) {
      const std::string uid = json_text_at(source, {"uid"});
      types[uid] = json_text_at(source, {"type"});
      const bool is_ours = join_url(json_text_at(source, {"url"}), "") ==
                           join_url(cluster_.prometheus.value().url, "");
      const int rank = is_ours ? 2 : static_cast<int>(flag_of(source, "isDefault"));
      if (types[uid] != "prometheus" || rank <= best_rank) continue;
      best_rank = rank;
      rules_.grafana.source_uid = uid;
    }
    return types;
  }

  // A rule goes to its own contact point, or else by the notification policy.
  void follow_routing(std::span<PrometheusRule> rules, const Json& contact_points,
                      const Json& policy) {
    Argv working;
    for (const Json& one : contact_points)
      if (leads_somewhere(one)) working.push_back(text_of(one, "name"));
    const auto delivery_to = [&working](const std::string& name) {
      return contains(working, name) ? Delivery::somebody : Delivery::nobody;
    };
    Delivery by_policy = delivery_to(text_of(policy, "receiver"));
    if (!policy.contains("receiver") ||
        (by_policy == Delivery::nobody && !json_at(policy, {"routes"}).empty()))
      by_policy = Delivery::unknown;
    std::string usual = working.front();
    for (PrometheusRule& rule : rules) {
      rule.delivery = rule.contact_point.empty() ? by_policy : delivery_to(rule.contact_point);
      if (contains(working, rule.contact_point)) usual = rule.contact_point;
      if (rule.delivery != Delivery::somebody)
        add_once(rules_.notes,
                 Text(rule.delivery == Delivery::nobody ? Msg::lim_dead_contact_point
                                                        : Msg::lim_contact_point_unknown));
    }
    if (by_policy != Delivery::somebody) rules_.grafana.contact_point = usual;
  }

  Status add_grafana() {
    ERNSTFALL_TRY(const nlohmann::json folders, grafana_rule_folders(api_));
    GrafanaRules found = translate_grafana_rules(folders, read_source_types());
    const nlohmann::json contact_points = grafana_contact_points(api_).value_or(nlohmann::json());
    const std::size_t first = rules_.seen.size();
    add(std::move(found.translated), delivery_by(contact_points, leads_somewhere),
        Msg::lim_no_contact_point, Msg::lim_contact_point_unknown);
    if (delivery_by(contact_points, leads_somewhere) == Delivery::somebody)
      follow_routing(std::span(rules_.seen).subspan(first), contact_points,
                     grafana_policy(api_).value_or(Json()));
    rules_.untranslated = std::move(found.untranslated);
    if (!rules_.untranslated.empty())
      rules_.notes.push_back(
          {Msg::lim_untranslated,
           {elide(join(pluck(rules_.untranslated, &PrometheusRule::name), ", "), 300)}});
    return {};
  }

  const Cluster& cluster_;
  const MonitoringApi& api_;
  OwnersRules rules_;
  bool has_alerts_ = false;
};

}  // namespace

bool OwnersRules::may_hide_alert_for(Resource resource) const {
  if (has_gaps || contains(untranslated, &PrometheusRule::query, "")) return true;
  std::vector<PrometheusRule> hidden = untranslated;
  std::ranges::copy_if(seen, std::back_inserter(hidden),
                       [](const PrometheusRule& rule) { return !rule.is_alert; });
  return !rules_about(metrics_of(resource), hidden).empty();
}

OwnersRules fetch_rules(const Cluster& cluster, const MonitoringApi& api) {
  return RuleFetcher(cluster, api).fetch();
}

}  // namespace ernstfall

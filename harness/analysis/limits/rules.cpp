// rules: a query is taken as a bag of words, which is enough to choose rules and series for promtool.
#include "harness/analysis/limits/rules.h"

#include <set>

#include "harness/foundation/core/lists.h"

namespace ernstfall {

Argv words_in_query(std::string query) {
  std::ranges::replace_if(
      query,
      [](const char& c) {
        return !is_alphanumeric({&c, 1}, "_:");
      },
      ' ');
  return words_of(query);
}

bool is_only_for_information(const Labels& labels) {
  const auto severity = labels.find("severity");
  return severity != labels.end() && contains(Argv{"info", "none"}, severity->second);
}

std::vector<PrometheusRule> parse_rules(const nlohmann::json& data) {
  std::vector<PrometheusRule> rules;
  for (const auto& group : json_at(data, {"groups"}))
    for (const auto& rule : json_at(group, {"rules"})) {
      const Labels labels = labels_from(json_at(rule, {"labels"}));
      if (is_only_for_information(labels)) continue;
      const auto& lasts = json_at(rule, {"duration"});
      rules.push_back({json_text_at(rule, {"name"}), json_text_at(rule, {"type"}) == "alerting",
                       json_text_at(rule, {"query"}), lasts.is_number() ? lasts.get<double>() : 0,
                       labels});
    }
  return rules;
}

std::vector<PrometheusRule> rules_about(Argv metrics, const std::vector<PrometheusRule>& rules) {
  std::vector<PrometheusRule> found;
  std::vector<bool> taken(rules.size());
  for (std::size_t next = 0; next < metrics.size(); ++next)
    for (std::size_t i = 0; i < rules.size(); ++i) {
      if (taken[i] || rules[i].query.find(metrics[next]) == std::string::npos ||
          !contains(words_in_query(rules[i].query), metrics[next]))
        continue;
      taken[i] = true;
      found.push_back(rules[i]);
      if (!rules[i].is_alert) add_once(metrics, rules[i].name);
    }
  // Most recording rules feed only dashboards, and would cost promtool's time.
  for (std::size_t before = 0; std::exchange(before, found.size()) != found.size();) {
    const Argv read = words_in_query(join(pluck(found, &PrometheusRule::query), " "));
    std::erase_if(found, [&read](const PrometheusRule& rule) {
      return !rule.is_alert && !contains(read, rule.name);
    });
  }
  std::ranges::stable_sort(found, {}, &PrometheusRule::is_alert);
  return found;
}

Argv inputs_of(const std::vector<PrometheusRule>& rules) {
  std::set<std::string> inputs;
  for (const PrometheusRule& rule : rules)
    for (const std::string& word : words_in_query(rule.query)) inputs.insert(word);
  for (const PrometheusRule& rule : rules)
    if (!rule.is_alert) inputs.erase(rule.name);
  return {inputs.begin(), inputs.end()};
}

std::optional<double> promql_seconds(std::string_view text) {
  const std::map<std::string_view, double> unit_s{{"", 1},       {"ms", 1e-3},     {"s", 1},
                                                  {"m", 60},     {"h", 3600},      {"d", 86400},
                                                  {"w", 604800}, {"y", 31'536'000}};
  if (text.empty()) return std::nullopt;
  double sum_s = 0;
  while (!text.empty()) {
    const std::string_view digits = text.substr(0, text.find_first_not_of("0123456789"));
    text.remove_prefix(digits.size());
    const auto unit = unit_s.find(text.substr(0, text.find_first_of("0123456789")));
    const auto number = parse_number<double>(digits);
    if (!number || unit == unit_s.end()) return std::nullopt;
    text.remove_prefix(unit->first.size());
    sum_s += *number * unit->second;
  }
  return sum_s;
}

std::vector<double> spans_in_query_s(const std::string& query) {
  std::vector<double> spans;
  const auto add = [&spans](std::string_view text) {
    if (const auto span_s = promql_seconds(trim(text)); span_s && *span_s > 0)
      spans.push_back(*span_s);
  };
  const Argv pieces = split(query, '[');
  for (std::size_t i = 1; i < pieces.size(); ++i)
    add(std::string_view(pieces[i]).substr(0, pieces[i].find_first_of(":]")));
  const Argv words = words_in_query(query);
  for (std::size_t i = 1; i < words.size(); ++i)
    if (words[i - 1] == "offset") add(words[i]);
  return spans;
}

}  // namespace ernstfall

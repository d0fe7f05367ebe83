// grafana_rules: a rule is a chain of steps that name each other. Each becomes PromQL for its value,
// and the rule fires where the value of its condition is not zero.
#include "harness/analysis/limits/grafana_rules.h"

#include "harness/foundation/core/lists.h"
#include "harness/foundation/core/text.h"

namespace ernstfall {
namespace {

using PromQl = std::optional<std::string>;  // none: it does not translate

constexpr int kMostChainedSteps = 8;

PromQl compared(const PromQl& value, const nlohmann::json& evaluator) {
  struct Comparison {
    std::string_view type;
    const char* form;
    std::size_t numbers;
  };
  static constexpr std::array<Comparison, 10> kComparisons{{
      {"gt", "({0}) > bool {1}", 1},
      {"lt", "({0}) < bool {1}", 1},
      {"gte", "({0}) >= bool {1}", 1},
      {"lte", "({0}) <= bool {1}", 1},
      {"eq", "({0}) == bool {1}", 1},
      {"ne", "({0}) != bool {1}", 1},
      {"within_range", "(({0}) > bool {1}) * (({0}) < bool {2})", 2},
      {"within_range_included", "(({0}) >= bool {1}) * (({0}) <= bool {2})", 2},
      {"outside_range", "(({0}) < bool {1}) + (({0}) > bool {2})", 2},
      {"outside_range_included", "(({0}) <= bool {1}) + (({0}) >= bool {2})", 2},
  }};
  const auto* how = find_by(kComparisons, &Comparison::type, json_text_at(evaluator, {"type"}));
  Argv numbers;
  for (const auto& number : json_at(evaluator, {"params"}))
    if (number.is_number()) numbers.push_back(dump_json(number));
  if (!value || how == nullptr || numbers.size() < how->numbers) return std::nullopt;
  return fmt::format(fmt::runtime(how->form), *value, numbers.front(), numbers[how->numbers - 1]);
}

class StepChain {
 public:
  StepChain(const nlohmann::json& steps, const Labels& source_types)
      : steps_(steps), source_types_(source_types) {}

  bool asks(const std::string& type) const {
    return std::ranges::any_of(steps_, [&](const auto& step) { return source_of(step) == type; });
  }
  std::string all_promql() const {
    Argv queries;
    for (const auto& step : steps_)
      if (source_of(step) == "prometheus") queries.push_back(json_text_at(step, {"model", "expr"}));
    return join(queries, " ");
  }

  PromQl value_of(const std::string& name, int depth = 0) const {
    const nlohmann::json* step = find(name);
    if (step == nullptr || depth > kMostChainedSteps) return std::nullopt;
    if (source_of(*step) == "prometheus") return query_of(*step);
    const auto& model = json_at(*step, {"model"});
    const std::string type = json_text_at(model, {"type"});
    const std::string input = json_text_at(model, {"expression"});
    if (type == "reduce") return reduced(input, json_text_at(model, {"reducer"}), depth);
    if (type == "math") return calculated(input, depth);
    const auto& conditions = json_at(model, {"conditions"});
    if (!conditions.is_array() || conditions.size() != 1) return std::nullopt;
    const auto& evaluator = json_at(conditions[0], {"evaluator"});
    if (type == "threshold") return compared(value_of(input, depth + 1), evaluator);
    const Argv inputs = texts_of(json_at(conditions[0], {"query"}), "params");
    if (type != "classic_conditions" || inputs.empty()) return std::nullopt;
    return compared(
        reduced(inputs.front(), json_text_at(conditions[0], {"reducer", "type"}), depth),
        evaluator);
  }

 private:
  const nlohmann::json* find(const std::string& name) const {
    for (const auto& step : steps_)
      if (json_text_at(step, {"refId"}) == name || "$" + json_text_at(step, {"refId"}) == name)
        return &step;
    return nullptr;
  }

  std::string source_of(const nlohmann::json& step) const {
    const auto known = source_types_.find(json_text_at(step, {"datasourceUid"}));
    if (known != source_types_.end()) return known->second;
    const std::string type = json_text_at(step, {"model", "datasource", "type"});
    return type.empty() && !json_text_at(step, {"model", "expr"}).empty() ? "prometheus" : type;
  }

  static std::int64_t range_s(const nlohmann::json& step) {
    return json_integer_at(step, {"relativeTimeRange", "from"}).value_or(0);
  }

  static PromQl query_of(const nlohmann::json& step) {
    std::string query = json_text_at(step, {"model", "expr"});
    for (const char* macro : {"[$__rate_interval]", "[$__interval]"})
      query = replace_all(query, macro, "[1m]");
    query = replace_all(query, "[$__range]", fmt::format("[{}s]", range_s(step)));
    if (query.empty() || query.find("$__") != std::string::npos ||
        json_integer_at(step, {"relativeTimeRange", "to"}).value_or(0) != 0)
      return std::nullopt;
    return query + "\n";  // it may end in a comment
  }

  // A sum or a count depends on the width of Grafana's steps.
  PromQl reduced(const std::string& input, const std::string& reducer, int depth) const {
    PromQl value = value_of(input, depth + 1);
    if (!value || reducer == "last") return value;
    if (!contains(Argv{"mean", "avg", "min", "max"}, reducer)) return std::nullopt;
    const nlohmann::json& step = *find(input);
    if (source_of(step) != "prometheus") return std::nullopt;
    const auto& model = json_at(step, {"model"});
    if (flag_of(model, "instant") && !flag_of(model, "range")) return value;
    return fmt::format("{}_over_time(({})[{}s:1m])", reducer == "mean" ? "avg" : reducer, *value,
                       std::max<std::int64_t>(60, range_s(step)));
  }

  // Only arithmetic and comparisons on one step: Grafana joins several by other rules than PromQL.
  PromQl calculated(std::string formula, int depth) const {
    const std::size_t begin = formula.find('$');
    if (begin == std::string::npos) return std::nullopt;
    const bool has_braces = formula.compare(begin, 2, "${") == 0;
    const std::size_t name_at = begin + (has_braces ? 2 : 1);
    const std::string name = formula.substr(
        name_at, formula.find_first_of(has_braces ? "}" : " <>=!+-*/%()", name_at) - name_at);
    formula = replace_all(formula, has_braces ? "${" + name + "}" : "$" + name, "@");
    const PromQl value = value_of(name, depth + 1);
    if (!value || formula.find_first_not_of("@ 0123456789.e+-*/()<>=") != std::string::npos ||
        formula.find("**") != std::string::npos)
      return std::nullopt;
    std::string query;
    for (std::size_t i = 0; i < formula.size(); ++i) {
      query += formula[i] == '@' ? "(" + *value + ")" : std::string(1, formula[i]);
      if (contains(std::string_view("<>="), formula[i]) && formula[i + 1] != '=') query += " bool ";
    }
    return query;
  }

  const nlohmann::json& steps_;
  const Labels& source_types_;
};

void translate_rule(const nlohmann::json& rule, double interval_s, const Labels& source_types,
                    GrafanaRules& rules) {
  const auto& alert = json_at(rule, {"grafana_alert"});
  const StepChain steps(json_at(alert, {"data"}), source_types);
  const Labels labels = labels_from(json_at(rule, {"labels"}));
  if (!alert.is_object() || flag_of(alert, "is_paused") || json_at(alert, {"record"}).is_object() ||
      is_only_for_information(labels) || steps.asks("loki"))
    return;
  // A group that is evaluated less often than once a minute may notice that much later.
  const double for_s =
      promql_seconds(json_text_at(rule, {"for"})).value_or(0) + std::max(0.0, interval_s - 60);
  const std::string title = json_text_at(alert, {"title"});
  if (const PromQl condition = steps.value_of(json_text_at(alert, {"condition"})))
    rules.translated.push_back({title,
                                true,
                                fmt::format("({}) != 0", *condition),
                                for_s,
                                {},
                                Delivery::unknown,
                                json_text_at(alert, {"notification_settings", "receiver"})});
  else
    rules.untranslated.push_back({title, true, steps.all_promql()});
}

}  // namespace

GrafanaRules translate_grafana_rules(const nlohmann::json& folders, const Labels& source_types) {
  GrafanaRules rules;
  for (const auto& groups : folders)
    for (const auto& group : groups)
      for (const auto& rule : json_at(group, {"rules"}))
        translate_rule(rule, promql_seconds(json_text_at(group, {"interval"})).value_or(0),
                       source_types, rules);
  return rules;
}

}  // namespace ernstfall

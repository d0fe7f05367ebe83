// alerts: promtool prints a result only where a test fails, so the test expects that no alert fires.
#include "harness/limits/alerts.h"

#include "harness/core/files.h"
#include "harness/core/lists.h"
#include "harness/process/tool.h"

namespace ernstfall {
namespace {

constexpr std::size_t kMaxInputSeries = 1000;

Argv words_in_query(std::string query) {
  std::ranges::replace_if(
      query,
      [](const char& c) {
        return !is_alphanumeric({&c, 1}, "_:");
      },
      ' ');
  return words_of(query);
}

// Alerts are named by their number, so that nothing the owner wrote is in promtool's answer.
nlohmann::json rules_to_try(const std::vector<PrometheusRule>& rules) {
  auto list = nlohmann::json::array();
  for (const PrometheusRule& rule : rules)
    if (rule.is_alert)
      list.push_back({{"alert", fmt::format("rule{}", list.size())},
                      {"expr", rule.query},
                      {"for", fmt::format("{:.0f}s", rule.for_s)}});
    else
      list.push_back({{"record", rule.name}, {"expr", rule.query}, {"labels", rule.labels}});
  return {{"groups", {{{"name", "all"}, {"rules", list}}}}};
}

// An alert that fires during the rest says nothing about the approach.
nlohmann::json test_of_silence(const nlohmann::json& input, const Approach& approach) {
  const nlohmann::json question{
      {"expr",
       fmt::format(
           R"(min by (alertname) (min_over_time((ALERTS{{alertstate="firing"}} * time())[{}m:{}m]) > {}))",
           approach.end_at_min(), approach.evaluation_min, approach.rest_min * 60)},
      {"eval_time", fmt::format("{}m", approach.end_at_min())}};
  return {{"rule_files", {"rules.json"}},
          {"evaluation_interval", fmt::format("{}m", approach.evaluation_min)},
          {"tests",
           {{{"interval", "1m"},
             {"input_series", input},
             {"promql_expr_test", nlohmann::json::array({question})}}}}};
}

Result<ProcessResult> run_promtool(const nlohmann::json& rules, const nlohmann::json& test,
                                   Deadline deadline, const std::stop_token& stop) {
  namespace fs = std::filesystem;
  std::error_code ec;
  ERNSTFALL_TRY(const fs::path folder,
                make_unique_folder(fs::temp_directory_path(ec),
                                   fmt::format("ernstfall-rules-{:x}", random_bits())));
  auto ran = [&]() -> Result<ProcessResult> {
    ERNSTFALL_CHECK(write_file_atomic(folder / "rules.json", dump_json(rules), 0600));
    ERNSTFALL_CHECK(write_file_atomic(folder / "test.json", dump_json(test), 0600));
    return run_tool({"promtool", "test", "rules", folder / "test.json"}, {{"TMPDIR", folder}},
                    "prometheus", deadline, stop);
  }();
  fs::remove_all(folder, ec);
  return ran;
}

// From 'got: {alertname="rule0"} 7.8E+05, {alertname="rule2"} 6E+04'.
Result<FirstWarning> first_warning(const ProcessResult& ran,
                                   const std::vector<PrometheusRule>& rules,
                                   const Approach& approach) {
  FirstWarning first;
  if (ran.ok()) return first;
  const std::string said = ran.out + ran.err;
  for (std::size_t i = 0; i < rules.size(); ++i) {
    const std::string mark = fmt::format(R"({{alertname="rule{}"}} )", i);
    const std::size_t at = said.find(mark);
    if (at == std::string::npos) continue;
    const double before_s =
        approach.limit_at_min() * 60 - std::strtod(said.c_str() + at + mark.size(), nullptr);
    if (first.alert.empty() || before_s > first.before_s) first = {rules[i].name, before_s};
  }
  if (first.alert.empty()) return fail_at(Errc::protocol, "promtool", "{}", ran.summary());
  return first;
}

}  // namespace

std::vector<PrometheusRule> parse_rules(const nlohmann::json& data) {
  std::vector<PrometheusRule> rules;
  for (const auto& group : json_at(data, {"groups"}))
    for (const auto& rule : json_at(group, {"rules"})) {
      if (contains(Argv{"info", "none"}, json_text_at(rule, {"labels", "severity"}))) continue;
      const auto& lasts = json_at(rule, {"duration"});
      rules.push_back({json_text_at(rule, {"name"}), json_text_at(rule, {"type"}) == "alerting",
                       json_text_at(rule, {"query"}), lasts.is_number() ? lasts.get<double>() : 0,
                       labels_from(json_at(rule, {"labels"}))});
    }
  return rules;
}

std::vector<PrometheusRule> rules_about(Argv metrics, const std::vector<PrometheusRule>& rules) {
  std::vector<PrometheusRule> found;
  std::vector<bool> taken(rules.size());
  for (std::size_t next = 0; next < metrics.size(); ++next)
    for (std::size_t i = 0; i < rules.size(); ++i) {
      if (taken[i] || !contains(words_in_query(rules[i].query), metrics[next])) continue;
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
  return found;
}

Argv inputs_of(const std::vector<PrometheusRule>& rules) {
  Argv inputs;
  for (const PrometheusRule& rule : rules)
    for (const std::string& word : words_in_query(rule.query))
      if (!contains(rules, &PrometheusRule::name, word)) add_once(inputs, word);
  return inputs;
}

Result<AlertVerdict> judge_alerts(const WatchedLimit& watched,
                                  const std::vector<PrometheusRule>& rules,
                                  std::vector<ExportedSeries> series, Deadline deadline,
                                  const std::stop_token& stop) {
  const std::vector<PrometheusRule> own = rules_about(metrics_of(watched.row->resource), rules);
  AlertVerdict verdict;
  if (own.empty()) return verdict;
  const Argv inputs = inputs_of(own);
  std::erase_if(series, [&](const ExportedSeries& one) {
    return !contains(inputs, one.metric) || !watched.concerns(one);
  });
  if (series.size() > kMaxInputSeries)
    return fail(Errc::unsupported, "the rules read {} series, and at most {} are replayed",
                series.size(), kMaxInputSeries);
  const auto judge = [&](const Approach& approach) -> Result<FirstWarning> {
    ERNSTFALL_TRY(
        const ProcessResult ran,
        run_promtool(rules_to_try(own),
                     test_of_silence(approach_series(watched, series, approach), approach),
                     deadline, stop));
    return first_warning(ran, own, approach);
  };
  ERNSTFALL_TRY(verdict.slow, judge(kSlowApproach));
  ERNSTFALL_TRY(verdict.fast, judge(kFastApproach));
  return verdict;
}

}  // namespace ernstfall

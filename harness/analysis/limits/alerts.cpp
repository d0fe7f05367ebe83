// alerts: promtool prints a result only where a test fails, so the test expects that no alert fires.
// Each evaluation costs it time. So a survey in long steps finds the earliest alerts, and only those
// are replayed in short steps, around that moment.
#include "harness/analysis/limits/alerts.h"

#include <cmath>
#include <numeric>

#include "harness/foundation/core/files.h"
#include "harness/foundation/core/lists.h"
#include "harness/foundation/process/tool.h"

namespace ernstfall {
namespace {

constexpr std::size_t kMaxInputSeries = 1000;

using Rules = std::vector<PrometheusRule>;
// The minute of the approach in which an alert first fires, by its index in the rules.
using Firings = std::map<std::size_t, int>;

// A stretch of an approach, in its minutes.
struct Replay {
  int from_min = 0;
  int watch_from_min = 0;
  int to_min = 0;
  int step_min = 1;
};

// Alerts are named by their number, so that nothing the owner wrote is in promtool's answer.
nlohmann::json rules_to_try(const Rules& rules, const Firings* only) {
  auto list = nlohmann::json::array();
  for (std::size_t i = 0; i < rules.size(); ++i)
    if (const PrometheusRule& rule = rules[i]; !rule.is_alert)
      list.push_back({{"record", rule.name}, {"expr", rule.query}, {"labels", rule.labels}});
    else if (only == nullptr || only->contains(i))
      list.push_back({{"alert", fmt::format("rule{}", i)},
                      {"expr", rule.query},
                      {"for", fmt::format("{:.0f}s", rule.for_s)}});
  return {{"groups", {{{"name", "all"}, {"rules", list}}}}};
}

nlohmann::json test_of_silence(const nlohmann::json& input, const Replay& replay, int sample_s) {
  const nlohmann::json question{
      {"expr",
       fmt::format(
           R"(min by (alertname) (min_over_time((ALERTS{{alertstate="firing"}} * time())[{}m:{}m])))",
           replay.to_min - replay.watch_from_min, replay.step_min)},
      {"eval_time", fmt::format("{}m", replay.to_min - replay.from_min)}};
  return {{"rule_files", {"rules.json"}},
          {"evaluation_interval", fmt::format("{}m", replay.step_min)},
          {"tests",
           {{{"interval", fmt::format("{}s", sample_s)},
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
Result<Firings> firings_in(const ProcessResult& ran, std::size_t rules, const Replay& replay) {
  Firings firings;
  if (ran.ok()) return firings;
  const std::string said = ran.out + ran.err;
  for (std::size_t i = 0; i < rules; ++i) {
    const std::string mark = fmt::format(R"({{alertname="rule{}"}} )", i);
    if (const std::size_t at = said.find(mark); at != std::string::npos)
      firings[i] =
          replay.from_min +
          static_cast<int>(std::lround(std::strtod(said.c_str() + at + mark.size(), nullptr) / 60));
  }
  if (firings.empty()) return fail_at(Errc::protocol, "promtool", "{}", ran.summary());
  return firings;
}

// A range needs two samples, and since Prometheus 3 one at its very start does not count.
int sample_interval_s(const Rules& rules) {
  int interval_s = 60;
  for (const PrometheusRule& rule : rules)
    for (const double span_s : spans_in_query_s(rule.query))
      for (const int shorter_s : {30, 15})
        if (span_s < 2 * interval_s) interval_s = std::min(interval_s, shorter_s);
  return interval_s;
}

// Long steps would leave too few samples of a recorded series for a range over it.
bool reads_range_of_recording(const Rules& rules) {
  return std::ranges::any_of(rules, [&rules](const PrometheusRule& rule) {
    const Argv words = words_in_query(rule.query);
    return !spans_in_query_s(rule.query).empty() &&
           std::ranges::any_of(rules, [&words](const PrometheusRule& other) {
             return !other.is_alert && contains(words, other.name);
           });
  });
}

class AlertJudge {
 public:
  AlertJudge(const WatchedLimit& watched, const Rules& rules,
             const std::vector<ExportedSeries>& series, Deadline deadline,
             const std::stop_token& stop)
      : watched_(watched), rules_(rules), series_(series), deadline_(deadline), stop_(stop) {}

  Result<FirstWarning> first_warning(const Approach& approach) const {
    const int step_min =
        reads_range_of_recording(rules_) ? approach.evaluation_min : approach.survey_min;
    const int end_min = round_down(approach.end_at_min(), step_min);
    ERNSTFALL_TRY(Firings firings, replay(approach, {0, 0, end_min, step_min}, nullptr));
    // An alert that fires during the rest says nothing about the approach.
    std::erase_if(firings, [&](const auto& one) { return one.second <= approach.rest_min; });
    const auto is_lost = [this](const auto& one) {
      return rules_[one.first].delivery == Delivery::nobody;
    };
    if (!std::ranges::all_of(firings, is_lost)) std::erase_if(firings, is_lost);
    if (firings.empty()) return FirstWarning();
    if (step_min > approach.evaluation_min) {
      ERNSTFALL_TRY(firings, refine(approach, std::move(firings)));
    }
    const auto [index, at_min] = earliest(firings);
    return FirstWarning{rules_[index].name, 60.0 * (approach.limit_at_min() - at_min),
                        rules_[index].delivery};
  }

 private:
  static int round_down(int minutes, int step_min) { return minutes / step_min * step_min; }
  static std::pair<std::size_t, int> earliest(const Firings& firings) {
    return *std::ranges::min_element(firings, {}, &Firings::value_type::second);
  }

  Result<Firings> replay(const Approach& approach, const Replay& part, const Firings* only) const {
    const int sample_s = sample_interval_s(rules_);
    const auto input =
        approach_series(watched_, series_, approach, {part.from_min, part.to_min, sample_s});
    ERNSTFALL_TRY(const ProcessResult ran,
                  run_promtool(rules_to_try(rules_, only), test_of_silence(input, part, sample_s),
                               deadline_, stop_));
    return firings_in(ran, rules_.size(), part);
  }

  // The survey is late by less than two of its steps: one for the condition, and one for `for`.
  Result<Firings> refine(const Approach& approach, Firings surveyed) const {
    const int to_min = earliest(surveyed).second;
    const int slack_min = 2 * approach.survey_min;
    std::erase_if(surveyed, [&](const auto& one) { return one.second >= to_min + slack_min; });
    double recorded_s = 0;
    double longest_s = 0;
    for (std::size_t i = 0; i < rules_.size(); ++i) {
      const std::vector<double> spans = spans_in_query_s(rules_[i].query);
      const double past_s = std::accumulate(spans.begin(), spans.end(), rules_[i].for_s);
      if (!rules_[i].is_alert) recorded_s = std::max(recorded_s, past_s);
      if (surveyed.contains(i)) longest_s = std::max(longest_s, past_s);
    }
    const int watch_from_min = std::max(0, to_min - slack_min);
    const double from_min = std::max(0.0, watch_from_min - (longest_s + recorded_s) / 60);
    const Replay part{round_down(static_cast<int>(from_min), approach.evaluation_min),
                      watch_from_min, to_min, approach.evaluation_min};
    ERNSTFALL_TRY(const Firings exact, replay(approach, part, &surveyed));
    if (!exact.empty()) return exact;
    // The condition comes and goes, and the survey happened to miss its gaps.
    ERNSTFALL_TRY(
        const Firings whole,
        replay(approach, {0, approach.rest_min, approach.end_at_min(), approach.evaluation_min},
               &surveyed));
    if (whole.empty())
      return fail(Errc::unsupported, "{} fires or not, depending on how often it is evaluated",
                  rules_[surveyed.begin()->first].name);
    return whole;
  }

  const WatchedLimit& watched_;
  const Rules& rules_;
  const std::vector<ExportedSeries>& series_;
  Deadline deadline_;
  const std::stop_token& stop_;
};

}  // namespace

Result<AlertVerdict> judge_alerts(const WatchedLimit& watched,
                                  const std::vector<PrometheusRule>& rules,
                                  std::vector<ExportedSeries> series, Deadline deadline,
                                  const std::stop_token& stop) {
  AlertVerdict verdict;
  if (rules.empty()) return verdict;
  const Argv inputs = inputs_of(rules);
  std::erase_if(series, [&](const ExportedSeries& one) {
    return !contains(inputs, one.metric) || !watched.concerns(one);
  });
  if (series.size() > kMaxInputSeries)
    return fail(Errc::unsupported, "the rules read {} series, and at most {} are replayed",
                series.size(), kMaxInputSeries);
  const AlertJudge judge(watched, rules, series, deadline, stop);
  ERNSTFALL_TRY(verdict.slow, judge.first_warning(kSlowApproach));
  ERNSTFALL_TRY(verdict.fast, judge.first_warning(kFastApproach));
  return verdict;
}

}  // namespace ernstfall

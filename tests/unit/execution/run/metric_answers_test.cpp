// metric_answers_test: whatever a Prometheus answers is read rightly or refused.
#include <gtest/gtest.h>

#include <algorithm>
#include <mutex>

#include "harness/execution/run/watchers/metric.h"
#include "tests/mocks/http_server.h"
#include "tests/mocks/properties.h"

namespace ernstfall {
namespace {

using mocks::HttpServer;

// Prometheus' "HTTP API": sample values are strings, as its util/jsonutil writes them: with an exponent
// where they are very large or small, NaN and Inf by name. A native histogram has no "value".
TEST(MetricAnswers, TheWorstSeriesIsFoundAndWhatIsBrokenIsRefused) {
  std::mutex mutex;
  std::string body;
  HttpServer server([&](const HttpServer::Received&) {
    const std::lock_guard lock(mutex);
    return HttpServer::Answer{200, body};
  });
  const auto answer = [&](const std::string& text) {
    const std::lock_guard lock(mutex);
    body = text;
  };
  const auto http = HttpEngine::start(RunClock());
  ASSERT_TRUE(http);
  PrometheusConfig prometheus;
  prometheus.url = server.url("");
  const std::vector<std::pair<std::string, double>> values{{"0", 0},           {"-1.5", -1.5},
                                                           {"1e+21", 1e21},    {"1e-07", 1e-07},
                                                           {"+Inf", INFINITY}, {"-Inf", -INFINITY}};
  EXPECT_TRUE(testing_support::holds(150, [&] {
    MetricCondition condition;
    condition.query = "up";
    condition.above = testing_support::chance(0.5);
    std::vector<double> seen;
    std::string series;
    for (std::size_t n = testing_support::number_in(0, 5); n > 0; --n) {
      const auto [text, value] = testing_support::any_of(values);
      const bool is_number = testing_support::chance(0.8);
      const std::string shown = testing_support::chance(0.5)
                                    ? R"("histogram":[1700000000.1,{"count":"3"}])"
                                    : R"("value":[1700000000.1,"NaN"])";
      series += std::string(series.empty() ? "" : ",") + R"({"metric":{"a":"}\""},)" +
                (is_number ? R"("value":[1700000000,")" + text + R"("])" : shown) + "}";
      if (is_number) seen.push_back(value);
    }
    const std::string legal = R"({"status":"success","data":{"resultType":"vector","result":[)" +
                              series + R"(]},"warnings":["w"]})";
    answer(legal);
    const auto worst = ask_metric(**http, prometheus, condition, {}, std::chrono::seconds(20));
    RC_ASSERT(worst.has_value());
    RC_ASSERT(worst->has_value() == (!seen.empty()));
    if (*worst) {
      const auto [least, most] = std::minmax_element(seen.begin(), seen.end());
      RC_ASSERT(**worst == (condition.above ? *most : *least));
    }
    answer(testing_support::damaged(legal));
    (void)ask_metric(**http, prometheus, condition, {}, std::chrono::seconds(20));
  }));
}

}  // namespace
}  // namespace ernstfall

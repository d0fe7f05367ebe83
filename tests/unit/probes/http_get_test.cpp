// http_get_test: asking for a page of the service, through the ingress and at one node.
#include <curl/curl.h>
#include <gmock/gmock.h>

#include "probes/service_request.h"
#include "tests/mocks/http_server.h"
#include "tests/unit/probes/http_testing.h"
#include "tests/unit/probes/probe_testing.h"

namespace ernstfall {
namespace {

using http_testing::faulty;
using http_testing::kProbeTimeout;
using mocks::HttpServer;
using probe_testing::ProbeBench;
using std::chrono::milliseconds;
using std::chrono::seconds;
using testing::HasSubstr;
using Answer = HttpServer::Answer;
using Fault = HttpServer::Answer::Fault;

class HttpGetTest : public ProbeBench {
 protected:
  void serve(Answer answer) {
    server_.emplace([answer](const HttpServer::Received&) { return answer; });
    cluster_.service->url = server_->url();
  }
  Sample first_sample(const ProbeSpec& spec) {
    const auto runner = start({spec});
    EXPECT_TRUE(runner.has_value());
    Sample found;
    EXPECT_TRUE(history_.wait_for([&](const std::vector<Sample>& samples) {
      for (const Sample& sample : samples)
        if (was_asked(sample.outcome)) return found = sample, true;
      return false;
    }));
    (*runner)->stop();
    return found;
  }
  std::optional<HttpServer> server_;
};

TEST_F(HttpGetTest, AGoodPage) {
  serve({200, R"({"installed":true})"});
  const Sample sample =
      first_sample(spec("http.get", 20, seconds(30), {{"contains", text("\"installed\":true")}}));
  EXPECT_EQ(sample.outcome, Outcome::ok);
  EXPECT_EQ(sample.code, 200);
  EXPECT_EQ(sample.detail, "");
  EXPECT_LE(sample.scheduled, sample.started);
  EXPECT_LT(sample.started, sample.ended);
  const HttpServer::Received received = server_->received().front();
  EXPECT_EQ(received.target, "/status.php");
  EXPECT_EQ(received.header("authorization"), "") << "a page needs no credentials";
  EXPECT_EQ(server_->connections(), server_->received().size()) << "a connection for each";
  const History history = recorded();
  ASSERT_EQ(history.sources.size(), 1U);
  EXPECT_EQ(history.sources[0].kind, "http.get");
  EXPECT_EQ(history.sources[0].node, "");
  EXPECT_EQ(history.sources[0].period_ns, 50 * kNsPerMs);
}

TEST_F(HttpGetTest, EveryWrongAnswer) {
  serve({503});
  Sample sample = first_sample(spec("http.get", 20, seconds(30)));
  EXPECT_EQ(sample.outcome, Outcome::failed);
  EXPECT_EQ(sample.code, 503);
  EXPECT_EQ(sample.detail, "unavailable");
}

TEST_F(HttpGetTest, Refused) {
  serve({200});
  server_->go_away();
  const Sample sample = first_sample(spec("http.get", 20, seconds(30)));
  EXPECT_EQ(sample.outcome, Outcome::failed);
  EXPECT_EQ(sample.code, -CURLE_COULDNT_CONNECT);
  EXPECT_EQ(sample.detail, "no connection: Connection refused");
}

TEST_F(HttpGetTest, Timeout) {
  serve(faulty(Fault::hang));
  const Sample sample = first_sample(spec("http.get", 20, kProbeTimeout));
  EXPECT_EQ(sample.outcome, Outcome::timeout);
  EXPECT_EQ(sample.code, -CURLE_OPERATION_TIMEDOUT);
  EXPECT_GE(sample.ended - sample.scheduled, kProbeTimeout.count());
}

TEST_F(HttpGetTest, LogsInWhenAsked) {
  serve({200});
  const ParamValue yes{ParamValue::Kind::boolean, "true", 1};
  EXPECT_EQ(first_sample(spec("http.get", 20, seconds(30), {{"login", yes}})).outcome, Outcome::ok);
  EXPECT_EQ(server_->received().front().header("authorization"), "Basic YW5uIGI6aHVudGVyMg==");
  cluster_.service->user.clear();
  const auto nobody = start({spec("http.get", 20, seconds(30), {{"login", yes}})});
  ASSERT_FALSE(nobody.has_value());
  EXPECT_THAT(nobody.error().what, HasSubstr("names no `user`"));
}

TEST_F(HttpGetTest, TheSamePageIsAskedPastTheIngressAndIsAboutTheNode) {
  serve({200});
  cluster_.nodes.resize(2);
  cluster_.nodes[0].name = "load";
  cluster_.nodes[1].name = "prod";
  cluster_.service->direct_urls["prod"] = server_->url("/base/");
  cluster_.service->url = "http://ingress.invalid/";
  cluster_.service->resolve_address = "192.0.2.1";
  const ProbeSpec page = spec("http.get", 1, seconds(5), {{"path", text("/page")}});
  const std::vector<ProbeSpec> both = with_direct_pages({page}, cluster_);
  ASSERT_EQ(both.size(), 2U);
  const Sample sample = first_sample(both[1]);
  EXPECT_EQ(sample.outcome, Outcome::ok) << sample.detail;
  EXPECT_EQ(server_->received().front().target, "/base/page");
  const History history = recorded();
  ASSERT_EQ(history.sources.size(), 1U) << "load has no URL of its own";
  EXPECT_EQ(history.sources[0].node, "prod");
  EXPECT_EQ(service_rank(history.sources[0]), 0) << "it is no evidence that users are served";
  // Once is enough, and without a page or a URL there is nothing to ask.
  EXPECT_EQ(with_direct_pages(both, cluster_).size(), 2U);
  EXPECT_EQ(with_direct_pages({spec("webdav.write", 1, seconds(5))}, cluster_).size(), 1U);
  cluster_.service->direct_urls.clear();
  EXPECT_EQ(with_direct_pages({page}, cluster_).size(), 1U);
}

TEST_F(HttpGetTest, WhatCannotBeAskedIsSaidAtOnce) {
  serve({200});
  cluster_.service.reset();
  const auto none = start({spec("http.get", 20, kProbeTimeout)});
  ASSERT_FALSE(none.has_value());
  EXPECT_THAT(none.error().what, HasSubstr("needs a `service:`"));
}

TEST_F(HttpGetTest, SlotsThatWouldPileUpAreMissed) {
  serve(faulty(Fault::hang));
  cluster_.service->url = server_->url();
  // At most 200 Hz * 50 ms + margin are in flight while the engine ends each one in time. A `done`
  // that stands still keeps it from that.
  std::mutex gate;
  std::unique_lock closed(gate);
  HttpRequest stopper;
  stopper.url = "bad://";
  ASSERT_TRUE(
      http_->submit(stopper, [&](const HttpResponse&) { const std::lock_guard lock(gate); }));
  const auto runner = start({spec("http.get", 200, milliseconds(50))});
  ASSERT_TRUE(runner.has_value());
  EXPECT_TRUE(history_.wait_for([](const std::vector<Sample>& samples) {
    return !samples.empty() &&
           samples.back().detail == "too many requests of this probe are in flight";
  }));
  closed.unlock();
  (*runner)->stop();
}

TEST_F(HttpGetTest, WhatWeCancelIsMissedAndNotAnOutage) {
  serve(faulty(Fault::hang));
  const auto runner = start({spec("http.get", 20, seconds(30))});
  ASSERT_TRUE(runner.has_value());
  while (server_->received().empty()) std::this_thread::sleep_for(std::chrono::milliseconds(1));
  http_->cancel_all();
  EXPECT_TRUE(history_.wait_for([](const std::vector<Sample>& samples) {
    for (const Sample& sample : samples)
      if (sample.detail == "cancelled") return true;
    return false;
  }));
  http_->cancel_all();
  server_->go_away();  // ends what was asked since
  (*runner)->stop();
  const History history = recorded();
  for (const Sample& sample : history.samples) {
    if (sample.detail == "cancelled") {
      EXPECT_EQ(sample.outcome, Outcome::missed);
    }
  }
}

}  // namespace
}  // namespace ernstfall

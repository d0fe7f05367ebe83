// service_facts_test: what a service's answers come to, asked over HTTP as `check` does.
#include <gmock/gmock.h>

#include <cstdlib>

#include "harness/execution/facts/read_facts.h"
#include "tests/mocks/http_server.h"

namespace ernstfall {
namespace {

using mocks::HttpServer;

ServiceFacts asked(const HttpServer::Answer& files) {
  const HttpServer server([&files](const HttpServer::Received& request) {
    return request.method == "PROPFIND" ? files : HttpServer::Answer{404, "404 page not found"};
  });
  ::setenv("ERNSTFALL_TEST_PASSWORD", "secret", 1);
  ServiceConfig config;
  config.url = server.url();
  config.user = "probe";
  config.password = {SecretRef::Kind::environment, "ERNSTFALL_TEST_PASSWORD"};
  return read_service(config, std::chrono::seconds(20), real_world(), {});
}

TEST(ServiceFactsOf, AnAnswerByWebdavIsItsStatus) {
  EXPECT_EQ(*asked({.status = 207}).login, 207);
  EXPECT_EQ(*asked({.status = 401}).login, 401);
  const ServiceFacts nobody = asked({.status = 404});
  EXPECT_EQ(*nobody.login, 404);
  EXPECT_EQ(*nobody.page, 404);
  EXPECT_EQ(*nobody.health, 404);
}

TEST(ServiceFactsOf, AnApologyWithStatus200IsUnhealthy) {
  const HttpServer server([](const HttpServer::Received&) {
    return HttpServer::Answer{200, "Sorry"};
  });
  ServiceConfig config;
  config.url = server.url();
  EXPECT_NE(read_service(config, std::chrono::seconds(20), real_world(), {}).unhealthy, "");
}

TEST(ServiceFactsOf, AnUntrustedCertificateIsNotAMissingAnswer) {
  const auto answer = [](const HttpServer::Received&) { return HttpServer::Answer{200}; };
  ServiceConfig config;
  {
    const HttpServer server(answer, {.tls = mocks::make_tls_identity("127.0.0.1")});
    config.url = server.url();
    const Error error =
        read_service(config, std::chrono::seconds(20), real_world(), {}).page.error();
    EXPECT_NE(error.code, Errc::unreachable);
    EXPECT_THAT(error.what, testing::HasSubstr("service.ca"));
  }
  EXPECT_EQ(read_service(config, std::chrono::seconds(20), real_world(), {}).page.error().code,
            Errc::unreachable);
}

TEST(ServiceFactsOf, MaintenanceAndARateLimitMeanWhatTheyMeanToTheProbes) {
  const auto answered = [](const HttpServer::Answer& answer) {
    const HttpServer server([&answer](const HttpServer::Received&) { return answer; });
    ServiceConfig config;
    config.url = server.url();
    return read_service(config, std::chrono::seconds(20), real_world(), {});
  };
  EXPECT_EQ(answered({503, R"({"installed":true,"maintenance":true})"}).meaning,
            Meaning::maintenance);
  EXPECT_EQ(answered({503, "Service Unavailable"}).meaning, Meaning::answered);
  const ServiceFacts limited = answered({429});
  EXPECT_EQ(limited.meaning, Meaning::turned_away);
  EXPECT_EQ(limited.page.error().code, Errc::busy);
}

// Whether the user gets in is not known then, and what was seen instead is.
TEST(ServiceFactsOf, APageForPeopleIsNoAnswer) {
  const auto form = asked({.status = 200,
                           .body = R"(<form><input type="password"></form>)",
                           .headers = {"Content-Type: text/html"}});
  ASSERT_FALSE(form.login);
  EXPECT_EQ(form.login.error().what, "PROPFIND: 200, a login form");
  EXPECT_EQ(asked({.status = 200, .headers = {"Content-Type: text/html"}}).login.error().what,
            "PROPFIND: 200, text/html");
  const auto elsewhere =
      asked({.status = 302, .headers = {"Location: https://login.example/sign-in?state=s3cret"}});
  ASSERT_FALSE(elsewhere.login);
  EXPECT_EQ(elsewhere.login.error().what, "PROPFIND: 302, to https://login.example/sign-in");
}

}  // namespace
}  // namespace ernstfall

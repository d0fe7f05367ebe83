// login_provider_test: how the provider is found, and what its answers come to.
#include "probes/login_provider.h"

#include <gmock/gmock.h>

#include <map>

#include "harness/foundation/core/files.h"
#include "tests/mocks/http_server.h"
#include "tests/mocks/temp_folder.h"

namespace ernstfall {
namespace login_provider_test {
namespace {

using mocks::HttpServer;
using State = LoginProvider::State;
using Pages = std::map<std::string, HttpServer::Answer>;

constexpr const char* kDiscovery = "/realm/.well-known/openid-configuration";

HttpServer::Script serving(const Pages& pages) {
  return [&pages](const HttpServer::Received& request) {
    EXPECT_EQ(request.header("authorization"), "");
    const auto page = pages.find(request.target.substr(0, request.target.find('?')));
    return page == pages.end() ? HttpServer::Answer{404} : page->second;
  };
}

class LoginProviderOf : public testing::Test {
 protected:
  LoginProviderOf() {
    name_in_webfinger(issuer_);
    provider_pages_[kDiscovery].body = R"({"jwks_uri": ")" + issuer_ + R"(/keys"})";
    provider_pages_["/realm/keys"].body = R"({"keys": [{"kty": "RSA"}]})";
    config_.url = service_.url();
    config_.user = "probe";
  }
  // As OpenCloud 6.2 answers, here and below.
  void name_in_webfinger(const std::string& issuer) {
    service_pages_["/.well-known/webfinger"].body =
        R"({"links":[{"rel":"http://openid.net/specs/connect/1.0/issuer","href":")" + issuer +
        "\"}]}";
  }
  Result<LoginProvider> asked() const {
    return ask_login_provider(**HttpEngine::start(RunClock{}), config_,
                              Deadline::after(std::chrono::seconds(30)), {});
  }

  Pages service_pages_;
  Pages provider_pages_;
  HttpServer service_{serving(service_pages_)};
  HttpServer provider_{serving(provider_pages_)};
  const std::string issuer_ = provider_.url("/realm");
  ServiceConfig config_;
};

TEST_F(LoginProviderOf, IsFoundInEachWayThatClientsTake) {
  EXPECT_EQ(asked().value().state, State::works);
  for (const auto& [path, body] :
       {std::pair{"/config.json", R"({"openIdConnect":{"authority":")" + issuer_ + "\"}}"},
        std::pair{"/.well-known/openid-configuration", R"({"issuer":")" + issuer_ + "\"}"}}) {
    service_pages_ = {{path, {200, body}}};
    EXPECT_EQ(asked().value().issuer, issuer_) << path;
  }
  service_pages_ = {{"/.well-known/openid-configuration", {500}}};
  EXPECT_EQ(asked().value().state, State::broken) << "the service asks its provider for that page";
  service_pages_ = {{"/config.json", {200, "<html>files</html>"}}};
  EXPECT_EQ(asked().error().code, Errc::unsupported);
}

TEST_F(LoginProviderOf, IsOnlyEverAPlainWebAddress) {
  for (const char* issuer : {"file:///etc/passwd", "https://me:secret@127.0.0.1/", "http://a b/"}) {
    name_in_webfinger(issuer);
    EXPECT_EQ(asked().error().code, Errc::unsupported) << issuer;
  }
}

TEST_F(LoginProviderOf, NeedsItsDiscoveryDocumentAndItsKeys) {
  for (const char* path : {kDiscovery, "/realm/keys"}) {
    const HttpServer::Answer good = provider_pages_[path];
    for (const auto& [answer, state] : std::vector<std::pair<HttpServer::Answer, State>>{
             {{503}, State::broken},
             {{404}, State::broken},
             {{200, "<html>Back soon</html>"}, State::broken},
             {{.fault = HttpServer::Answer::Fault::reset}, State::silent},
             {{429}, State::unknown},
             {{403}, State::unknown},
             {{302}, State::unknown}}) {
      provider_pages_[path] = answer;
      const LoginProvider found = asked().value();
      EXPECT_EQ(found.state, state) << path << ": " << found.trouble;
      EXPECT_EQ(found.asked.url, provider_.url(path));
    }
    provider_pages_[path] = good;
  }
}

TEST_F(LoginProviderOf, WithACertificateThatIsNotTrustedHereIsUnknown) {
  const mocks::TlsIdentity identity = mocks::make_tls_identity("login.example");
  const HttpServer secure(serving(provider_pages_), {.tls = identity});
  name_in_webfinger(secure.url("/realm"));
  EXPECT_EQ(asked().value().state, State::unknown);
  const testing_support::TempFolder folder;
  config_.ca_file = folder.path() / "ca.pem";
  ASSERT_TRUE(write_file_atomic(config_.ca_file, identity.certificate_pem));
  EXPECT_EQ(asked().value().state, State::works);
}

TEST_F(LoginProviderOf, UnderAnotherNameIsNotSoughtAtTheServicesAddress) {
  config_.url = fmt::format("http://cloud.example:{}/", service_.port());
  config_.resolve_address = "127.0.0.1";
  const LoginProvider found = asked().value();
  EXPECT_EQ(found.state, State::works);
  EXPECT_EQ(found.asked.resolve_address, "");
}

}  // namespace
}  // namespace login_provider_test
}  // namespace ernstfall

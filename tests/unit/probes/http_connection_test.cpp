// http_connection_test: which connections are made, kept and trusted.
#include <curl/curl.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <fstream>

#include "harness/foundation/http/engine.h"
#include "tests/mocks/http_server.h"
#include "tests/mocks/temp_folder.h"
#include "tests/unit/probes/http_testing.h"

namespace ernstfall {
namespace {

using mocks::HttpServer;
using testing::HasSubstr;
using Answer = HttpServer::Answer;
using Fault = HttpServer::Answer::Fault;
using http_testing::always;
using http_testing::HttpEngineTest;

TEST_F(HttpEngineTest, FreshConnectionsAreFreshAndKeptOnesAreKept) {
  Answer answer{200};
  answer.keep_alive = true;
  HttpServer server(always(answer));
  HttpRequest request = get(server.url());
  for (int i = 0; i < 3; ++i) ASSERT_EQ(perform(request).status, 200);
  EXPECT_EQ(server.connections(), 3U);
  request.fresh_connection = false;
  for (int i = 0; i < 3; ++i) ASSERT_EQ(perform(request).status, 200);
  EXPECT_EQ(server.connections(), 4U);
}

TEST_F(HttpEngineTest, ARequestOnAKeptConnectionIsNotRepeatedWhenThatBreaks) {
  HttpServer server([](const HttpServer::Received& received) {
    Answer answer{200};
    answer.keep_alive = true;
    if (received.target == "/break") answer.fault = Fault::close;
    return answer;
  });
  HttpRequest request = get(server.url());
  request.fresh_connection = false;
  ASSERT_EQ(perform(request).status, 200);
  request.url = server.url("/break");
  const HttpResponse response = perform(request);
  EXPECT_FALSE(response.completed());
  EXPECT_TRUE(response.maybe_sent);
  EXPECT_THAT(response.error, HasSubstr("had been closed"));
  EXPECT_EQ(server.received().size(), 2U);
}

TEST_F(HttpEngineTest, ResolveAddressReplacesDnsForThisRequestOnly) {
  HttpServer server(always({200}));
  HttpRequest request = get(fmt::format("http://cloud.invalid:{}/x", server.port()));
  request.resolve_address = "127.0.0.1";
  EXPECT_EQ(perform(request).status, 200);
  EXPECT_EQ(server.received().back().header("host"),
            fmt::format("cloud.invalid:{}", server.port()));
  request.resolve_address.clear();
  EXPECT_EQ(perform(request).curl_error, CURLE_COULDNT_RESOLVE_HOST);
}

TEST_F(HttpEngineTest, ResolveAddressMayBeIpv6) {
  HttpRequest request = get("http://cloud.invalid:1/");
  request.resolve_address = "::1";
  // Nothing listens there; that the address was understood is what counts.
  const HttpResponse response = perform(request);
  EXPECT_EQ(response.curl_error, CURLE_COULDNT_CONNECT) << response.error;
}

// --- TLS ----------------------------------------------------------------------------------------

class HttpEngineTlsTest : public HttpEngineTest {
 protected:
  HttpEngineTlsTest() {
    const mocks::TlsIdentity other = mocks::make_tls_identity("cloud.test");
    std::ofstream(good_ca()) << identity_.certificate_pem;
    std::ofstream(other_ca()) << other.certificate_pem;
    HttpServer::Options options;
    options.tls = identity_;
    server_.emplace(always({200, "secret"}), options);
  }
  std::string good_ca() const { return folder_.path() / "good.pem"; }
  std::string other_ca() const { return folder_.path() / "other.pem"; }
  HttpRequest pinned(const std::string& ca) const {
    HttpRequest request = put(fmt::format("https://cloud.test:{}/", server_->port()), 100);
    request.resolve_address = "127.0.0.1";
    request.ca_file = ca;
    return request;
  }

  const testing_support::TempFolder folder_;
  const mocks::TlsIdentity identity_ = mocks::make_tls_identity("cloud.test");
  std::optional<HttpServer> server_;
};

TEST_F(HttpEngineTlsTest, ThePinnedCaIsTrusted) {
  const HttpResponse response = perform(pinned(good_ca()));
  EXPECT_TRUE(response.completed()) << response.error;
  EXPECT_EQ(response.body, "secret");
}

TEST_F(HttpEngineTlsTest, AnotherCaTheSystemsAndAnotherNameAreNotAndNothingIsSent) {
  std::vector<HttpRequest> requests = {pinned(other_ca()), pinned(""), pinned(good_ca())};
  requests[2].url = fmt::format("https://other.test:{}/", server_->port());
  for (const HttpRequest& request : requests) {
    const HttpResponse response = perform(request);
    EXPECT_EQ(response.curl_error, CURLE_PEER_FAILED_VERIFICATION);
    EXPECT_FALSE(response.maybe_sent);
    EXPECT_NE(response.error, "");
  }
  // The same answer after a good one: what was trusted once is not remembered for another pin.
  EXPECT_TRUE(perform(pinned(good_ca())).completed());
  EXPECT_EQ(perform(pinned(other_ca())).curl_error, CURLE_PEER_FAILED_VERIFICATION);
  EXPECT_EQ(server_->received().size(), 1U);
}

TEST_F(HttpEngineTlsTest, ACaFileThatIsNotThereIsAnError) {
  const HttpResponse response = perform(pinned(folder_.path() / "absent.pem"));
  EXPECT_EQ(response.curl_error, CURLE_SSL_CACERT_BADFILE);
  EXPECT_FALSE(response.maybe_sent);
}

TEST_F(HttpEngineTest, ServerThatDiesInTheHandshakeGotNothing) {
  HttpServer::Options options;
  options.reset_on_accept = true;
  HttpServer server(always({200}), options);
  const HttpResponse response =
      perform(put(fmt::format("https://127.0.0.1:{}/", server.port()), 9));
  EXPECT_FALSE(response.completed());
  EXPECT_FALSE(response.maybe_sent);
}

}  // namespace
}  // namespace ernstfall

// http_probes_test: webdav.read and webdav.write against a server, through the runner.
#include <curl/curl.h>
#include <gmock/gmock.h>

#include <algorithm>
#include <map>
#include <set>

#include "harness/foundation/http/url.h"
#include "probes/service_request.h"
#include "tests/mocks/http_server.h"
#include "tests/mocks/moments.h"
#include "tests/unit/probes/http_testing.h"
#include "tests/unit/probes/probe_testing.h"

namespace ernstfall {
namespace {

using http_testing::faulty;
using mocks::HttpServer;
using probe_testing::ProbeBench;
using std::chrono::milliseconds;
using std::chrono::seconds;
using testing::HasSubstr;
using Answer = HttpServer::Answer;
using Fault = HttpServer::Answer::Fault;

constexpr const char* kFolder = "/remote.php/dav/files/ann%20b/ernstfall-run-1";

// Stores what is put, until a test plants something else for GET or PUT.
class FakeFiles {
 public:
  Answer operator()(const HttpServer::Received& received) {
    const std::lock_guard lock(mutex_);
    if (received.header("authorization") != "Basic YW5uIGI6aHVudGVyMg==") return Answer{401};
    if (const auto planted = planted_.find(received.method); planted != planted_.end())
      return planted->second;
    if (received.method == "MKCOL")
      return Answer{received.target != std::string(kFolder) + "/" ? 409
                    : folders_++ == 0                             ? 201
                                                                  : 405};
    if (received.method == "PUT") {
      if (folders_ == 0) return Answer{409};
      return Answer{files_.insert_or_assign(received.target, received.body).second ? 201 : 204};
    }
    const auto file = files_.find(received.target);
    return file == files_.end() ? Answer{404} : Answer{200, file->second};
  }
  void plant(const std::string& method, Answer answer) {
    const std::lock_guard lock(mutex_);
    planted_[method] = std::move(answer);
  }
  std::map<std::string, std::string> files() {
    const std::lock_guard lock(mutex_);
    return files_;
  }
  // A power cut at a service that acknowledged without flushing.
  void forget_everything() {
    const std::lock_guard lock(mutex_);
    files_.clear();
    folders_ = 0;
  }
  void truncate_everything() {
    const std::lock_guard lock(mutex_);
    for (auto& [name, body] : files_) body.clear();
  }

 private:
  std::mutex mutex_;
  std::map<std::string, Answer> planted_;
  std::map<std::string, std::string> files_;
  int folders_ = 0;
};

class HttpProbesTest : public ProbeBench {
 protected:
  HttpProbesTest() : server_([this](const HttpServer::Received& r) { return files_(r); }) {
    cluster_.service->url = server_.url();
  }

  // Runs one probe, plants `answer` for `method`, and gives the first sample that shows `code`.
  Sample sample_after(ProbeSpec spec, const std::string& method, Answer answer, int code) {
    const auto runner = start({std::move(spec)});
    EXPECT_TRUE(runner.has_value()) << (runner ? "" : to_string(runner.error()));
    if (!runner) return {};
    files_.plant(method, std::move(answer));
    Sample found;
    EXPECT_TRUE(history_.wait_for([&](const std::vector<Sample>& samples) {
      for (const Sample& sample : samples)
        if (sample.code == code && was_asked(sample.outcome)) return found = sample, true;
      return false;
    })) << "no sample with code "
        << code;
    (*runner)->stop();
    return found;
  }

  void expect_start_error(const std::string& probe, const std::string& expected) {
    cluster_.time_scale = 0.1;  // a start normally gets 15 s
    const auto runner = start({spec(probe, 20, testing_support::kAFewRoundTrips)});
    EXPECT_THAT(runner ? "" : to_string(runner.error()), HasSubstr(expected));
  }

  FakeFiles files_;
  HttpServer server_;
};

// --- webdav.read --------------------------------------------------------------------------------

TEST_F(HttpProbesTest, ReadStoresItsFileAndFindsIt) {
  const Sample sample = sample_after(spec("webdav.read", 20, seconds(30)), "-", {}, 200);
  EXPECT_EQ(sample.outcome, Outcome::ok);
  ASSERT_EQ(files_.files().size(), 1U);
  EXPECT_EQ(files_.files().begin()->first, std::string(kFolder) + "/known0");
  EXPECT_EQ(files_.files().begin()->second.size(), 4096U);
}

struct PlantedAnswer {
  const char* name;
  Answer answer;
  int code;
  Outcome outcome;
  const char* detail;
};
void PrintTo(const PlantedAnswer& planted, std::ostream* out) {
  *out << planted.name;
}
std::string name_of(const testing::TestParamInfo<PlantedAnswer>& info) {
  return info.param.name;
}

class ReadAnswers : public HttpProbesTest, public testing::WithParamInterface<PlantedAnswer> {};

TEST_P(ReadAnswers, AreJudged) {
  const PlantedAnswer& planted = GetParam();
  const Sample sample =
      sample_after(spec("webdav.read", 20, milliseconds(500)), "GET", planted.answer, planted.code);
  EXPECT_EQ(sample.outcome, planted.outcome);
  EXPECT_THAT(sample.detail, HasSubstr(planted.detail));
}

INSTANTIATE_TEST_SUITE_P(
    All, ReadAnswers,
    testing::Values(PlantedAnswer{"Gone", Answer{404}, 404, Outcome::failed, "file is gone"},
                    PlantedAnswer{"Processing", Answer{425}, 425, Outcome::degraded, "processed"},
                    PlantedAnswer{"Refused", Answer{401}, 401, Outcome::failed, "credentials"},
                    PlantedAnswer{"Error", Answer{500}, 500, Outcome::failed, "inside the service"},
                    PlantedAnswer{"Huge", Answer{200, std::string(1U << 20U, 'x')},
                                  -CURLE_WRITE_ERROR, Outcome::failed, "larger than"},
                    PlantedAnswer{"Cut",
                                  {200, "0123456789", {}, {}, Fault::cut},
                                  -CURLE_PARTIAL_FILE,
                                  Outcome::failed,
                                  ""},
                    PlantedAnswer{"Garbage", faulty(Fault::garbage), -CURLE_UNSUPPORTED_PROTOCOL,
                                  Outcome::failed, ""},
                    PlantedAnswer{"Reset", faulty(Fault::reset), -CURLE_RECV_ERROR, Outcome::failed,
                                  ""},
                    PlantedAnswer{"Hang", faulty(Fault::hang), -CURLE_OPERATION_TIMEDOUT,
                                  Outcome::timeout, "no complete answer"}),
    name_of);

TEST_F(HttpProbesTest, ReadSeesOtherBytes) {
  const auto runner = start({spec("webdav.read", 20, seconds(30))});
  ASSERT_TRUE(runner.has_value());
  std::string body = files_.files().begin()->second;
  body[body.size() / 2] ^= 1;
  files_.plant("GET", Answer{200, body});
  EXPECT_TRUE(history_.wait_for([](const std::vector<Sample>& samples) {
    return !samples.empty() && samples.back().outcome == Outcome::failed &&
           samples.back().detail == "the known file differs: other bytes";
  }));
  (*runner)->stop();
}

// The service works again, but forgot the file: a sample says so, and it is no outage.
class ForgottenFile : public HttpProbesTest, public testing::WithParamInterface<bool> {};

TEST_P(ForgottenFile, IsReportedAndStoredAgain) {
  const bool truncated = GetParam();
  const auto runner = start({spec("webdav.read", 20, seconds(30))});
  ASSERT_TRUE(runner.has_value());
  if (truncated)
    files_.truncate_everything();
  else
    files_.forget_everything();
  const std::string said = truncated ? "differs" : "gone";
  EXPECT_TRUE(history_.wait_for([&](const std::vector<Sample>& samples) {
    bool lost = false;
    for (const Sample& sample : samples)
      lost = lost ||
             (sample.outcome == Outcome::degraded && sample.detail.find(said) != std::string::npos);
    return lost && samples.back().outcome == Outcome::ok;
  }));
  (*runner)->stop();
}

INSTANTIATE_TEST_SUITE_P(All, ForgottenFile, testing::Bool());

// --- webdav.write -------------------------------------------------------------------------------

TEST_F(HttpProbesTest, WriteStoresANewFileForEverySlot) {
  const auto runner = start({spec("webdav.write", 50, seconds(30))});
  ASSERT_TRUE(runner.has_value());
  ASSERT_TRUE(history_.wait_for([](const std::vector<Sample>& samples) {
    return std::count_if(samples.begin(), samples.end(),
                         [](const Sample& sample) { return was_asked(sample.outcome); }) >= 10;
  }));
  (*runner)->stop();
  std::size_t stored = 0;
  const History history = recorded();
  for (const Sample& sample : history.samples) {
    if (!was_asked(sample.outcome)) continue;
    EXPECT_EQ(sample.outcome, Outcome::ok) << sample.detail;
    EXPECT_EQ(sample.code, 201) << "204 would be a name that was used before";
    ++stored;
  }
  // And the one of start().
  EXPECT_EQ(files_.files().size(), stored + 1);
  std::set<std::string> bodies;
  for (const auto& [name, body] : files_.files()) {
    EXPECT_EQ(name.rfind(std::string(kFolder) + "/w0-", 0), 0U) << name;
    EXPECT_EQ(body.size(), 4096U);
    EXPECT_TRUE(bodies.insert(body).second);
  }
}

class WriteAnswers : public HttpProbesTest, public testing::WithParamInterface<PlantedAnswer> {};

TEST_P(WriteAnswers, AreJudged) {
  const PlantedAnswer& planted = GetParam();
  const Sample sample = sample_after(spec("webdav.write", 20, milliseconds(500)), "PUT",
                                     planted.answer, planted.code);
  EXPECT_EQ(sample.outcome, planted.outcome);
  EXPECT_THAT(sample.detail, HasSubstr(planted.detail));
}

INSTANTIATE_TEST_SUITE_P(
    All, WriteAnswers,
    testing::Values(PlantedAnswer{"Overwritten", Answer{204}, 204, Outcome::ok, ""},
                    PlantedAnswer{"Refused", Answer{401}, 401, Outcome::failed, "credentials"},
                    PlantedAnswer{"Locked", Answer{423}, 423, Outcome::failed, "locked"},
                    PlantedAnswer{"Error", Answer{500}, 500, Outcome::failed, "inside the service"},
                    PlantedAnswer{"Unavailable", Answer{503}, 503, Outcome::failed, "unavailable"},
                    PlantedAnswer{"Full", Answer{507}, 507, Outcome::failed, "no space left"},
                    PlantedAnswer{"Reset", faulty(Fault::reset), -CURLE_RECV_ERROR,
                                  Outcome::indeterminate, ""},
                    PlantedAnswer{"Closed", faulty(Fault::close), -CURLE_GOT_NOTHING,
                                  Outcome::indeterminate, "closed without an answer"},
                    PlantedAnswer{"Hang", faulty(Fault::hang), -CURLE_OPERATION_TIMEDOUT,
                                  Outcome::indeterminate, "no complete answer"}),
    name_of);

TEST_F(HttpProbesTest, AWriteThatIsRefusedIsNotIndeterminate) {
  const auto runner = start({spec("webdav.write", 20, seconds(30))});
  ASSERT_TRUE(runner.has_value());
  server_.go_away();
  EXPECT_TRUE(history_.wait_for([](const std::vector<Sample>& samples) {
    return !samples.empty() && samples.back().outcome == Outcome::failed &&
           samples.back().code == -CURLE_COULDNT_CONNECT;
  }));
  (*runner)->stop();
}

// --- both ---------------------------------------------------------------------------------------

TEST_F(HttpProbesTest, StartWaitsForAServiceThatBoots) {
  cluster_.time_scale = 0.2;  // the third login is tried shortly before a scaled 75 s are over
  files_.plant("MKCOL", Answer{401});
  std::thread boot([this] {
    while (server_.received().size() < 2) std::this_thread::sleep_for(std::chrono::milliseconds(1));
    files_.plant("MKCOL", Answer{201});
    files_.plant("PUT", Answer{201});
  });
  const auto runner = start({spec("webdav.write", 20, seconds(30))});
  boot.join();
  EXPECT_TRUE(runner.has_value());
}

TEST_F(HttpProbesTest, StartSaysWhyItCannotAndEndsInTime) {
  files_.plant("PUT", Answer{507});
  expect_start_error("webdav.read",
                     "storing the known file does not work (HTTP 507: "
                     "no space left)");
  expect_start_error("webdav.write", "storing a file does not work (HTTP 507");
  files_.plant("PUT", faulty(Fault::hang));
  expect_start_error("webdav.read", "storing the known file does not work (no answer");
  files_.plant("MKCOL", Answer{403});
  expect_start_error("webdav.write", "ernstfall-run-1/: MKCOL does not work (HTTP 403");
  ::setenv("ERNSTFALL_TEST_SECRET", "wrong", 1);
  expect_start_error("webdav.write", "credentials were refused");
  ::unsetenv("ERNSTFALL_TEST_SECRET");
  expect_start_error("webdav.read", "ERNSTFALL_TEST_SECRET is not set");
}

TEST_F(HttpProbesTest, AKnownFileThatCannotBeReadBackIsAnErrorOfStart) {
  files_.plant("GET", Answer{425});
  expect_start_error("webdav.read", "reading the known file does not work (HTTP 425");
}

TEST_F(HttpProbesTest, SizesThatMakeNoSenseAreRefused) {
  for (const double size : {0.0, 63.0, 2.0 * (1U << 20U)}) {
    const ParamValue value{ParamValue::Kind::bytes, "x", size};
    EXPECT_FALSE(start({spec("webdav.write", 20, seconds(5), {{"size", value}})}).has_value());
    EXPECT_FALSE(start({spec("webdav.read", 20, seconds(5), {{"size", value}})}).has_value());
  }
}

TEST(ServiceRequest, Urls) {
  ServiceConfig service;
  service.url = "https://cloud.test/base/";
  service.user = "a/b@c";
  service.resolve_address = "192.0.2.7";
  service.ca_file = "/ca.pem";
  const HttpRequest page = service_request(service, "/status.php?x=1");
  EXPECT_EQ(page.url, "https://cloud.test/base/status.php?x=1");
  EXPECT_EQ(page.resolve_address, "192.0.2.7");
  EXPECT_EQ(page.ca_file, "/ca.pem");
  EXPECT_EQ(page.user, "");
  const auto file = webdav_request(service, "PUT", "/f/x y%.txt");
  ASSERT_TRUE(file.has_value());
  EXPECT_EQ(file->method, "PUT");
  EXPECT_EQ(file->url, "https://cloud.test/base/remote.php/dav/files/a%2Fb%40c/f/x%20y%25.txt");
  EXPECT_EQ(file->user, "a/b@c");
  EXPECT_EQ(file->resolve_address, "192.0.2.7");
  service.files_path = "/dav/spaces/1$2/";
  EXPECT_EQ(webdav_url(service, "f/x y"), "https://cloud.test/base/dav/spaces/1$2/f/x%20y");
}

TEST(ServiceRequest, APlaceIsTakenAtTheServiceAsItWasReached) {
  constexpr const char* kUrl = "https://127.0.0.1:9200/dav/x";
  EXPECT_EQ(same_service(kUrl, "https://cloud.test/data/a.b"), "https://127.0.0.1:9200/data/a.b");
  EXPECT_EQ(same_service(kUrl, "/data/1"), "https://127.0.0.1:9200/data/1");
  for (const char* no_place : {"", "data/1", "https://cloud.test"})
    EXPECT_EQ(same_service(kUrl, no_place), "") << no_place;
}

}  // namespace
}  // namespace ernstfall

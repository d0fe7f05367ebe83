// client_engine_test: what a client says of the service, and clients that are broken themselves.
#include "probes/client_engine.h"

#include <gmock/gmock.h>

#include "harness/foundation/core/files.h"
#include "harness/foundation/process/process.h"
#include "probes/http_judgement.h"
#include "tests/mocks/temp_folder.h"

namespace ernstfall::client_engine_test {
namespace {

using testing::HasSubstr;

HttpRequest request_to(Argv client, const std::string& method, const std::string& key = "run/a") {
  HttpRequest request;
  request.client = std::move(client);
  request.method = method;
  request.url = "client:" + key;
  request.password = "sesame";
  request.body = method == "PUT" ? std::string("a\0b\n\n", 5) : "";
  request.timeout = std::chrono::seconds(60);
  return request;
}

std::unique_ptr<HttpEngine> engine() {
  return with_clients(HttpEngine::start({}).value(), {});
}

HttpResponse answer_of(const std::string& script, const std::string& method = "GET") {
  return engine()->perform(request_to({"sh", "-c", script, "sh"}, method), {}).value();
}

TEST(Client, AFailureOfTheServiceIsAnOutageAndShowsNoPassword) {
  const HttpResponse answer = answer_of("echo failed $1 $2 with $ERNSTFALL_PASSWORD");
  EXPECT_EQ(judge_no_answer(answer).outcome, Outcome::failed);
  EXPECT_EQ(answer.error, "failed get run/a with ***");
  EXPECT_EQ(judge_stored(answer_of("echo failed", "PUT")).outcome, Outcome::indeterminate);
}

TEST(Client, ItsOwnDefectsSayNothingOfTheService) {
  for (const auto& [script, cause] : {std::pair{"kill -KILL $$", "crashed: killed by signal 9"},
                                      {"echo missing; exit 1", "crashed: exit 1"},
                                      {"echo done", "nonsense"},
                                      {"printf 'value 9\\nshort'", "nonsense"},
                                      {":", "nonsense"}}) {
    const HttpResponse answer = answer_of(script);
    EXPECT_EQ(judge_known_file(answer, 0, "").outcome, Outcome::missed) << script;
    EXPECT_THAT(answer.error, HasSubstr(cause));
  }
}

TEST(Client, LeavesNoProcessWhetherItHangsOrEnds) {
  for (const auto& [last, cause] : {std::pair{"wait", "hung"}, {"exit 1", "crashed"}}) {
    const testing_support::TempFolder folder;
    const std::string file = folder.path() / "group";
    HttpRequest request =
        request_to({"sh", "-c", std::string("echo $$ >$0; sleep 600 & ") + last, file}, "GET");
    request.timeout = std::chrono::seconds(2);
    EXPECT_THAT(engine()->perform(request, {}).value().error, HasSubstr(cause));
    const int group = std::stoi(read_file(file).value());
    const Deadline deadline = Deadline::after(std::chrono::seconds(30));
    while (process_group_alive(group) && !deadline.expired())
      sleep_until(Deadline::after(std::chrono::milliseconds(10)), {});
    EXPECT_FALSE(process_group_alive(group));
  }
}

TEST(Client, ARequestInFlightEndsWithTheEngineAndIsNoDefect) {
  std::optional<HttpResponse> answer;
  EXPECT_TRUE(engine()->submit(request_to({"sh", "-c", "sleep 600"}, "GET"),
                               [&answer](const HttpResponse& got) { answer = got; }));
  EXPECT_TRUE(answer.value().our_fault);
  EXPECT_NE(answer.value().curl_error, kClientBroke);
}

TEST(Client, TheShippedOneForAFolderStoresReadsAndClears) {
  const testing_support::TempFolder share;
  const testing_support::TempFolder tools;
  const std::string on_nfs =
      R"(printf '#!/bin/sh\ntest -d "$5" && echo nfs' >"$0/stat" && chmod +x "$0/stat" && PATH=$0:$PATH exec "$@")";
  const auto ask = [&](const std::string& method, const std::string& key) {
    return engine()
        ->perform(
            request_to({"sh", "-c", on_nfs, tools.path(), "probes/clients/folder", share.path()},
                       method, key),
            {})
        .value();
  };
  EXPECT_EQ(ask("PUT", "run/a").status, 204);
  EXPECT_EQ(ask("GET", "run/a").body, request_to({}, "PUT").body);
  EXPECT_EQ(ask("DELETE", "run/").status, 204);
  EXPECT_EQ(ask("GET", "run/a").status, 404);
  std::filesystem::remove(share.path());
  EXPECT_EQ(ask("GET", "run/a").curl_error, kServiceFailed)
      << "a share that is gone has lost nothing";
}

TEST(Client, TheShippedOneForAFolderTellsALocalFuseMountFromAShare) {
  const testing_support::TempFolder share;
  const testing_support::TempFolder tools;
  // Like the date of uutils, this one takes %3N for nanoseconds.
  const std::string on_fuse =
      R"sh(cd "$0" && echo 'echo fuseblk' >stat && echo "echo $1" >findmnt &&
    echo 'exec /bin/date "$(echo "$1" | /bin/sed s/%3N/%N/)"' >date && chmod +x * && cd - >/dev/null && shift && PATH=$0:$PATH exec "$@")sh";
  const auto put = [&](const std::string& type) {
    const Argv client{"sh",        "-c", on_fuse, tools.path(), type, "probes/clients/folder",
                      share.path()};
    return engine()->perform(request_to(client, "PUT"), {}).value();
  };
  for (const char* type : {"fuseblk", "fuse.mergerfs"})
    EXPECT_THAT(put(type).error, HasSubstr(type));
  EXPECT_TRUE(std::filesystem::is_empty(share.path()));
  EXPECT_EQ(put("fuse.sshfs").status, 204);
}

TEST(Client, TheShippedOneForAFolderRefusesWhatIsNoShare) {
  const testing_support::TempFolder in_memory("/dev/shm");
  const HttpRequest put = request_to({"probes/clients/folder", in_memory.path()}, "PUT");
  EXPECT_EQ(engine()->perform(put, {}).value().curl_error, kServiceFailed);
  EXPECT_TRUE(std::filesystem::is_empty(in_memory.path()));
}

}  // namespace
}  // namespace ernstfall::client_engine_test

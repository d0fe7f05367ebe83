// users_test: the decision of how users fare, and the nodes' requests with a real curl.
#include <gmock/gmock.h>

#include <cstdlib>

#include "harness/execution/facts/read_users.h"
#include "harness/foundation/core/files.h"
#include "harness/foundation/lang/stored.h"
#include "tests/mocks/fake_webdav.h"
#include "tests/mocks/http_server.h"
#include "tests/mocks/temp_folder.h"

namespace ernstfall::users_test {
namespace {

using mocks::HttpServer;

const Sight kGood;
const Sight kSilence{"refused", Meaning::no_answer};
const Sight kBare403{"HTTP 403", Meaning::answered, 403};
const Sight kLimit{"HTTP 429", Meaning::turned_away, 429};
const Sight kError{"HTTP 503", Meaning::answered, 503};
const Sight kUnresolved{"no such name", Meaning::not_asked};
const Sight kClosed{"HTTP 503", Meaning::maintenance, 503};
constexpr const char* kEntry = "192.0.2.13";
constexpr const char* kRouter = "198.51.100.1";

Cluster three_nodes() {
  Cluster cluster;
  cluster.nodes = {{"prod", "192.0.2.11"}, {"mirror", "192.0.2.12"}, {"load", kEntry}};
  cluster.service.emplace().url = "https://cloud.example/";
  return cluster;
}
NodeSight from_mirror(const Sight& sight) {
  return {"mirror", sight, "192.0.2.12", kEntry};
}
NodeSight from_prod(const Sight& sight) {
  return {"prod", sight, "192.0.2.11", kEntry};
}
NodeSight from_entry(const Sight& sight) {
  return {"load", sight, kEntry, kEntry};
}
Users state_of(const UsersEvidence& evidence, const Cluster& cluster = three_nodes()) {
  const UsersState users = users_state(cluster, evidence);
  EXPECT_EQ(users.why.empty(), users.state == Users::served);
  const Text stored = message_at(put_message("why", labelled("run", users.why), {}), "why");
  EXPECT_EQ(users_named_in(stored).value_or(UsersState{Users::served}).state, users.state);
  EXPECT_EQ(users_named_in(stored).value_or(UsersState()).reason, users.reason);
  return users.state;
}
Users state_of(const Sight& here, std::vector<NodeSight> sights) {
  return state_of({here, {std::move(sights), kEntry}});
}

TEST(UsersState, EachReasonHasItsOwnSentenceAndComesBackFromIt) {
  for (int number = 1; number <= static_cast<int>(UsersReason::no_service); ++number) {
    const auto reason = static_cast<UsersReason>(number);
    const UsersState users = users_because(reason, {"this", "that"});
    EXPECT_EQ(users.reason, reason) << number;
    EXPECT_NE(users.state, Users::served) << number;
    EXPECT_NE(users.is_hidden(), users.are_harmed()) << number;
    EXPECT_EQ(users_named_in(users.why).value_or(UsersState()).reason, reason) << number;
  }
  EXPECT_FALSE(UsersState().is_hidden());
}

TEST(UsersState, AFailureIsAnOutageUnlessANodeIsServed) {
  EXPECT_EQ(state_of(kGood, {}), Users::served);
  for (const Sight& here : {kSilence, kBare403, kError}) {
    SCOPED_TRACE(here.flaw);
    EXPECT_EQ(state_of(here, {from_mirror(kGood)}), Users::only_this_machine);
    EXPECT_EQ(state_of(here, {from_mirror(here)}), Users::cut_off);
    EXPECT_EQ(state_of(here, {}), Users::cut_off) << "no node has curl";
    EXPECT_EQ(state_of(here, {from_mirror(kLimit)}), Users::cut_off);
    EXPECT_EQ(state_of(here, {from_mirror(kClosed)}), Users::maintenance);
  }
}

TEST(UsersState, ANodeMayShareTheBanButAnErrorThereIsTheServices) {
  for (const Sight& ban : {kSilence, kBare403, kLimit}) {
    SCOPED_TRACE(ban.flaw);
    EXPECT_EQ(state_of(ban, {from_prod(ban), from_mirror(kGood)}), Users::only_this_machine);
    EXPECT_EQ(state_of(ban, {from_prod(kError), from_mirror(kGood)}), Users::cut_off);
  }
  EXPECT_EQ(state_of(kError, {from_prod(kSilence), from_mirror(kGood)}), Users::cut_off);
}

TEST(UsersState, WhatSaysNothingOfUsersIsUnknown) {
  EXPECT_EQ(state_of(kLimit, {from_mirror(kLimit)}), Users::unknown);
  EXPECT_EQ(state_of(kUnresolved, {}), Users::unknown);
  EXPECT_EQ(state_of({.here = kUnresolved, .follows_fault = true}), Users::cut_off);
  EXPECT_EQ(state_of({"HTTP 401", Meaning::answered, 401, AskedFor::upload}, {}), Users::unknown);
  EXPECT_EQ(state_of({"HTTP 403", Meaning::answered, 403, AskedFor::upload}, {}),
            Users::uploads_fail);
  UsersEvidence nobody{kSilence, {.no_node_answers = true}};
  EXPECT_EQ(state_of(nobody), Users::unknown);
  nobody.has_node_off = true;
  EXPECT_EQ(state_of(nobody), Users::cut_off);
  EXPECT_EQ(state_of({kError, {.no_node_answers = true}}), Users::cut_off) << "our link works";
}

TEST(UsersState, ARequestThatSkipsTheUsersWayProvesLess) {
  EXPECT_EQ(state_of(kBare403, {from_prod(kBare403), from_entry(kGood)}), Users::only_this_machine);
  EXPECT_EQ(state_of(kSilence, {from_prod(kSilence), from_entry(kGood)}), Users::cut_off);
  EXPECT_EQ(state_of(kSilence, {from_entry(kGood)}), Users::unknown);
  EXPECT_EQ(state_of({kUnresolved, {{{"prod", kGood, "10.0.0.1", "10.0.0.2"}}}}), Users::unknown);
  Cluster pods = three_nodes();
  pods.service->pods = PodSelection{"default", "app=cloud"};
  UsersEvidence evidence{kSilence, {{from_mirror(kGood)}, kEntry}};
  EXPECT_EQ(state_of(evidence, pods), Users::unknown);
  evidence.follows_fault = true;
  EXPECT_EQ(state_of(evidence, pods), Users::cut_off);
  evidence.follows_fault = false;
  evidence.others.silent = {"load"};
  EXPECT_EQ(state_of(evidence, pods), Users::cut_off) << "the entry point is dead";
  evidence.others.locked_out = {{"load", "mirror"}};
  EXPECT_EQ(state_of(evidence, pods), Users::only_this_machine);
}

TEST(UsersState, ALockedDoorCastsDoubtOnlyWhereItExplainsTheSilence) {
  UsersEvidence evidence{kSilence, {{}, kEntry, {"load"}, false, {{"load", "mirror"}}}};
  EXPECT_EQ(state_of(evidence), Users::unknown);
  evidence.others.sights = {from_mirror(kSilence)};
  EXPECT_EQ(state_of(evidence), Users::cut_off);
  evidence.others.address = kRouter;
  EXPECT_EQ(state_of(evidence), Users::unknown);
  evidence.others.silent.emplace_back("prod");
  EXPECT_EQ(state_of(evidence), Users::cut_off) << "nobody sees prod";
  evidence.here = kGood;
  EXPECT_EQ(state_of(evidence), Users::only_this_machine);
}

// This machine is the node too, and the server tells the two apart by their user agent.
class NodesCurl : public testing::Test {
 public:
  static constexpr const char* kPassword = R"(a "b" \c' $d)";

  NodesCurl() {
    ::setenv("ERNSTFALL_TEST_PASSWORD", kPassword, 1);
    cluster.nodes = {{"here", "127.0.0.1"}};
    cluster.nodes[0].ssh.transport = Transport::local;
    ServiceConfig& service = cluster.service.emplace();
    service.url = replace_all(server.url(), "127.0.0.1", "cloud.test");
    service.resolve_address = "127.0.0.1";
    service.ca_file = folder.path() / "ca.pem";
    service.user = "probe";
    service.password = {SecretRef::Kind::environment, "ERNSTFALL_TEST_PASSWORD"};
    EXPECT_TRUE(write_file_atomic(service.ca_file, identity.certificate_pem));
  }

  Users look(const UserNeeds& needs, LookWhen when) const {
    return look_at_users(*NodeSet::open(cluster, real_world(), Sudo::never).value(), needs, when,
                         {})
        .users.state;
  }

  HttpServer::Answer answer(const HttpServer::Received& request) {
    const bool logs_in = !request.header("authorization").empty();
    if (request.header("user-agent") == "ernstfall")
      return logs_in || bans_pages ? HttpServer::Answer{our_status} : page;
    if (!logs_in) return page;
    ++nodes_logins;
    if (request.header("authorization") != mocks::basic_authorization("probe", kPassword))
      return {401};
    if (request.method == "PUT") stored = request.body;
    return request.method == "GET" ? HttpServer::Answer{200, stored}
                                   : HttpServer::Answer{files_status};
  }

  const HttpServer::Answer page{200, "{\n\"installed\": true\n}\n"};
  std::atomic<int> our_status = 403;
  std::atomic<int> files_status = 201;
  std::atomic<bool> bans_pages = true;
  std::atomic<int> nodes_logins = 0;
  std::string stored;
  const testing_support::TempFolder folder;
  const mocks::TlsIdentity identity = mocks::make_tls_identity("cloud.test");
  const HttpServer server{[this](const HttpServer::Received& request) { return answer(request); },
                          {.tls = identity}};
  Cluster cluster;
  const UserNeeds upload{.health = true, .upload_of_run = "1", .timeout = std::chrono::seconds(20)};
};

TEST_F(NodesCurl, TakesTheAddressAndTheCaOfThisMachine) {
  EXPECT_EQ(look(reading_needs(cluster), LookWhen::before_fault), Users::only_this_machine);
  EXPECT_EQ(nodes_logins, 0) << "nothing shows that the password is right";
}

TEST_F(NodesCurl, RepeatsAnUpload) {
  bans_pages = false;
  EXPECT_EQ(look(upload, LookWhen::after_fault), Users::only_this_machine);
  our_status = 502;
  EXPECT_EQ(look(upload, LookWhen::after_fault), Users::uploads_fail);
  our_status = files_status = 403;
  EXPECT_EQ(look(upload, LookWhen::after_fault), Users::uploads_fail);
}

TEST_F(NodesCurl, SeesAnOutageBehindABan) {
  files_status = 500;
  EXPECT_EQ(look(upload, LookWhen::after_fault), Users::cut_off);
}

TEST_F(NodesCurl, NeverTriesAPasswordThatMayBeWrong) {
  bans_pages = false;
  for (const int status : {401, 429}) {
    our_status = status;
    EXPECT_EQ(look(reading_needs(cluster), LookWhen::node_is_silent), Users::unknown);
  }
  EXPECT_EQ(nodes_logins, 0);
}

}  // namespace
}  // namespace ernstfall::users_test

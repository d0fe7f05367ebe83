// read_users: makes a user's requests from this machine, and after a failure from the nodes too.
#pragma once

#include "harness/execution/facts/users_evidence.h"
#include "harness/execution/inject/executor.h"

namespace ernstfall {

// What to ask for, in this order.
struct UserNeeds {
  bool health = false;
  bool first_page = false;
  bool files = false;
  std::string upload_of_run = {};  // a run's id: a small file goes into its folder at the service
  Nanos timeout = {};              // of each request
};

struct UserRequest {
  AskedFor asked;
  HttpRequest request;
  std::function<Judgement(const HttpResponse&)> judge;

  Sight sight_of(const HttpResponse& response) const;
};
// Errc::usage: the password cannot be read.
Result<std::vector<UserRequest>> user_requests(const ServiceConfig& service,
                                               const UserNeeds& needs);

// Longer than a probe waits, so that a slow service is not taken for a broken one.
Nanos patient_timeout(const Cluster& cluster);
// Errc::unsupported: `service.client` is broken.
Result<Sight> ask_from_here(const NodeSet& nodes, const UserNeeds& needs,
                            const std::stop_token& stop);

// second_look.cpp: asks the nodes for what failed `here`, and their peers about the silent ones.
// `has_logged_in`: the password is known to be right, so it cannot get a node banned.
SecondLook take_second_look(const NodeSet& nodes, const std::optional<Sight>& here,
                            const UserNeeds& needs, bool has_logged_in, const Argv& known_silent,
                            const std::stop_token& stop);

// Asks them for what failed here, if anything did.
LoginEvidence ask_provider_from_nodes(const NodeSet& nodes, const LoginProvider& provider,
                                      Nanos timeout, const Argv& known_silent,
                                      const std::stop_token& stop);
// read_opencloud.cpp: from here, and then from the nodes. Errc::unsupported: there is no provider.
Result<LoginEvidence> look_at_logins(const NodeSet& nodes, const std::stop_token& stop);

struct UsersSeen {
  UsersState users;
  Sight here = {};

  // The service fails here, and serves others.
  bool is_turned_away() const { return users.are_served() && !here.is_good(); }
};
enum class LookWhen : std::uint8_t {
  before_fault,
  node_is_silent,  // the nodes are asked even if the service answers
  after_fault,     // `needs` worked before it
};
// All of it, and the decision. `failed`: what this machine has just got, if it has asked already.
UsersSeen look_at_users(const NodeSet& nodes, const UserNeeds& needs, LookWhen when,
                        const std::stop_token& stop, std::optional<Sight> failed = {});
// The health page and the test user's files, as far as the cluster has them. It writes nothing.
UserNeeds reading_needs(const Cluster& cluster);

}  // namespace ernstfall

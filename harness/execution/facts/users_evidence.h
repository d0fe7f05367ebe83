// users_evidence: what this machine and the nodes have got from the service, and the one decision of
// what that means for users. Pure; read_users.h asks for it.
#pragma once

#include <map>

#include "harness/execution/facts/users.h"
#include "harness/input/cluster/cluster.h"
#include "probes/http_judgement.h"
#include "probes/login_provider.h"

namespace ernstfall {

enum class AskedFor : std::uint8_t { first_page, health, files, upload };

// The first of a user's requests that failed at one place.
struct Sight {
  std::string flaw = {};  // empty: none failed
  Meaning meaning = Meaning::answered;
  int status = 0;  // 0: no answer came
  AskedFor asked = AskedFor::health;
  bool is_unreadable = false;  // uploads were acknowledged, and waited for in vain

  bool is_good() const { return flaw.empty(); }
  bool needs_login() const { return asked >= AskedFor::files; }
  bool is_refused_login() const;
  bool is_refusal() const;  // the status with which a ban or a rate limit answers
  // Whether a node's answer could change what this one means.
  bool is_in_doubt() const;
};

struct NodeSight {
  std::string node;
  Sight sight = {};
  std::string from_address = {};  // the two ends of its connection
  std::string to_address = {};
};

// What the nodes add after a failure here.
struct SecondLook {
  std::vector<NodeSight> sights = {};  // of those that could ask
  std::string address = {};            // of the service, as this machine has it; empty: it has none
  Argv silent = {};                    // to this machine
  bool no_node_answers = false;
  // By silent node: a peer that its SSH server greets, while it does not greet this machine.
  std::map<std::string, std::string> locked_out = {};

  Argv served_nodes() const;
  // The service may have come back, or this machine's link, since the request that failed here.
  bool calls_for_another_try() const;
};

// What the service on a node gets when it asks its login provider, as it does for each user's token.
struct InsideSight {
  std::string node;
  Result<std::string> flaw;  // empty: it gets the answer
};

struct LoginEvidence {
  LoginProvider provider;              // as seen from here
  std::vector<NodeSight> sights = {};  // of the request that failed here
  std::vector<InsideSight> inside =
      {};  // of the nodes where it runs, unless the request failed here

  // "OpenCloud on prod cannot resolve its name"; empty unless it fails wherever it could be asked.
  std::string flaw_inside() const;
};
// Unknown only if the provider is silent here and no node could ask it.
UsersState logins_state(const LoginEvidence& evidence);

struct UsersEvidence {
  std::optional<Sight> here;  // none: the cluster file has no service
  SecondLook others = {};
  bool has_node_off = false;  // by the word of its power control
  // The same requests worked before a fault of ours, which is then the likelier cause of a failure.
  bool follows_fault = false;
  std::optional<LoginEvidence> logins = {};  // none: the service names no provider
  // The Primary, if its peers are connected to it while it shuts this machine out.
  std::string shut_primary = {};
};

UsersState users_state(const Cluster& cluster, const UsersEvidence& evidence);

}  // namespace ernstfall

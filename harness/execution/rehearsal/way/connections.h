// connections: those that the service would need on the standby. Pure.
#pragma once

#include "harness/execution/rehearsal/way/test_pod.h"

namespace ernstfall::way {

struct Attempt {
  std::string node;
  std::string from;  // the address of a pod there; empty: the node itself
  // open: a TCP connection, without data. knock: the same, but a closed port will do.
  // echo: small and full-sized packets, to our listener and back. dns: a question.
  std::string kind;
  std::string host;
  std::int64_t port = 0;
  std::string resolver = {};
};

struct Connection {
  Text what;
  std::vector<Attempt> attempts;  // one has to work
  // The same on the Primary. If none works there, the service lives without this connection.
  std::vector<Attempt> today;
  bool carries_users = false;
};

// The pods have their addresses by now.
std::vector<Connection> pod_connections(const Cluster& cluster, const ApiLists& api,
                                        const UserPath& path, const std::vector<TestPod>& pods);
// For a service at the standby's own address. Nothing may listen there, or a proxy would send users.
std::vector<Connection> node_connections(const Cluster& cluster, const std::string& primary,
                                         const std::string& standby, const Argv& ports);

}  // namespace ernstfall::way

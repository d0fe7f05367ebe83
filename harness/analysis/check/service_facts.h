// service_facts: what `check` knows of the service, asked from this machine as its users do.
#pragma once

#include <stop_token>
#include <string>

#include "harness/execution/inject/world.h"
#include "harness/input/cluster/cluster.h"

namespace ernstfall {

// Of the errors, only Errc::unreachable shows that the service failed to answer.
struct ServiceFacts {
  ServiceConfig config;
  Result<int> page;              // the status of its first page
  Result<int> login;             // the status of the user's own files, by WebDAV
  Result<int> certificate_days;  // until it expires
  Result<bool> maintenance;      // OpenCloud says so of itself
  Result<int> health;            // the status of the page that says how it is
  std::string unhealthy = {};    // what that page lacks, by `service.health`; empty: nothing
  std::string product = {};      // as its status page names it
  std::string version = {};
  Nanos login_took = {};
  bool passed_flush_proxy = false;  // by a header of the health page
};

// Reads five pages, at once.
ServiceFacts ask_service(const ServiceConfig& service, Nanos timeout, const std::stop_token& stop,
                         const World& world = real_world());

}  // namespace ernstfall

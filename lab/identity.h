// identity: each lab machine's keys, certificates, addresses and DRBD configuration.
#pragma once

#include <stop_token>
#include <string>

#include "harness/foundation/core/result.h"
#include "lab/store.h"

namespace ernstfall {

inline constexpr const char* kK3sTokenFile = "k3s-token";
inline constexpr const char* kOpenCloudPasswordsFile = "opencloud-passwords";

// Makes what is missing: ssh keys and known_hosts, the lab's CA and certificates, the service's
// password (file `password`, 0600). Existing files are kept.
Status make_secrets(const LabStore& store, const Topology& topology, const std::stop_token& stop);

// A file in the lab's folder with so many random hex digits, unless it is there.
Status make_secret(const LabStore& store, const std::string& name, std::size_t length);
// The archive that the initial RAM disk unpacks over the node's root at each boot.
Result<std::string> node_seed(const LabStore& store, const Topology& topology, const LabNode& node);

// Minor 0 is the service's resource; the others follow in the order of the file.
std::string drbd_configuration(const Topology& topology, int minor = 0);

// Writes cluster.yaml, and cluster-plain.yaml, whose only link to the lab is a power command.
Status write_cluster_files(const LabStore& store, const Topology& topology, double time_scale);

}  // namespace ernstfall

// libvirt: machines on a local or remote libvirt host, with their storage pool and, unless the
// topology names a bridge, their network. Everything is addressed by UUIDs unique to the lab, so
// other machines are never touched.
#pragma once

#include <stop_token>

#include "harness/foundation/core/result.h"
#include "lab/store.h"
#include "lab/topology.h"

namespace ernstfall {

// This machine joins it at the topology's gateway address.
Status ensure_libvirt_network(const Lab& lab, const std::stop_token& stop);
// Creates the storage pool; with `all_new`, also uploads the shared image and kernel.
Status ensure_libvirt_files(const Lab& lab, bool all_new, const std::stop_token& stop);
// Powers off the machines and stops the network. `purge` also deletes everything.
Status end_libvirt_lab(const LabStore& store, const Topology& topology, bool purge);

// Why that host cannot use KVM; empty if it can.
Result<std::string> libvirt_lacks_kvm(const LibvirtHost& host, const std::stop_token& stop);

// The name shown by libvirt's tools.
std::string libvirt_domain_name(const std::string& lab, const std::string& node);

}  // namespace ernstfall

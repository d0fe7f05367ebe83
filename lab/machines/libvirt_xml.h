// libvirt_xml: a lab's libvirt definitions.
#pragma once

#include <cstdint>
#include <string>

#include "lab/topology.h"

namespace ernstfall {

struct LibvirtDomain {
  std::string name, uuid;
  std::uint64_t memory_bytes = 0;
  bool emulated = false;
  std::string command_line;
  std::string folder;                                        // with the files below
  std::string kernel, initrd, root, modules, data, console;  // modules, data: may be empty
  std::string bridge;                                        // empty: `network`
  std::string network, mac;
};
std::string domain_xml(const LibvirtDomain& domain);
std::string pool_xml(const std::string& name, const std::string& uuid, const std::string& folder);
std::string network_xml(const std::string& name, const std::string& uuid, const Topology& topology);

}  // namespace ernstfall

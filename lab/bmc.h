// bmc: simulated management controllers. ipmi_sim serves IPMI on the lab's network and switches the
// lab's machines.
#pragma once

#include <array>
#include <optional>
#include <stop_token>
#include <string>

#include "harness/foundation/core/result.h"
#include "harness/foundation/process/tool.h"
#include "lab/store.h"

namespace ernstfall {

inline constexpr std::array<Tool, 2> kBmcTools{
    {{"ipmi_sim", "openipmi"}, {"ipmitool", "ipmitool"}}};
inline constexpr const char* kBmcUser = "fence";
// ipmi_sim ignores requests for its cipher suites.
inline constexpr int kBmcCipherSuite = 3;
inline constexpr const char* kBmcPasswordFile = "bmc-password";  // in the lab's folder, 0600

// Assigns the controllers' addresses, starts any that are not running, and waits until each reports
// its node's power state. The calling process must be in the lab's network.
Status ensure_bmcs(const LabStore& store, const Topology& topology, const std::stop_token& stop);

// What ipmi_sim asks its helper: "get power", "set power 0", "check power 1". Returns what the
// helper prints.
Result<std::string> answer_chassis(const std::string& lab, const std::string& node,
                                   const std::vector<std::string>& words,
                                   const std::stop_token& stop);

// ipmi_sim's configuration, which holds the password.
std::string bmc_configuration(const LabNode& node, const std::string& helper,
                              const std::string& password);

}  // namespace ernstfall

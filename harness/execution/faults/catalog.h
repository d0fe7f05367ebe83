// catalog: the fault tables, each in the file of the same name.
#pragma once

#include "harness/execution/faults/fault.h"

namespace ernstfall::faults {

using Kind = ParamValue::Kind;

constexpr ParamSpec::Allowed between(std::string_view min, std::string_view max) {
  return {min, max, {}};
}
constexpr ParamSpec::Allowed one_of(std::string_view words) {
  return {{}, {}, words};
}

std::vector<FaultType> device_faults();
std::vector<FaultType> file_system_faults();
std::vector<FaultType> drbd_faults();
std::vector<FaultType> k8s_faults();
std::vector<FaultType> pod_faults();
std::vector<FaultType> filter_faults();
std::vector<FaultType> shape_faults();
std::vector<FaultType> node_faults();
std::vector<FaultType> unit_faults();
std::vector<FaultType> service_faults();
std::vector<FaultType> resource_faults();

}  // namespace ernstfall::faults

// observer.node-exporter: the node loses what watches it: does anyone notice, and does the verdict
// say so?
#include <array>

#include "harness/faults/unit/service.h"

namespace ernstfall::faults::observer::node_exporter {

Result<FaultPlan> plan(const FaultTarget& target, const FaultStep& step) {
  return unit::plan_stop(kFault, target, step);
}

constexpr std::array kParams{ParamSpec{"unit", ParamValue::Kind::text,
                                       "prometheus-node-exporter.service", false,
                                       "its service on the node"}};

const FaultType kFault{
    .name = "observer.node-exporter",
    .summary = "stop prometheus-node-exporter on a node",
    .params = kParams,
    .precondition = "the service is active on the node",
    .confirmed_by = "its processes are gone, and its TCP ports are closed",
    .undone_by = "it is started again; proven by systemd's state and by new processes",
    .plan = plan,
};

}  // namespace ernstfall::faults::observer::node_exporter

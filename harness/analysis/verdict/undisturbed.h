// undisturbed: what each step of a run did to the node that served, and which nodes it reset.
#pragma once

#include "harness/analysis/verdict/check.h"

namespace ernstfall {

// One step that took effect. What happens until the next one does, or a failback, belongs to it.
struct Disturbance {
  std::string fault;
  std::string node;
  FaultTraits traits;
  std::string unit;                 // in a series of daemons
  std::optional<double> length_ms;  // in a sweep
  TimeNs from = 0;
  TimeNs until = 0;
  std::string server;              // when it began; empty: not known
  std::vector<std::string> reset;  // nodes that booted again, though no fault told them to
  bool resets_known = false;       // the server's boot id was read before and after
  bool server_stopped = false;     // it gave up the volume, or the service's pod or unit ended
  std::string taken_over_by;
  bool may_give_way = false;  // the scenario only asks that the service comes back

  bool server_was_reset() const;
  // The node that serves may stop if the step reboots it, or hand over if it restarts its daemon.
  Verdict verdict() const;
  Text title() const;  // "net.drop on mirror for 7.0 s"
  Text harm() const;   // "prod was reset"; empty unless the verdict is `fail`
};
std::vector<Disturbance> disturbances(const CheckContext& run);

}  // namespace ernstfall

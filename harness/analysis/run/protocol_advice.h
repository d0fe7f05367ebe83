// protocol_advice: where the recorded DRBD settings let it acknowledge a write too early to keep
// it, and what to set instead. Only protocol C keeps what it acknowledged when a node is lost.
#pragma once

#include <string>
#include <vector>

#include "harness/analysis/run/environment.h"
#include "harness/analysis/run/run_report.h"
#include "harness/foundation/lang/text.h"

namespace ernstfall {

// Protocol A or B of some connection of a resource, and the nodes whose settings say so.
struct EarlyProtocol {
  std::string resource;
  std::string protocol;
  std::vector<std::string> nodes;
};

// Also empty if no settings were recorded.
std::vector<EarlyProtocol> early_protocols(const Environment& settings);
// Merges duplicates and their nodes.
void add_protocols(std::vector<EarlyProtocol>& to, const std::vector<EarlyProtocol>& more);

// Writes of the service, or blocks below it.
bool lost_acknowledged_data(const RunReport& report);
Text protocol_advice(const EarlyProtocol& early);

}  // namespace ernstfall

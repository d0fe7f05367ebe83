// downtime: what users notice while a twin takes a step, by asking the service's health page.
#pragma once

#include <filesystem>
#include <functional>

#include "harness/execution/inject/world.h"
#include "harness/foundation/lang/text.h"

namespace ernstfall {

// Calls `work`, and asks until the service has been steady again for a while. The result is the sum
// of all outages: without bounds if the service did not answer before, without an upper one if it
// did not come back. Fails if `work` does.
Result<OutageValue> downtime_during(const std::function<Status()>& work, const Cluster& cluster,
                                    const World& world, const std::stop_token& stop);

// In the folder of a step's runs, for a plan that is resumed. None: it was not measured.
Status store_downtime(const std::filesystem::path& folder, const OutageValue& downtime);
std::optional<OutageValue> stored_downtime(const std::filesystem::path& folder);

}  // namespace ernstfall

// tell: who is notified of a night. Bad news is sent once: a recipient who already knows that a
// scenario breaks an expectation is not notified again until the news changes.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "harness/analysis/night/night.h"
#include "harness/input/cluster/cluster.h"

namespace ernstfall {

// None: nothing was tried, so there is nothing to report.
std::optional<NotifyConfig::Event> event_of(const NightReport& night);
// Whether to notify `who`. `before`: the previous night, which records what was already sent;
// nullptr: there is none.
bool is_told(const NotifyConfig& who, const std::string& name, const NightReport& night,
             const NightReport* before);
// The bad news that `name` knows after the night; `told`: was notified.
std::vector<std::string> known_after(const std::string& name, const NightReport& night,
                                     const NightReport* before, bool told);

}  // namespace ernstfall

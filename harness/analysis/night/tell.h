// tell: who is notified of a night. Bad news is sent once, until it changes. That users are harmed
// or that nothing is tested is sent every night, and a quiet week ends with a sign of life.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "harness/analysis/night/night.h"
#include "harness/input/cluster/cluster.h"

namespace ernstfall {

// None: it was stopped by hand, and has found nothing.
std::optional<NotifyConfig::Event> event_of(const NightReport& night);
// Whether to notify `who`. `before`: the previous night, which records what was already sent;
// nullptr: there is none.
bool is_told(const NotifyConfig& who, const std::string& name, const NightReport& night,
             const NightReport* before);
// `name` wants a sign of life, and has heard nothing for a week.
bool is_week_over(const NotifyConfig& who, const std::string& name, const NightReport& night);
// The bad news that `name` knows after the night; `told`: was notified.
std::vector<News> known_after(const std::string& name, const NightReport& night,
                              const NightReport* before, bool told);

}  // namespace ernstfall

// scenario_once: how many runs a suite has, and the single runs that it is made of.
#include <algorithm>
#include <cctype>

#include "harness/foundation/core/text.h"
#include "harness/input/scenario/scenario.h"

namespace ernstfall {
namespace {

constexpr std::size_t kMaxScenarioName = 63;

// "12.5%" as a part of a name: "12.5pct".
std::string level_in_name(std::string_view text) {
  std::string name;
  for (const char c : text) {
    if (c == '%')
      name += "pct";
    else if (std::isalnum(static_cast<unsigned char>(c)) != 0 || c == '.')
      name += c;
  }
  return name;
}

}  // namespace

Result<Repeat> parse_repeat(std::string_view text) {
  const auto number = [](std::string_view part) { return parse_number<int>(trim(part)); };
  const std::size_t dots = text.find("..");
  const auto least = number(text.substr(0, dots));
  const auto most = dots == std::string_view::npos ? least : number(text.substr(dots + 2));
  if (!least || !most || *least < 1 || *least > *most || *most > kMaxSuiteRuns)
    return fail(Errc::usage,
                "\"{}\" is neither a number of runs, 1 to {}, nor two as in 5..20, the smaller "
                "first",
                text, kMaxSuiteRuns);
  return Repeat{*least, *most};
}

Scenario scenario_once(const Scenario& scenario) {
  Scenario once = scenario;
  once.repeat = {};
  once.threshold.reset();
  return once;
}

Scenario scenario_at(const Scenario& scenario, const ParamValue& level) {
  Scenario once = scenario_once(scenario);
  if (!scenario.threshold) return once;
  const Threshold& threshold = *scenario.threshold;
  once.faults[scenario.varied_index()].params[threshold.vary] = level;
  const std::string suffix = "-at-" + level_in_name(level.text);
  once.name =
      once.name.substr(0, kMaxScenarioName - std::min(kMaxScenarioName, suffix.size())) + suffix;
  once.title += fmt::format(" ({} {})", threshold.vary, level.text);
  return once;
}

}  // namespace ernstfall

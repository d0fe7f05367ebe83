// threshold_keys: `threshold` of a scenario file, checked against its faults.
#include <algorithm>
#include <charconv>
#include <cmath>

#include "harness/foundation/core/units.h"
#include "harness/input/scenario/scenario_keys.h"

namespace ernstfall {
namespace {

using yaml::Keys;
using yaml::required;

constexpr double kFinestRatio = 0.01;  // levels are written with three digits or more

void broken_when_keys(Keys& keys, Threshold& threshold) {
  if (keys.has("error_rate", threshold.error_rate_percent)) {
    keys.percent("error_rate", *threshold.error_rate_percent,
                 {"limit on the share of bad answers across all service probes", "none"});
    if (*threshold.error_rate_percent >= 100)
      keys.refuse("error_rate",
                  "error_rate: expected less than 100%; never are more bad than all of them");
  }
  keys.duration("latency", threshold.latency, std::chrono::milliseconds(1),
                "limit on the p99 latency of good answers");
}

// The declared parameter; nullptr if none, which has been reported.
const ParamSpec* varied_spec(Keys& keys, const Threshold& threshold, const std::string& fault,
                             const Catalogue& catalogue) {
  const CatalogueEntry* entry = find_entry(catalogue.faults, fault);
  if (entry == nullptr || threshold.vary.empty()) return nullptr;
  std::vector<std::string> names;
  for (const ParamSpec& spec : entry->params) {
    if (spec.kind == ParamValue::Kind::text || spec.kind == ParamValue::Kind::boolean) continue;
    if (spec.name == threshold.vary) return &spec;
    names.emplace_back(spec.name);
  }
  keys.refuse("vary", names.empty()
                          ? fmt::format("vary: {} has no parameter that can be varied", fault)
                          : fmt::format("vary: {} has no measurable parameter \"{}\"{}", fault,
                                        threshold.vary, yaml::suggestion(threshold.vary, names)));
  return nullptr;
}

void check_range(Keys& keys, const Threshold& threshold) {
  const double low = threshold.from.number;
  const double high = threshold.to.number;
  if (low >= high)
    return keys.refuse("to",
                       "to: it is the larger end of the range; which end is worse is said by "
                       "\"worse\"");
  if (threshold.log && low <= 0) return keys.refuse("from", "from: a log scale begins above zero");
  if (threshold.step < (threshold.log ? kFinestRatio : 0) || threshold.step <= 0)
    return keys.refuse("resolution", threshold.log ? "resolution: expected 1% or more of the value"
                                                   : "resolution: expected more than zero");
  const double steps = threshold.log ? std::log(high / low) / std::log1p(threshold.step)
                                     : (high - low) / threshold.step;
  if (steps < kFewestSearchSteps - 1e-9 || steps > kMostSearchSteps)
    keys.refuse("resolution",
                fmt::format("resolution: the range has {:.4g} steps of it; expected {} to {}",
                            steps, kFewestSearchSteps, kMostSearchSteps));
}

// What was read as text, in the unit of the parameter.
void read_range(Keys& keys, ParamValue::Kind kind, Threshold& threshold) {
  bool is_good = true;
  const auto value = [&](const char* key, ParamValue::Kind of, const std::string& text) {
    const auto parsed = parse_param(of, text);
    if (!parsed) keys.refuse(key, fmt::format("{}: {}", key, parsed.error().what));
    is_good = is_good && parsed;
    return parsed.value_or(ParamValue());
  };
  threshold.from = value("from", kind, threshold.from.text);
  threshold.to = value("to", kind, threshold.to.text);
  const ParamValue step =
      value("resolution", threshold.log ? ParamValue::Kind::percent : kind, threshold.resolution);
  threshold.step = threshold.log ? step.number / 100 : step.number;
  if (is_good) check_range(keys, threshold);
}

}  // namespace

Varied find_varied(Keys& scenario, const std::optional<Threshold>& threshold) {
  if (threshold) return {threshold->fault, threshold->vary};
  const YAML::Node yaml =
      scenario.given("threshold") ? scenario.yaml("threshold") : YAML::Node(YAML::NodeType::Map);
  if (!yaml.IsMap()) return {};
  const auto word = [&yaml](const char* key) {
    const YAML::Node node = yaml[key];
    return node.IsDefined() && node.IsScalar() ? node.Scalar() : std::string();
  };
  Varied varied{1, word("vary")};
  const std::string fault = word("fault");
  if (!fault.empty()) std::from_chars(fault.data(), fault.data() + fault.size(), varied.fault);
  return varied;
}

void threshold_keys(Keys& keys, Threshold& threshold, Scenario& scenario,
                    const Catalogue& catalogue) {
  // A value in the unit of the varied parameter.
  const yaml::Format level{{{"type", {"string", "integer"}}}};
  const int faults = static_cast<int>(scenario.faults.size());
  keys.place(threshold.place);
  keys.integer("fault", threshold.fault, 1, keys.reading() ? std::max(1, faults) : 1000,
               "which of the `faults`");
  keys.text("vary", threshold.vary,
            required("one of its parameters that is a number, duration, size, rate or percentage; "
                     "not given in `with`"));
  keys.text("from", threshold.from.text, level, required("smallest value"));
  keys.text("to", threshold.to.text, level, required("largest value"));
  keys.text("resolution", threshold.resolution, level,
            required("step size: in the parameter's unit; with `scale: log` a percentage of the "
                     "value, 1% or more. 4 to 10,000 steps"));
  keys.flag("fit", threshold.fit,
            "when the search begins, let `from` and `to` follow the node's disk, memory, "
            "CPUs or link, and lengthen `hold` to what the effect needs");
  keys.choice("scale", threshold.log, {"linear", "log"}, "or `log`");
  keys.choice("worse", threshold.more_is_worse, {"less", "more"},
              "or `less`: which end of the range is the harmful one");
  keys.integer("repeat", threshold.repeat, 1, 20,
               "trials of each of the two levels that bound the result");
  keys.duration("settle", threshold.settle, Nanos(0), "between two trials");
  keys.mapping("broken_when", threshold, broken_when_keys,
               "further failure criteria, besides expectations and checks");
  if (!keys.reading()) return;
  if (scenario.soak)
    keys.refuse("threshold: not beside \"soak\"; it varies one of \"faults\"");
  else if (scenario.faults.empty())
    keys.refuse("threshold: there is no fault to vary");
  if (threshold.fault > faults) return;
  FaultStep& step = scenario.faults[static_cast<std::size_t>(threshold.fault) - 1];
  const ParamSpec* spec = varied_spec(keys, threshold, step.fault, catalogue);
  if (spec == nullptr || threshold.from.text.empty() || threshold.to.text.empty() ||
      threshold.resolution.empty())
    return;
  read_range(keys, spec->kind, threshold);
  step.params[threshold.vary] = threshold.more_is_worse ? threshold.from : threshold.to;
}

}  // namespace ernstfall

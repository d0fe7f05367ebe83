// series_keys: how long a fault is held, and the keys that make many steps of one.
#include "harness/foundation/core/lists.h"
#include "harness/foundation/core/units.h"
#include "harness/input/scenario/scenario_keys.h"

namespace ernstfall {

using yaml::About;
using yaml::Keys;

// "20s..60s", or "30s" for always the same.
void range_key(Keys& keys, std::string_view key, NanosRange& range, Nanos min, const About& about) {
  const auto parse = [&](const std::string& text) -> Status {
    const std::size_t dots = text.find("..");
    const auto from = parse_duration(trim(std::string_view(text).substr(0, dots)));
    const auto to = dots == std::string::npos
                        ? from
                        : parse_duration(trim(std::string_view(text).substr(dots + 2)));
    if (!from || !to)
      return fail(Errc::usage, "{}; expected one duration, or two as in 20s..60s",
                  (from ? to : from).error().what);
    if (*from < min || *to > yaml::kMaxDuration || *from > *to)
      return fail(Errc::usage, "\"{}\" is no range from {} to {}, the shorter end first", text,
                  duration_literal(min), yaml::kMaxDurationText);
    range = {*from, *to};
    return {};
  };
  const std::string duration = fmt::format(" *[0-9]+(\\.[0-9]+)? *({}) *", yaml::kDurationUnits);
  keys.value(key, duration_literal(range.min) + ".." + duration_literal(range.max),
             yaml::text_like("^" + duration + "(\\.\\." + duration + ")?$"), parse, about);
}

void hold_keys(Keys& keys, FaultStep& step) {
  const bool sweeps = keys.has("sweep", step.sweep);
  About hold{"how long it stays in effect before it is undone; `0s` is allowed",
             "required, unless there is a `sweep`"};
  hold.is_required = keys.reading() && !sweeps;
  if (!keys.writing() || !sweeps) keys.duration("hold", step.hold, Nanos(0), hold);
  if (sweeps) {
    range_key(keys, "sweep", *step.sweep, std::chrono::seconds(1),
              {"instead of `hold`: `MIN..MAX`. The fault is tried at many lengths, most often near "
               "the cluster's own timeouts",
               "none"});
    step.hold = step.sweep->max;
    keys.refuse("hold", "hold: not beside \"sweep\", which chooses the lengths");
  }
  if (!keys.writing() || sweeps)
    keys.integer("tries", step.tries, 2, 200, "how many lengths a `sweep` tries");
  if (!sweeps) keys.refuse("tries", "tries: it belongs to a \"sweep\", and there is none");
  if (!keys.writing() || step.for_each != ForEach::none)
    keys.choice("for_each", step.for_each, {"none", "node", "daemon"},
                "`node`: hit the nodes of `on` one after the other, the Primary last. `daemon`: "
                "likewise each cluster daemon that runs on them, as the fault's `unit`");
  if (sweeps && step.for_each != ForEach::none)
    keys.refuse("for_each", "for_each: not beside \"sweep\"");
  if (step.is_series())
    for (const char* key : {"at", "repeat"})
      keys.refuse(key, fmt::format("{}: not beside \"sweep\" or \"for_each\"", key));
  if (keys.describing())
    keys.schema(
        OrderedJson::parse(R"({"oneOf": [{"required": ["hold"]}, {"required": ["sweep"]}]})"));
}

void check_series(Keys& keys, const Scenario& scenario, const Catalogue& catalogue) {
  for (const FaultStep& step : scenario.faults) {
    if (!step.is_series() || !keys.reading()) continue;
    if (scenario.faults.size() > 1)
      return keys.refuse("faults",
                         "faults: a step with \"sweep\" or \"for_each\" must be the only one");
    for (const char* other : {"threshold", "operator"})
      keys.refuse(other,
                  fmt::format("{}: not beside a step with \"sweep\" or \"for_each\"", other));
    const CatalogueEntry* entry = find_entry(catalogue.faults, step.fault);
    if (step.for_each == ForEach::daemon && entry != nullptr &&
        (!contains(entry->params, &ParamSpec::name, "unit") || step.params.contains("unit")))
      keys.refuse("faults",
                  "faults: \"for_each: daemon\" chooses the unit; expected a fault that has one, "
                  "such as unit.restart, and no \"unit\" in \"with\"");
  }
}

}  // namespace ernstfall

// scenario_keys: the keys of a scenario file, and the rules between them.
#include "harness/input/scenario/scenario_keys.h"

#include <charconv>
#include <set>

#include "harness/foundation/core/units.h"
#include "harness/input/cluster/cluster_keys.h"

namespace ernstfall {
namespace {

using yaml::About;
using yaml::Format;
using yaml::Keys;
using yaml::required;

constexpr int kMaxSoakFaults = 10'000;
constexpr Nanos kMaxErrorWindow = std::chrono::minutes(10);
constexpr Nanos kTick = std::chrono::milliseconds(1);  // the shortest wait that makes sense

void fault_keys(Keys& keys, FaultStep& step, const Catalogue& catalogue,
                const std::string& varied) {
  keys.place(step.place);
  keys.text("fault", step.fault, entry_format(catalogue.faults, "fault"),
            required("name (`ernstfall list faults`)"));
  target_key(keys, step.on, step.on_place, "a fault",
             required("which nodes; a protected node is refused"));
  hold_keys(keys, step);
  keys.flag("end_when_recovered", step.end_when_recovered,
            "undo early once the service has failed and then been back for `stable`");
  keys.flag("await_takeover", step.await_takeover,
            "if something is set up to take over, hold beyond `hold` until users are served "
            "or the failover is well overdue");
  keys.flag("may_lose_quorum", step.may_lose_quorum,
            "lift the guard `last-quorum`; only on a cluster that is `disposable`");
  keys.duration("at", step.at, Nanos(0),
                {"start this long after the first step has taken effect, overlapping the others",
                 "after the step before it"});
  if (!keys.writing() || step.repeat > 1) {
    keys.integer("repeat", step.repeat, 1, 1000, "number of repetitions, each planned separately");
    keys.duration("pause", step.pause, Nanos(0), "between two repetitions");
  }
  if (step.repeat == 1) keys.refuse("pause", "pause: it is between repetitions, and repeat is 1");
  param_keys(keys, find_entry(catalogue.faults, step.fault), step.params, varied);
  entry_schema(keys, "fault", catalogue.faults, true);
}

// A fault's name, or a pattern.
Format pick_format(const Catalogue& catalogue) {
  const Format name = entry_format(catalogue.faults, "fault");
  const auto problem = [&catalogue, name](std::string_view key, const std::string& text) {
    if (text.find('*') == std::string::npos) return name.problem(key, text);
    for (const CatalogueEntry& entry : catalogue.faults)
      if (pattern_fits(text, entry.name, entry.params, entry.destructive)) return std::string();
    return fmt::format("no fault fits \"{}\" that needs no parameter and destroys no data", text);
  };
  return {{{"anyOf", {name.schema, yaml::text_like("^[a-z.*-]*\\*[a-z.*-]*$")}}}, problem};
}

void pick_keys(Keys& keys, SoakPick& pick, const Catalogue& catalogue) {
  keys.place(pick.place);
  keys.place(pick.on_place);
  keys.text("fault", pick.fault, pick_format(catalogue),
            required("name, or a pattern with `*`: `net.*`"));
  target_key(keys, pick.on, pick.on_place, "a pick", "which nodes; drawn again each time");
  if (pick.is_pattern())
    keys.refuse("with", "with: parameters belong to one fault, and this is a pattern");
  param_keys(keys, find_entry(catalogue.faults, pick.fault), pick.params);
  entry_schema(keys, "fault", catalogue.faults, true);
}

void soak_keys(Keys& keys, Soak& soak, const Catalogue& catalogue) {
  keys.duration("for", soak.lasts, std::chrono::seconds(1),
                required("nothing begins later than this"));
  const auto pick = [&](Keys& inner, SoakPick& value) { pick_keys(inner, value, catalogue); };
  keys.list("pick", soak.picks, "a pick", pick,
            required("faults to draw from: names, patterns, or mappings"), "fault");
  keys.refuse_empty("pick", "pick: the list is empty; there is nothing to draw from");
  range_key(keys, "between", soak.between, Nanos(0),
            "pause between one undo and the next fault; `MIN..MAX`, or one duration");
  range_key(keys, "hold", soak.hold, kTick, "how long each stays in effect");
  keys.integer("at_once", soak.at_once, 1, 16, "number of parallel fault sequences");
  const Nanos shortest = soak.between.min + soak.hold.min;
  if (shortest.count() > 0 && soak.lasts / shortest * soak.at_once > kMaxSoakFaults)
    keys.refuse(
        fmt::format("soak: more than {} faults could begin in that time; give a longer "
                    "\"between\"",
                    kMaxSoakFaults));
}

void probe_keys(Keys& keys, ProbeSpec& probe, const Catalogue& catalogue) {
  keys.place(probe.place);
  keys.text("probe", probe.probe, entry_format(catalogue.probes, "probe"),
            required("name (`ernstfall list probes`)"));
  const CatalogueEntry* entry = find_entry(catalogue.probes, probe.probe);
  keys.text(
      "id", probe.id,
      yaml::like("^[A-Za-z0-9_][A-Za-z0-9._@-]{0,62}$",
                 " is not a name; expected letters, digits, \".\", \"_\", \"-\" and \"@\", at "
                 "most 63 of them"),
      {"unique in the file. A node probe is called `ID@NODE` in reports", "the probe's name"});
  if (keys.reading() && probe.id.empty()) probe.id = probe.probe;
  About on{"node, role or `\"*\"`; required for node probes, refused for others"};
  on.is_required = entry != nullptr && entry->needs_node;
  keys.text("on", probe.on, on);
  keys.place(probe.place, "on");
  if (entry != nullptr && !entry->needs_node)
    keys.refuse("on", fmt::format("{} watches the service, not a node", probe.probe));
  keys.frequency("rate", probe.rate_hz,
                 {"request rate; 0.001Hz to 1kHz", "fitted, at most the probe's own"});
  keys.frequency("rate_max", probe.rate_max_hz,
                 {"instead of `rate`: fitted, and at most this", "the probe's own"});
  if (probe.rate_hz > 0) keys.refuse("rate_max", "rate_max: not beside \"rate\"");
  keys.duration("timeout", probe.timeout, kTick, {"per request", "the probe's own"});
  param_keys(keys, entry, probe.params);
  entry_schema(keys, "probe", catalogue.probes, false);
}

void load_keys(Keys& keys, LoadSpec& load, const Catalogue& catalogue) {
  if (keys.reading()) load.load.clear();
  keys.place(load.place);
  keys.text("load", load.load, entry_format(catalogue.loads, "load"),
            required("name (`ernstfall list loads`)"));
  const CatalogueEntry* entry = find_entry(catalogue.loads, load.load);
  if (keys.reading()) {
    load.on_volume = entry != nullptr && entry->needs_drbd;
    load.rate_fixed = keys.given("rate");
  }
  // If omitted it stays omitted, and gets fitted.
  const bool is_capped = !load.rate_fixed && load.rate_hz != LoadSpec().rate_hz;
  if (!keys.writing() || load.rate_fixed)
    keys.frequency("rate", load.rate_hz,
                   {"write rate", fmt::format("fitted, at most `{}Hz`", load.rate_hz)});
  if (!keys.writing() || is_capped)
    keys.frequency("rate_max", load.rate_hz, "instead of `rate`: fitted, and at most this");
  if (load.rate_fixed) keys.refuse("rate_max", "rate_max: not beside \"rate\"");
  keys.bytes("size", load.size_bytes, 256, 16U << 20U, "size of each write");
  keys.duration("timeout", load.timeout, kTick, "per request");
  param_keys(keys, entry, load.params);
  entry_schema(keys, "load", catalogue.loads, true);
}

void operator_keys(Keys& keys, Operator& attended, int faults) {
  keys.duration("reaction", attended.reaction, Nanos(0),
                required("from the confirmed fault to the first step"));
  if (!keys.writing() || attended.reacts_to > 0)
    keys.integer("reacts_to", attended.reacts_to, 1, keys.reading() ? std::max(1, faults) : 1000,
                 {"which of the `faults`", "the first that takes the service away"});
  runbook_keys(
      keys, attended,
      {"what brings the service back", "`steps` and `restore` of the cluster's `runbook`"});
  if (!keys.writing() || !attended.then.empty())
    keys.list("then", attended.then, "an operator step", runbook_step_keys,
              "further steps after those");
}

void expect_keys(Keys& keys, Expectations& expect) {
  keys.duration("rto_max", expect.rto_max, Nanos(0), {"longest allowed outage", "no limit"});
  if (!keys.writing() || expect.survives != Survives::no)
    keys.choice("survives", expect.survives, {"not-required", "if-able", "always"},
                "whether users must be served again during the fault, which is then held until "
                "they are or `rto_max` has passed: `always`, `if-able` (only on a cluster that has "
                "the means) or `not-required`");
  keys.duration("back_after_max", expect.back_after_max, Nanos(0),
                {"time from the undo until users are back, if an outage outlasts the fault; "
                 "`rto_max` then limits only its part before the undo",
                 "`rto_max` limits the whole outage"});
  lost_max_key(keys, expect.lost_max, "`0` in the check `rpo`");
  keys.duration("redundancy_max", expect.redundancy_max, Nanos(0),
                {"time allowed to restore redundancy", "no limit"});
  keys.duration(
      "latency_max", expect.latency_max, kTick,
      {"limit on each service probe's p99 latency, during and after the fault", "no limit"});
  keys.flag("undisturbed", expect.undisturbed,
            "the node that serves must not be reset or stopped: for events that need no failover");
  keys.flag("recovers", expect.recovers,
            "users must be served again after every step, without a repair: for sweeps");
}

void error_rate_keys(Keys& keys, ErrorRateCondition& rate) {
  keys.percent("above", rate.above_percent,
               required("share of bad answers across all service probes, such as `20%`"));
  keys.duration("over", rate.over, kTick,
                "sliding window, at most `10min`; applies once it is full");
  if (rate.over > kMaxErrorWindow)
    keys.refuse("over",
                fmt::format("over: at most {}, because every answer in it is kept in memory",
                            duration_literal(kMaxErrorWindow)));
}

void metric_keys(Keys& keys, MetricCondition& metric) {
  const auto limit_key = [&](const char* key, const char* help) {
    if (keys.writing()) return keys.write(key, fmt::format("{}", metric.limit));
    keys.number(key, metric.limit, -1e18, 1e18, {help, "none"});
    // Quoted in resolved files.
    keys.schema(key, {{"type", {"number", "string"}},
                      {"pattern", "^-?[0-9]+(\\.[0-9]+)?(e[+-]?[0-9]+)?$"}});
  };
  keys.place(metric.place);
  keys.text("query", metric.query,
            required("PromQL, an instant vector or a scalar; any one series can trigger it"));
  if (keys.reading()) metric.above = keys.given("above");
  if (metric.above == keys.given("below"))
    keys.refuse("a metric needs either \"above\" or \"below\"");
  if (!keys.writing() || metric.above) limit_key("above", "stop above this value");
  if (!keys.writing() || !metric.above) limit_key("below", "stop below this value");
  keys.duration("for", metric.lasts, Nanos(0), required("how long the condition must hold"));
  if (keys.describing())
    keys.schema(
        OrderedJson::parse(R"({"oneOf": [{"required": ["above"]}, {"required": ["below"]}]})"));
}

void stop_keys(Keys& keys, StopConditions& stop) {
  keys.duration("service_down_for", stop.service_down_for, kTick,
                {"every service probe bad for this long without a break", "never"});
  keys.mapping("service_error_rate", stop.service_error_rate, error_rate_keys,
               {"too many bad answers", "never"});
  keys.mapping("metric", stop.metric, metric_keys, {"a Prometheus value crosses a limit", "never"});
  keys.boolean("split_brain", stop.split_brain, "DRBD calls its split-brain helper");
}

void repeat_key(Keys& keys, Scenario& scenario) {
  Repeat& repeat = scenario.repeat;
  if (keys.writing() && !repeat.early_end()) {
    if (repeat.at_most > 1) keys.write("repeat", std::to_string(repeat.at_most), false);
    return;
  }
  if (scenario.threshold)
    keys.refuse("repeat", "repeat: not beside \"threshold\", which has a repeat of its own");
  const auto parse = [&repeat](const std::string& text) -> Status {
    ERNSTFALL_TRY(repeat, parse_repeat(text));
    return {};
  };
  const OrderedJson number{{"type", "integer"}, {"minimum", 1}, {"maximum", kMaxSuiteRuns}};
  keys.value("repeat", fmt::format("{}..{}", repeat.at_least, repeat.at_most),
             {{"anyOf", {number, yaml::text_like("^ *[0-9]+ *(\\.\\. *[0-9]+ *)?$")}}}, parse,
             {"number of runs that count: `10`, or `5..20` to stop once the answer is clear; up to "
              "500. `run --repeat` overrides it",
              "`1`"});
}

// What disturbs: `faults`, one after the other, or a `soak`.
void disturbance_keys(Keys& keys, Scenario& scenario, const Catalogue& catalogue) {
  const auto soak = [&](Keys& inner, Soak& value) { soak_keys(inner, value, catalogue); };
  keys.mapping("soak", scenario.soak, soak,
               "faults drawn by the run's seed, instead of `faults`; not with `operator`");
  for (const char* other : {"faults", "operator"})
    if (scenario.soak) keys.refuse(other, fmt::format("{}: not beside \"soak\"", other));
  const Varied varied = find_varied(keys, scenario.threshold);
  const auto fault = [&](Keys& inner, FaultStep& step) {
    const bool is_varied = &step - scenario.faults.data() + 1 == varied.fault;
    fault_keys(inner, step, catalogue, is_varied ? varied.param : "");
  };
  About faults{"steps, in order; `[]` only observes, for another `baseline`", "`soak` instead"};
  faults.is_required = keys.reading() && !keys.given("soak");
  if (!keys.writing() || !scenario.soak)
    keys.list("faults", scenario.faults, "a fault", fault, faults);
  const auto threshold = [&](Keys& inner, Threshold& value) {
    threshold_keys(inner, value, scenario, catalogue);
  };
  keys.mapping("threshold", scenario.threshold, threshold,
               "a search for the level at which things break; not with `soak` or `repeat`");
  check_series(keys, scenario, catalogue);
}

void scenario_keys(Keys& keys, Scenario& scenario, const Catalogue& catalogue) {
  std::string name = scenario.name;
  if (!keys.writing())
    keys.text("scenario", name, {yaml::plain_name().schema},
              {"must match the file name, without `.yaml`", "the file's name"});
  if (name != scenario.name)
    keys.refuse("scenario", fmt::format("the scenario calls itself \"{}\", its file \"{}\"", name,
                                        scenario.name));
  keys.text("title", scenario.title, required("one line"));
  keys.text("cause", scenario.cause, "what happens, in words");
  keys.text("effect", scenario.effect, "what is expected, in words");
  keys.text("compare_with", scenario.compare_with, yaml::plain_name(),
            "name of the attended (or unattended) sibling; reports show its newest run beside "
            "this one");
  keys.words("tags", scenario.tags, yaml::free_text(), "any words, such as `nightly` or `assess`");
  keys.duration("baseline", scenario.baseline, kTick,
                "how long the service must be steady before the fault; checked again once the "
                "fault is prepared");
  keys.flag("outlast_page_cache", scenario.outlast_page_cache,
            "wait until the ledger has run for longer than the targets keep unflushed writes, "
            "usually 45 s: only then is the loss window the cluster's");
  keys.duration("stable", scenario.stable, kTick,
                "how long the service must stay good to count as recovered");
  keys.duration("settle_max", scenario.settle_max, kTick,
                "deadline for redundancy restored; scaled by `time_scale`");
  keys.duration("resync_max", scenario.resync_max, kTick,
                {"how long to wait for a resync that makes progress; `settle_max` then limits only "
                 "the time without progress",
                 "`settle_max`"});
  keys.duration("node_back_max", scenario.node_back_max, kTick,
                "deadline for a node to answer SSH again; scaled");
  disturbance_keys(keys, scenario, catalogue);
  repeat_key(keys, scenario);
  std::set<std::string> ids;
  const auto probe = [&](Keys& inner, ProbeSpec& value) {
    probe_keys(inner, value, catalogue);
    if (!value.id.empty() && !ids.insert(value.id).second)
      inner.refuse(
          fmt::format("two probes have the id \"{}\"; give one an id of its own", value.id));
  };
  keys.list("probes", scenario.probes, "a probe", probe, required("what to observe"));
  const auto load = [&](Keys& inner, LoadSpec& value) { load_keys(inner, value, catalogue); };
  keys.list("load", scenario.loads, "a load", load, "what is written and read back");
  user_load_keys(keys, scenario);
  const auto attended = [&scenario](Keys& inner, Operator& value) {
    operator_keys(inner, value, static_cast<int>(scenario.faults.size()));
  };
  keys.mapping("operator", scenario.attended, attended,
               "a person who follows the runbook: makes the scenario attended");
  keys.mapping("expect", scenario.expect, expect_keys, "what is allowed");
  keys.mapping("stop_when", scenario.stop_when, stop_keys,
               {"what ends a fault at once", "`split_brain: true`"});
  keys.distinct_words("checks", scenario.checks, entry_format(catalogue.checks, "check"),
                      {"names (`ernstfall list checks`)", "all that apply"});
  if (keys.describing())
    keys.schema(OrderedJson::parse(R"({
      "oneOf": [{"required": ["faults"]}, {"required": ["soak"]}],
      "if": {"required": ["threshold"]},
      "then": {"required": ["faults"],
               "properties": {"faults": {"minItems": 1}, "repeat": false, "soak": false}}})"));
}

}  // namespace

Result<Scenario> parse_scenario(std::string_view text, const std::filesystem::path& path,
                                const Catalogue& catalogue) {
  Scenario scenario;
  scenario.source = path;
  scenario.name = path.stem().string();
  const auto visit = [&](Keys& keys) { scenario_keys(keys, scenario, catalogue); };
  ERNSTFALL_CHECK(yaml::read_keys(text, path, "the scenario", visit));
  return scenario;
}

Result<Scenario> load_scenario(const std::filesystem::path& path, const Catalogue& catalogue) {
  ERNSTFALL_TRY(const std::string text, yaml::read_config(path));
  return parse_scenario(text, path, catalogue);
}

std::string dump_scenario(const Scenario& scenario) {
  Scenario copy = scenario;
  return yaml::write_keys([&copy](Keys& keys) { scenario_keys(keys, copy, {}); });
}

FileFormat scenario_format(const Catalogue& catalogue) {
  FileFormat format = yaml::describe_file(
      "scenario file", "A scripted fault with the load, the expectations and the guards around it.",
      [&catalogue](Keys& keys) {
        Scenario scenario;
        scenario_keys(keys, scenario, catalogue);
      });
  format.key_tables += "\n## Words in braces\n\n" + scenario_words_table();
  return format;
}

}  // namespace ernstfall

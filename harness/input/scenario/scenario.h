// scenario: a scripted fault with the load, the expectations and the guards around it.
// Plain structs, decoded by load_scenario(); see docs/reference/scenario-file.md.
#pragma once

#include <algorithm>
#include <filesystem>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "harness/foundation/core/clock.h"
#include "harness/foundation/core/result.h"
#include "harness/foundation/core/text.h"
#include "harness/foundation/lang/text.h"
#include "harness/input/cluster/cluster.h"

namespace ernstfall {

// Typed values of a fault's or probe's own parameters, after its declared kinds were checked.
// Durations are stored in ns, bytes in bytes, frequencies in Hz, percentages as 0 to 100, bit rates
// in bit/s; text stays text, and an object is the text of one in JSON.
struct ParamValue {
  enum class Kind { text, integer, boolean, duration, bytes, frequency, percent, bitrate, object };
  Kind kind = Kind::text;
  std::string text;   // as written
  double number = 0;  // the value in base units, for every kind but text and object

  Nanos duration() const { return Nanos(static_cast<std::int64_t>(number)); }
};
using Params = std::map<std::string, ParamValue>;

// Declared by every catalogue entry: drives decoding, schema, docs and completion.
struct ParamSpec {
  std::string_view name;
  ParamValue::Kind kind;
  std::string_view default_text;  // "" with required=true: must be given
  bool required;
  std::string_view help;
  // For faults; checked when one is planned.
  struct Allowed {
    std::string_view min;  // written like the value: "1ms"
    std::string_view max;
    std::string_view words;  // separated by spaces
  };
  Allowed allowed = {};
};

std::string_view param_kind_title(ParamValue::Kind kind);  // for people: "bit rate"
// A value as written, checked and converted. Errc::usage.
Result<ParamValue> parse_param(ParamValue::Kind kind, std::string_view text);
// The value that was given, or the default.
Result<ParamValue> param_or_default(std::span<const ParamSpec> specs, const Params& params,
                                    std::string_view name);

// Of a fault; `guards.cross_kubelet_limits` takes it away.
inline constexpr const char* kSpareKubeletParam = "spare_kubelet";

struct NanosRange {
  Nanos min{};
  Nanos max{};
};

enum class ForEach { none, node, daemon };

struct FaultStep {
  std::string fault;  // catalogue name: "node.power-off"
  std::string on;     // see resolve_targets(); several nodes begin together
  Params params = {};
  Nanos hold{};  // how long it stays in effect before undo
  // End early once users cut off by the fault are served again.
  bool end_when_recovered = false;
  // Runs in parallel, this long after the first step began; none: after the previous step.
  std::optional<Nanos> at = {};
  int repeat = 1;    // repeat count
  Nanos pause = {};  // between repeats
  // "file:line:col" of the step and of its `on`; empty when it comes from no file.
  std::string place = {};
  std::string on_place = {};
  bool await_takeover = false;  // beyond `hold`; see harness/execution/run/timing/wait_times.h
  // Tried `tries` times, with lengths from this range; `hold` is then its longer end.
  std::optional<NanosRange> sweep = {};
  int tries = 20;
  ForEach for_each = ForEach::none;  // taken once for each node of `on`, or each of its daemons
  bool may_lose_quorum = false;      // lifts the guard `last-quorum` on a disposable cluster

  // It stands for many steps, one after the other; see harness/execution/run/series.h.
  bool is_series() const { return sweep || for_each != ForEach::none; }
};

struct ProbeSpec {
  std::string probe;  // catalogue name: "webdav.write"
  std::string id;     // unique in the run; default: probe name, plus "@node" with `on`
  std::string on;  // node or "role:ROLE" for probes of a node; "*" for every node; empty otherwise
  // 0: left out: fitted to the service, from the probe's own default downwards
  double rate_hz = 0;
  Nanos timeout{};  // 0: the probe's own default
  Params params;
  std::string place = {};  // of its `on`, or of the probe
  double rate_max_hz = 0;  // replaces the default from which its rate is fitted
};

struct LoadSpec {
  std::string load = "ledger.webdav";
  double rate_hz = 5;
  bool rate_fixed = false;  // explicit; else a service load may be slowed to fit
  std::uint64_t size_bytes = 4096;
  Nanos timeout = std::chrono::seconds(10);
  Params params = {};      // load-specific
  bool on_volume = false;  // writes to the replicated volume, and not to the service
  std::string place = {};
  bool spares_service = false;  // slowed down for a rehearsal: ends early, and is read back singly
};

// After the runbook's last step, the fault stays until users are served, at most this long; scaled.
inline constexpr Nanos kServedAfterRunbookMax = std::chrono::minutes(2);

// The attended recovery: what a person does, after the time it takes them to react.
struct Operator : Runbook {
  Nanos reaction{};                // from confirmed fault to the first step
  int reacts_to = 0;               // a step, counted from 1; 0: see attended_step()
  std::vector<OperatorStep> then;  // after `steps`, wherever defined
};

// Whether users must be served again while the fault lasts. `if_able`: only on a cluster that has
// the means; see harness/execution/run/timing/means.h.
enum class Survives { no, if_able, always };

// What `survives` comes to on one cluster.
struct Survival {
  bool is_expected = false;
  Text means = {};  // empty: none was found
};

struct Expectations {
  std::optional<Nanos> rto_max;           // users cut off for at most this
  std::optional<std::uint64_t> lost_max;  // acknowledged writes lost, at most
  std::optional<Nanos> redundancy_max;    // redundancy restored within
  std::optional<Nanos> latency_max;       // p99 limit for good answers
  bool undisturbed = false;               // the node that serves is neither reset nor stopped
  bool recovers = false;  // users are served again after every step, without a repair
  Survives survives = Survives::no;
  std::optional<Nanos> back_after_max = {};  // from the undo on, for an outage that outlasts it
};

// A Prometheus value that stays past a limit for a given time.
struct MetricCondition {
  std::string query;  // PromQL; any one series is enough
  bool above = true;  // false: below
  double limit = 0;
  Nanos lasts{};           // key `for`
  std::string place = {};  // "file:line:col"; empty when it comes from no file
};

// The share of bad answers among those of all service probes in a window that ends now.
struct ErrorRateCondition {
  double above_percent = 0;
  Nanos over = std::chrono::seconds(30);
};

// What ends a fault at once, undoes it and makes the run inconclusive: `stop_when`.
struct StopConditions {
  std::optional<Nanos> service_down_for;  // every service probe bad this long without a break
  std::optional<ErrorRateCondition> service_error_rate;
  std::optional<MetricCondition> metric;
  bool split_brain = true;  // DRBD calls its split-brain helper
};

// A part of the catalogue that a soak draws from.
struct SoakPick {
  std::string fault;       // a name, or a pattern with "*": all faults it matches
  std::string on = "one";  // as in a step; "one" and "majority" are drawn anew each time
  Params params = {};      // not with a pattern
  std::string place = {};  // "file:line:col" of the pick and of its `on`
  std::string on_place = {};

  bool is_pattern() const { return fault.find('*') != std::string::npos; }
  FaultStep as_step() const {
    return {.fault = fault, .on = on, .params = params, .place = place, .on_place = on_place};
  }
};

// Faults drawn by the run's seed, one after the other, for a long time; see harness/execution/run/soak.h.
struct Soak {
  Nanos lasts{};  // key `for`: nothing begins later than this
  std::vector<SoakPick> picks;
  NanosRange between{std::chrono::seconds(20), std::chrono::seconds(60)};  // undo to next start
  NanosRange hold{std::chrono::seconds(5), std::chrono::seconds(20)};
  int at_once = 1;  // number of lanes, each with its own sequence
};

// How often a scenario runs, `repeat: 10` or `repeat: 5..20`; see harness/execution/suite/suite.h.
struct Repeat {
  int at_least = 1;
  int at_most = 1;  // if above at_least: stops early once the answer is clear

  bool early_end() const { return at_least < at_most; }
};
inline constexpr int kMaxSuiteRuns = 500;
// "10" or "5..20". Errc::usage.
Result<Repeat> parse_repeat(std::string_view text);

// A search for the level of one parameter of one fault at which things break; see
// harness/execution/suite/search.h.
struct Threshold {
  int fault = 1;              // which of the scenario's faults, from 1
  std::string vary;           // its parameter
  ParamValue from;            // smallest value of the range
  ParamValue to;              // largest
  std::string resolution;     // as written
  double step = 0;            // linear: in the parameter's base unit; log: share, 0.1 for 10 %
  bool log = false;           // key `scale`
  bool more_is_worse = true;  // key `worse`
  int repeat = 3;             // trials of each of the two levels that bound the result
  Nanos settle = std::chrono::seconds(10);  // between two trials
  // Broken means violating the scenario's expectations or checks, or these limits:
  std::optional<double> error_rate_percent;  // more than this share of bad answers, see trial.h
  std::optional<Nanos> latency;              // p99 of good answers longer than this
  std::string place = {};                    // "file:line:col"
  bool fit = false;                          // see harness/analysis/limits/ranges.h
};
inline constexpr int kFewestSearchSteps = 4;  // fewer are no search
inline constexpr int kMostSearchSteps = 10'000;

// Uploads of each kind while the fault is in effect; see harness/execution/load/household.h.
struct HouseholdLoad : Household {
  FileKind up_to = FileKind::video;
  int videos = 1;

  std::span<const FileKind> kinds() const {
    return {kFileKinds.data(), static_cast<std::size_t>(up_to) + 1};
  }
};
inline constexpr Nanos kHouseholdPause = std::chrono::seconds(5);  // between two rounds

// More and more clients, until the service falls behind; see harness/execution/load/capacity.h.
struct CapacityRamp {
  std::uint64_t size_bytes = 0;  // 0: the household's photo
  Nanos step = std::chrono::seconds(15);
  int clients_max = 32;
};
inline constexpr std::uint64_t kCapacityStepMaxBytes = 1ULL << 30U;
inline constexpr Nanos kCapacityAnswerMax = std::chrono::minutes(1);

// For `resync_max` where no scenario file sets it: `inject` and `heal`.
inline constexpr Nanos kUsualResyncMax = std::chrono::hours(24);

struct Scenario {
  std::string name;  // file name without .yaml
  std::filesystem::path source;
  std::string title;         // "prod loses power"
  std::string cause;         // what happens, in words
  std::string effect;        // what is expected, in words
  std::string compare_with;  // name of the attended (or unattended) sibling; may be empty
  std::vector<std::string> tags;
  // For a scenario that names nodes by role: the node that must be the DRBD Primary.
  std::string primary = {};

  Nanos baseline = std::chrono::seconds(10);      // steady state that must hold before the fault
  bool outlast_page_cache = false;                // the ledger runs that long before the fault
  Nanos stable = std::chrono::seconds(5);         // good for this long = stable again
  Nanos settle_max = std::chrono::minutes(10);    // deadline for redundancy restored; scaled
  std::optional<Nanos> resync_max = {};           // instead, while a resync makes progress
  Nanos node_back_max = std::chrono::minutes(5);  // deadline for a node to answer SSH again; scaled

  std::vector<FaultStep> faults;  // one after the other
  std::optional<Soak> soak;       // instead of `faults`
  std::vector<ProbeSpec> probes;
  std::vector<LoadSpec> loads;
  std::optional<Operator> attended;  // key `operator`
  Expectations expect;
  StopConditions stop_when;
  std::vector<std::string> checks;  // empty: all that apply
  Repeat repeat;
  // The varied parameter stands at its harmless end in `faults`; scenario_at() sets it.
  std::optional<Threshold> threshold;
  std::optional<HouseholdLoad> household;
  std::optional<CapacityRamp> capacity;

  bool is_attended() const { return attended.has_value(); }
  bool touches_anything() const { return soak || !faults.empty(); }
  bool has_user_load() const { return household || capacity; }
  bool may_disturb() const { return touches_anything() || has_user_load(); }
  // Acknowledged user writes can be lost.
  bool writes_to_service() const {
    return std::any_of(loads.begin(), loads.end(),
                       [](const LoadSpec& load) { return !load.on_volume; });
  }
  bool is_series() const { return faults.size() == 1 && faults.front().is_series(); }
  bool watches_resets() const { return is_series() || expect.undisturbed; }
  std::size_t varied_index() const { return static_cast<std::size_t>(threshold.value().fault) - 1; }
  const FaultStep& varied_step() const { return faults.at(varied_index()); }
  FaultStep& varied_step() { return faults.at(varied_index()); }
  bool is_suite() const { return threshold || repeat.at_most > 1; }
};
// One run of a suite: the same scenario, to be run once; for a threshold, with the varied parameter
// at `level` and named NAME-at-LEVEL.
Scenario scenario_once(const Scenario& scenario);
Scenario scenario_at(const Scenario& scenario, const ParamValue& level);

// Whether a pick's pattern matches a fault: "*" matches any text, but only faults that need no
// parameters and destroy no data.
bool pattern_fits(std::string_view pattern, std::string_view fault,
                  std::span<const ParamSpec> params, bool destructive);

// What a file may name. Filled by the catalogues of faults, probes, loads and checks, so that this
// module knows no fault by name.
struct CatalogueEntry {
  std::string_view name;
  std::string_view summary;
  std::vector<ParamSpec> params;
  bool needs_node = false;   // `on:` is required
  bool destructive = false;  // never matches a soak pattern
  bool needs_drbd = false;   // a load: writes to the replicated volume, and not to the service
};
struct Catalogue {
  std::vector<CatalogueEntry> faults;
  std::vector<CatalogueEntry> probes;
  std::vector<CatalogueEntry> loads;
  std::vector<CatalogueEntry> checks;
};

// What `on` says:
//   NODE | role:ROLE | label:KEY=VALUE | ingress (= role:ingress) | *   these nodes
//   A,B                                                                 all that A or B says
//   drbd-primary                                                        the one that is Primary
//   service-node                                                        the one that runs the service
//   one, one:SET                                            one of SET, by the run's seed
//   majority, majority:SET                                  more than half of SET, by the run's seed
// Without SET they mean all nodes that are not protected.
// A node's own name comes before a word that means something else.
inline constexpr const char* kServiceNode = "service-node";
struct Selector {
  enum class Pick { all, one, majority, drbd_primary, service_node };
  Pick pick = Pick::all;
  std::vector<std::string> candidates;  // in file order; with Pick::all these are the nodes

  // Resolved by querying the nodes when the step begins.
  bool asks_nodes() const { return pick == Pick::drbd_primary || pick == Pick::service_node; }
};
// Errc::usage with the nearest name.
Result<Selector> parse_selector(const std::string& on, const Cluster& cluster);
// The candidates: every node that `on` may mean.
Result<std::vector<std::string>> resolve_targets(const std::string& on, const Cluster& cluster);
// Everything that is wrong with a scenario, each once and at its place, or else at the file.
class ScenarioProblems {
 public:
  explicit ScenarioProblems(const std::filesystem::path& file) : file_(file.string()) {}
  void add(const std::string& place, const std::string& what, Errc code = Errc::usage);
  Status status() const;  // Errc::refused only if all of them are

 private:
  std::string file_;
  Argv lines_;
  Errc code_ = Errc::refused;
};

// Checks that every `on` names something in the cluster, no fault targets a protected node, and a
// service exists if one is needed. Reports all problems at once, like load_cluster(); Errc::refused
// if a protected node is the only problem.
Status check_scenario_against_cluster(const Scenario& scenario, const Cluster& cluster);

// Placeholders in braces let one scenario fit any cluster: "{primary} loses power" becomes "atlas
// loses power". Returns the scenario with the cluster's names filled in, and with the cluster's
// runbook if it has no steps of its own. Errc::usage for each placeholder this cluster cannot fill.
Result<Scenario> fit_scenario(Scenario scenario, const Cluster& cluster);
// The same for runbook steps while `primary_now` is the DRBD Primary; empty: the usual one.
Result<std::vector<OperatorStep>> fit_steps(std::vector<OperatorStep> steps, const Cluster& cluster,
                                            const std::string& primary_now);
Result<std::vector<OperatorStep>> fit_repair(const Cluster& cluster,
                                             const std::string& primary_now);
// A cluster that fills every placeholder, for checking a scenario without a real one.
Cluster usual_cluster();
// The same text for people who have no cluster at hand: "the DRBD Primary loses power".
std::string in_general(std::string text);
// The table of those words, for the reference page.
std::string scenario_words_table();

// Errors as in load_cluster().
Result<Scenario> load_scenario(const std::filesystem::path& path, const Catalogue& catalogue);
Result<Scenario> parse_scenario(std::string_view text, const std::filesystem::path& path,
                                const Catalogue& catalogue);
// YAML that load_scenario() reads back to the same value, every default written out.
std::string dump_scenario(const Scenario& scenario);
FileFormat scenario_format(const Catalogue& catalogue);

}  // namespace ernstfall

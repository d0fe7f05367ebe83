// assessment: the class of a cluster from a set of runs, rule by rule. The rubric is the table in
// rules.cpp, printed by `list rules --markdown`; why it is so:
// docs/explanation/rubric.md.
//
//   read_rows -> assess_runs -> render() (reports/render.h)
//
// A rule is met, not met, or untested. Missing data never meets a rule: a fault never injected, a
// run that does not count, or an unmeasured value leaves it untested. A prediction
// can miss a rule, but never meets one.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "harness/analysis/assess/node_cost.h"
#include "harness/analysis/assess/year.h"
#include "harness/analysis/risks/risk.h"
#include "harness/analysis/table/installed.h"
#include "harness/analysis/table/row.h"
#include "harness/execution/path/path.h"
#include "harness/foundation/core/exit_code.h"
#include "harness/foundation/core/lists.h"
#include "harness/foundation/core/result.h"
#include "harness/foundation/lang/messages.h"
#include "harness/foundation/lang/named.h"
#include "harness/input/cluster/cluster.h"
#include "harness/input/scenario/scenario.h"

namespace ernstfall {

// --- the rules ---

enum class AssessRule {
  one_primary,
  no_split_brain,
  block_loss,
  write_order,
  service_loss,
  served_again,
  unattended,
  target,
  redundancy,
  fencing,
  everyday
};

inline constexpr std::array<Named<Verdict>, 3> kRuleVerdicts{{
    {Verdict::pass, "met", Msg::state_met},
    {Verdict::fail, "not met", Msg::state_not_met},
    {Verdict::unknown, "untested", Msg::state_untested},
}};

struct RuleEntry {
  AssessRule rule;
  std::string_view id;  // "one-primary": in reports, JSON and the rubric
  ClusterClass needed;  // by this class and those above it
  bool breaks = false;  // not met: the cluster is unsafe, whatever else is met
  Msg title;            // what has to hold
  Msg how;              // how a run shows it
};
const std::vector<RuleEntry>& assessment_rules();
const RuleEntry& rule_entry(AssessRule rule);

// --- what has to be tested ---

enum class NeedKind {
  node_lost,       // off, crashed or cut off from everyone
  data_power,      // the node that holds the data loses its power or crashes
  data_isolated,   // ... is cut off from everyone
  data_hang,       // ... hangs
  restart,         // a node with data restarts
  link,            // two nodes do not see each other
  disk,            // a disk below DRBD fails
  process_dies,    // the service's processes die
  process_hangs,   // the service hangs
  stale_failover,  // pair: the holder of the data is lost while the replica is behind
  quorum_pair      // pair: replica and diskless quorum member are lost together
};

struct NeedEntry {
  NeedKind kind;
  std::string_view id;
  Msg title;           // of one need, {0} and {1} its nodes
  Msg about;           // for the rubric: which nodes it applies to
  FaultTraits faults;  // matches a fault with any of these
};
const std::vector<NeedEntry>& assessment_needs();

// The service is a pod on a volume that its nodes share: there are no replicas that could differ,
// and the node to lose is the one running the pod.
bool is_moving_pod(const Cluster& cluster);
bool holds_data(const Cluster& cluster, const Node& node);

// One fault, or pair of faults, that the class rests on.
struct FaultNeed {
  NeedKind kind;
  std::string node;  // or kServiceNode
  std::string peer;  // of a link or a pair
  bool is_pair() const { return kind == NeedKind::stale_failover || kind == NeedKind::quorum_pair; }
  std::string id() const;  // "link:prod:mirror"
  Text title() const;
};
// Errc::usage: the cluster file does not say which node holds the data.
Result<std::vector<FaultNeed>> needs_of(const Cluster& cluster);

enum class EverydayKind : std::uint8_t {
  line_drops,
  reboots,
  daemon_restarts,
  large_upload,
  primary_cuts,
  third_member_cuts,
  standby_away
};

bool is_run_of(const RunRow& run, const FaultNeed& need);

// --- the answer ---

struct RuleResult {
  AssessRule rule;
  Verdict state = Verdict::unknown;
  std::vector<RunFinding> statements;  // not met first, then untested, then met

  void add(RunFinding finding) {
    state = merge(state, finding.verdict);
    statements.push_back(std::move(finding));
  }
};

// One row of the matrix: the outcome of one fault's runs. Best to worst.
enum class NeedOutcome { untested, served, by_itself, by_operator, unclear, by_undo, not_back };
inline NameTable<NeedOutcome> enum_names(NeedOutcome /*outcome*/) {
  static constexpr std::array<Named<NeedOutcome>, 7> kNames{{
      {NeedOutcome::untested, "untested", Msg::outcome_untested},
      {NeedOutcome::served, "served", Msg::outcome_served},
      {NeedOutcome::by_itself, "by-itself", Msg::outcome_by_itself},
      {NeedOutcome::by_operator, "by-operator", Msg::outcome_by_operator},
      {NeedOutcome::by_undo, "by-undo", Msg::outcome_by_undo},
      {NeedOutcome::not_back, "not-back", Msg::outcome_not_back},
      {NeedOutcome::unclear, "unclear", Msg::outcome_unclear},
  }};
  return kNames;
}
struct NeedResult {
  FaultNeed need;
  NeedOutcome outcome = NeedOutcome::untested;   // worst of the unattended runs
  NeedOutcome attended = NeedOutcome::untested;  // worst of the attended ones
  Rows runs;                                     // that count
  std::vector<RunFinding> left_out;              // that do not
  OutageValue worst;                             // the longest outage, unattended
  double worst_scatter_ms = 0;                   // see timer_scatter_ms()
  OutageValue best;                              // the shortest
  std::optional<OutageValue> with_operator;      // the longest, attended
  std::uint64_t acknowledged = 0;                // writes, over all runs
  std::uint64_t lost = 0;
  std::uint64_t unreadable = 0;  // of `lost`: still listed
  bool safe = true;              // no invariant was seen broken
};

struct EverydayResult {
  EverydayKind kind;
  Rows runs = {};  // none: not tested
  std::uint64_t steps = 0;
  OutageValue downloads = {};  // the longest of any step
  OutageValue uploads = {};
  std::map<std::string, std::uint64_t> resets = {};  // by node
  Text harm = {};                                    // to the node that served
  std::uint64_t lost = 0;
};

// What cannot fail without users noticing for longer than allowed.
struct SinglePoint {
  std::size_t need = 0;
  std::string component;  // "load", "load - prod"
  Text why;
  bool operator_helps = false;
  Row run;  // none: it is predicted
};

// What stands between the cluster and a class.
struct Gap {
  AssessRule rule;
  Verdict state;
  Text missing;
  std::vector<GapOption> options;
  std::vector<std::size_t> evidence;  // indices in the statements of the rule

  struct FirstOption {
    std::size_t need = 0;
    Text what;
  };
  std::vector<FirstOption> first_options = {};  // for each fault that misses a rule of recovery
};
struct NextClass {
  ClusterClass value;
  std::vector<Gap> gaps;
};

struct BestChange {
  Text what;
  Text gain;  // as predicted; may be empty
};

struct AssessSettings {
  std::optional<double> target_ms;      // users cut off at most; none: each scenario's own rto_max
  std::optional<YearConfig> year = {};  // none: that of the newest run's cluster file
  std::vector<JournalCount> journals = {};
  std::shared_ptr<const Survey> survey = {};  // none: there are only runs
  // Runs on anything else are left out. None: the caller has chosen the runs.
  std::optional<Installed> installed = {};
};

struct Assessment {
  std::string cluster;
  std::string from_utc;  // start of the first and of the last run
  std::string to_utc;
  AssessSettings settings;
  ClusterClass cluster_class = ClusterClass::unknown;
  // No better class is possible with what was seen; unsafe ... ha.
  ClusterClass at_most = ClusterClass::ha;
  std::vector<Text> why;  // of the class, in a few sentences
  Risks risks;            // that these runs and the survey show
  std::size_t counted = 0;
  std::size_t loss_known = 0;  // of these: every acknowledged write was read back
  bool is_in_docker = false;   // then it has no class
  UserPath path;               // as `check` found it, or else by the cluster file
  Row rehearsal;               // that the predictions rest on; may be none
  std::vector<NodeCost> nodes;
  std::vector<BestChange> changes;
  std::vector<NeedResult> needs;
  std::vector<EverydayResult> everyday;
  Year year;
  std::vector<RuleResult> rules;  // in the order of assessment_rules()
  std::vector<SinglePoint> single_points;
  std::vector<NextClass> next;  // from the nearest class to `ha`
  std::vector<RunFinding> left_out;
  Rows other_runs;  // counted, but their faults do not affect the class
  std::vector<EnvironmentDifference> differences;  // of versions and cluster file, between the runs

  bool has(AssessRule rule, Verdict state) const {
    const RuleResult* const result = find_by(rules, &RuleResult::rule, rule);
    return result != nullptr && result->state == state;
  }
  // Whether any fault or everyday event has a run, even one that does not count.
  bool has_faults() const;
};

// Pure. The survey defines the cluster, or else the newest run. Errc::usage: there is neither, or the
// runs are of several clusters.
Result<Assessment> assess_runs(const Rows& given, const AssessSettings& settings);
ExitCode exit_code_for(const Assessment& assessment);

}  // namespace ernstfall

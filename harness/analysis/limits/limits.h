// limits: where each resource of a cluster breaks, how far away that is, and whether an alert comes in time.
//
//   nodes (read_nodes.h) -> past searches (searches.h) -> Prometheus (monitoring.h) -> LimitsReport
#pragma once

#include <vector>

#include "harness/analysis/risks/risk.h"
#include "harness/analysis/verdict/capacity.h"
#include "harness/foundation/core/exit_code.h"
#include "harness/foundation/lang/messages.h"
#include "harness/foundation/lang/named.h"
#include "harness/input/cluster/cluster.h"

namespace ernstfall {

enum class Resource {
  data_volume,
  root_disk,
  inodes,
  thin_pool,
  memory,
  service_memory,
  processor,
  line,
  standby_disk
};
enum class LimitUnit { bytes, inodes, percent, processes, bits_per_s, ms };
struct ResourceType {
  std::string_view name;
  Msg words;
  LimitUnit unit;
  std::string_view unit_name;
  bool more_is_worse;  // false: its values say what is left
  bool grows;          // so that there are days left
};
const ResourceType& type_of(Resource resource);
std::optional<Resource> resource_named(std::string_view name);
Text resource_text(std::string_view name, const std::string& place);  // "data volume /srv/cloud"

enum class LimitOrigin { kubelet, cgroup, size, search, unknown };
inline constexpr std::array<Named<LimitOrigin>, 5> kLimitOrigins{{
    {LimitOrigin::kubelet, "kubelet", Msg::lim_from_kubelet},
    {LimitOrigin::cgroup, "cgroup", Msg::lim_from_cgroup},
    {LimitOrigin::size, "size", Msg::lim_from_size},
    {LimitOrigin::search, "search", Msg::lim_from_search},
    {LimitOrigin::unknown, "unknown", Msg::unknown},
}};

enum class Headroom { exceeded, tight, enough, unknown };  // in the order of the page
inline constexpr std::array<Named<Headroom>, 4> kHeadrooms{{
    {Headroom::exceeded, "exceeded", Msg::lim_exceeded},
    {Headroom::tight, "tight", Msg::lim_tight},
    {Headroom::enough, "enough", Msg::lim_enough},
    {Headroom::unknown, "unknown", Msg::unknown},
}};
inline constexpr double kTightShare = 0.9;
inline constexpr double kTightDays = 14;

// Whether the program that evaluates a rule passes its alerts on.
enum class Delivery { unknown, somebody, nobody };
constexpr auto enum_names(Delivery /*delivery*/) {
  return std::array{"unknown", "somebody", "nobody"};
}

// The first alert on one approach to a limit. One that reaches nobody stands here only if no other fires.
struct FirstWarning {
  std::string alert;    // empty: none fires
  double before_s = 0;  // below 0: after the limit
  Delivery delivery = Delivery::unknown;

  bool is_in_time() const { return !alert.empty() && before_s > 0 && delivery != Delivery::nobody; }
};
struct AlertVerdict {
  FirstWarning slow;
  FirstWarning fast;

  bool is_in_time() const { return slow.is_in_time() && fast.is_in_time(); }
};

// What a search found for one kind of file.
struct KindLimit {
  FileKind kind = FileKind::small;
  std::uint64_t file_bytes = 0;
  double limit = 0;
  bool is_bound = false;
};

// One resource of one node. Values are in the unit of its type.
struct Limit {
  std::string node;
  Resource resource = Resource::root_disk;
  std::string place = {};  // mount point, pool, device, unit or container
  std::optional<double> today = {};
  double total = 0;  // its size, or the number of processors; 0: it has none
  std::optional<double> limit = {};
  LimitOrigin origin = LimitOrigin::unknown;
  Text effect = {};  // what happens at the limit
  std::vector<Text> notes = {};
  bool is_bound = false;     // a search held up to its end, so the true limit lies beyond
  std::string search = {};   // the folder's name
  std::string command = {};  // what measures it, or finishes its search
  std::optional<double> peak = {};
  double peak_period_s = 0;  // how much of the last 30 days Prometheus has
  std::optional<double> worse_per_day = {};
  std::optional<AlertVerdict> alerts = {};
  std::vector<KindLimit> kinds = {};
  double kubelet_acts_at = 0;  // where it first evicts pods or deletes images
  bool broke_early = false;    // in a search, somewhere before `limit`
  bool is_from_twin = false;

  double worse_sign() const { return type_of(resource).more_is_worse ? 1 : -1; }
  std::optional<double> headroom() const;
  std::optional<double> used_share() const;  // 1 at the limit
  std::optional<double> days_left() const;
  Headroom state() const;
  bool is_short() const { return state() <= Headroom::tight; }
  bool has_late_alert() const { return alerts && !alerts->is_in_time(); }
  Text name() const { return resource_text(type_of(resource).name, place); }
};

struct PastCapacity {
  CapacityResult ramp;
  std::string scenario;
  std::string run_id;
  bool is_after_fault = false;
  bool is_from_twin = false;

  bool carries_over() const { return !is_from_twin || ramp.is_limited_by_line(); }
};

inline std::string limits_file_stem(const std::string& cluster) {
  return "limits-" + cluster;
}

struct LimitsReport {
  std::string cluster;
  std::string read_utc;
  std::vector<Limit> limits;
  std::vector<Text> unread;   // what the nodes did not tell
  std::vector<Text> missing;  // what Prometheus or promtool did not
  // A rules file for the limits without an alert in time, and its test; empty: there are none.
  std::string rules;
  std::string rules_test;
  std::string grafana_rules;      // the same rules, for Grafana's provisioning
  std::vector<Text> alert_notes;  // why alerts reach nobody, or which rules were not seen
  Nanos page_cache{};             // the longest that a node keeps a write in memory
  std::vector<PastCapacity> capacity;
  // Together they measure all that is missing; empty: nothing is left for this one.
  std::string twin_command;
  std::string in_place_command;
  std::vector<AcceptedRisk> accepted_risks;

  std::string file_stem() const { return limits_file_stem(cluster); }
  std::string rules_file() const { return file_stem() + ".rules.yaml"; }
  std::string rules_test_file() const { return file_stem() + ".test.yaml"; }
  std::string grafana_rules_file() const { return file_stem() + ".grafana.yaml"; }
};

void put_tightest_first(std::vector<Limit>& limits);
// "Nobody is warned in time at 3 of 14 limits."; empty if all alerts come in time.
Text late_alerts_text(const std::vector<Limit>& limits);
Risks risks_of_limits(const std::vector<Limit>& limits, const std::string& read_utc);
ExitCode exit_code_for(const LimitsReport& report);

}  // namespace ernstfall

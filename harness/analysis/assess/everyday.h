// everyday: events that need no failover, and the rule that they must leave the serving node alone.
#pragma once

#include <span>

#include "harness/analysis/assess/assessment.h"

namespace ernstfall {

struct EverydayEntry {
  EverydayKind kind;
  std::string_view id;
  Msg title;
  const char* about;  // for the rubric: what a scenario needs to be one
  bool is_judged;     // false: measured and shown only
  bool needs_standby;
};
std::span<const EverydayEntry> everyday_events();
const EverydayEntry& everyday_entry(EverydayKind kind);
std::vector<EverydayKind> everyday_events_of(const Cluster& cluster);

// By its scenario; none: it is no everyday event.
std::optional<EverydayKind> everyday_kind(const RunRow& run);
// One fault at a time reset or stopped the node that served, though its scenario says that none may.
// Or it did not end by itself in time, though it has to; or the service ran off its volume.
bool has_disturbed(const RunRow& run);

std::vector<EverydayResult> everyday_results(const Rows& readable, const Cluster& cluster);
RuleResult judge_everyday(const std::vector<EverydayResult>& results, const Rows& readable);

}  // namespace ernstfall

// check_pairs: statically finds faults that cannot hold at the same time. Only certain conflicts
// are refused: apply and undo times are known only at run time.
#include <algorithm>

#include "harness/execution/faults/fault.h"

namespace ernstfall {
namespace {

// For sequential steps: how long the previous one may take beyond its hold.
constexpr Nanos kStepTakes = std::chrono::seconds(30);
// One that ends by itself holds for this long at least.
constexpr Nanos kShortest = std::chrono::seconds(1);

struct Span {
  Nanos begins_first{};  // not before this
  Nanos begins_last{};   // and not after this
  Nanos ends_first{};
};

struct PlannedFault {
  const FaultStep* step;
  std::vector<FaultPlan> plans;  // of the nodes that are known to be its targets
  std::vector<Span> spans;       // one for each time
  bool found_later = false;      // the node is known only at run time
};

// `now` is where the sequence stands: the step's begin, and afterwards the next one's.
std::vector<Span> spans_of(const FaultStep& step, bool may_end_sooner, Span& now) {
  std::vector<Span> spans;
  Span at = step.at ? Span{*step.at, *step.at, {}} : now;
  const Nanos certain = std::max(kShortest, may_end_sooner ? Nanos() : step.hold);
  for (int round = 0; round < step.repeat; ++round) {
    const Nanos pause = round > 0 ? step.pause : Nanos();
    at.begins_first += pause;
    at.begins_last += pause;
    at.ends_first = at.begins_first + certain;
    spans.push_back(at);
    at.begins_first += certain;
    at.begins_last += step.hold + kStepTakes;
  }
  if (!step.at) now = at;
  return spans;
}

PlannedFault plan_on_paper(const FaultStep& step, const Cluster& cluster, Span& now) {
  PlannedFault planned{&step, {}, {}};
  bool may_end_sooner = step.end_when_recovered;
  if (const auto selector = parse_selector(step.on, cluster)) {
    planned.found_later = selector->pick != Selector::Pick::all && selector->candidates.size() > 1;
    for (const std::string& node : selector->candidates)
      if (auto plan = plan_fault({*cluster.find_node(node), "unknown", &cluster}, step)) {
        may_end_sooner = may_end_sooner || plan->ends_by_itself;
        planned.plans.push_back(std::move(*plan));
      }
  }
  planned.spans = spans_of(step, may_end_sooner, now);
  return planned;
}

// The same words mean the same node, as long as neither fault makes its role move.
bool on_known_nodes(const PlannedFault& a, const PlannedFault& b) {
  const auto stays = [](const FaultPlan& plan) { return plan.node_fate == NodeFate::stays; };
  if (!a.found_later && !b.found_later) return true;
  return a.step->on == b.step->on && std::ranges::all_of(a.plans, stays) &&
         std::ranges::all_of(b.plans, stays);
}

bool any_pair(const std::vector<Span>& a, const std::vector<Span>& b,
              bool (*holds)(const Span&, const Span&)) {
  return std::ranges::any_of(a, [&](const Span& x) {
    return std::ranges::any_of(b, [&](const Span& y) { return holds(x, y); });
  });
}

bool overlap(const Span& a, const Span& b) {
  return a.begins_last < b.ends_first && b.begins_last < a.ends_first;
}

bool begins_during(const Span& later, const Span& earlier) {
  return earlier.begins_last <= later.begins_first && later.begins_last < earlier.ends_first;
}

std::string place_of(const FaultStep& step) {
  return step.place.empty() ? "" : " (" + step.place + ")";
}

// Why `later` cannot be run while `earlier` holds; empty: it can.
std::string trouble(const PlannedFault& later, const PlannedFault& earlier) {
  if (!on_known_nodes(later, earlier)) return {};
  const std::string& other = earlier.step->fault;
  for (const FaultPlan& plan : later.plans)
    for (const FaultPlan& held : earlier.plans) {
      if (plan.node != held.node) continue;
      if (held.node_fate == NodeFate::off && any_pair(later.spans, earlier.spans, begins_during))
        return fmt::format("{} on {}: it has no power then, because of {}{}", plan.fault, plan.node,
                           other, place_of(*earlier.step));
      const Claim* claim = shared_claim(plan, held);
      if (claim == nullptr || !any_pair(later.spans, earlier.spans, overlap)) continue;
      return fmt::format("{} on {}: {}{} holds {} at the same time; {}", plan.fault, plan.node,
                         other, place_of(*earlier.step), claim->what,
                         claim->instead.empty() ? "let one follow the other" : claim->instead);
    }
  return {};
}

}  // namespace

Status check_fault_pairs(const Scenario& scenario, const Cluster& cluster) {
  std::vector<PlannedFault> faults;
  Span now;
  for (const FaultStep& step : scenario.faults) faults.push_back(plan_on_paper(step, cluster, now));
  ScenarioProblems problems(scenario.source);
  for (std::size_t i = 0; i < faults.size(); ++i)
    for (std::size_t j = 0; j < i; ++j) {
      if (!faults[i].step->at && !faults[j].step->at) continue;  // one after the other
      if (const std::string why = trouble(faults[i], faults[j]); !why.empty())
        problems.add(faults[i].step->place, why);
      else if (const std::string reverse = trouble(faults[j], faults[i]); !reverse.empty())
        problems.add(faults[j].step->place, reverse);
    }
  return problems.status();
}

}  // namespace ernstfall

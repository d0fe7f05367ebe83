// journal_steps: what the nodes' journals and the operator's steps prove.
#include <fmt/core.h>

#include <algorithm>

#include "harness/analysis/run/recovery/settings.h"
#include "harness/analysis/run/recovery/steps.h"
#include "harness/foundation/core/lists.h"
#include "harness/foundation/core/text.h"
#include "harness/foundation/lang/messages.h"
#include "harness/input/cluster/step.h"

namespace ernstfall {
namespace {

// systemd.journal-fields, sd-messages.h: SD_MESSAGE_UNIT_STARTED.
constexpr std::string_view kUnitStarted = "39f53479d3a045ac8e11786248231fbf";
constexpr std::size_t kMaxProof = 90;

bool has(std::string_view text, std::string_view word) {
  return text.find(word) != std::string_view::npos;
}
Milestone from_line(const Placement& placed, const StepType& step, const JournalLine& line) {
  return {&step,
          placed.upper,
          placed.lower,
          placed.upper,
          fmt::format("journal@{}: {}", line.node, elide(line.message, kMaxProof)),
          line.node};
}

// The first line, or the last one before `until`, that `wanted` accepts and that was surely or
// maybe written after `after`.
template <typename Wanted>
std::optional<Milestone> find_line(const RecoveryInput& input, TimeNs after,
                                   std::optional<TimeNs> until, const StepType& step, bool last,
                                   const Wanted& wanted) {
  std::optional<Milestone> found;
  for (const JournalLine& line : input.whole.journal) {
    if (!wanted(line) || line.arrived < after) continue;
    const auto placed = input.whole.times.place(line, after);
    if (!placed || (until && placed->lower > *until)) continue;
    Milestone milestone = from_line(*placed, step, line);
    if (until) milestone.upper = milestone.at = std::min(milestone.upper, *until);
    if (!found || (last ? milestone.at > found->at : milestone.at < found->at)) found = milestone;
  }
  return found;
}

FoundStep kubernetes_line(const StepSearch& search, const StepType& step,
                          std::initializer_list<std::string_view> words) {
  const RecoveryInput& input = search.run;
  if (!runs_kubernetes(input.facts)) return {std::nullopt, Msg::gap_no_kubernetes};
  auto found =
      find_line(input, search.effect, std::nullopt, step, false, [&](const JournalLine& line) {
        return !line.kernel && line.unit.empty() &&
               std::ranges::any_of(words,
                                   [&](std::string_view word) { return has(line.message, word); });
      });
  if (found) return {found};
  return {std::nullopt,
          input.whole.journal.empty() ? Msg::gap_no_journal : Msg::gap_journal_silent};
}

// The last runbook step whose command matches. Its start and end bound the time.
template <typename Does>
std::optional<Milestone> by_operator(const RecoveryInput& input, const StepType& type,
                                     const Does& does) {
  if (!input.scenario.attended) return std::nullopt;
  std::optional<Milestone> found;
  for (const OperatorStep& step : input.scenario.attended->steps) {
    if (!does(parse_step(step.run))) continue;
    for (const OperatorFacts& fact : input.facts.operator_steps) {
      if (fact.restore || fact.failed || !fact.end || fact.step != step.name) continue;
      if (found && found->at >= *fact.end) continue;
      found = Milestone{
          &type, *fact.end, fact.begin, *fact.end, {Msg::proof_returned, {fact.step}}, fact.node};
    }
  }
  return found;
}

bool starts_unit(const ParsedStep& step, std::string_view suffix) {
  return step.does(StepAction::start) &&
         std::ranges::any_of(step.units(),
                             [suffix](const auto& unit) { return unit.ends_with(suffix); });
}

// The units that the scenario names, or else the service's. May be empty.
std::vector<std::string> named_units(const Scenario& scenario, const Cluster& cluster) {
  std::vector<std::string> units;
  for (const FaultStep& fault : scenario.faults)
    if (const auto unit = fault.params.find("unit"); unit != fault.params.end())
      units.push_back(unit->second.text);
  if (scenario.attended)
    for (const OperatorStep& step : scenario.attended->steps)
      for (const std::string& part : parse_step(step.run).units())
        if (part.ends_with(".service")) units.push_back(part);
  if (units.empty() && cluster.service) return cluster.service->units;
  return units;
}

bool may_serve(const std::string& unit) {
  return unit.ends_with(".service") && !starts_with_any(unit, {"systemd-", "ernstfall-", "user@",
                                                               "session-", "modprobe@", "getty@"});
}

// Backups and pods mount things all night.
bool mounts_replica(const JournalLine& line, const Cluster& cluster) {
  if (line.kernel)
    return has(line.message, "drbd") &&
           (has(line.message, "mounted filesystem") || has(line.message, "Ending clean mount") ||
            has(line.message, "Ending recovery"));
  return line.id == kUnitStarted && (cluster.drbd ? line.unit == mount_unit(cluster.drbd->mount)
                                                  : line.unit.ends_with(".mount"));
}

// Mount and start come after the promotion, if there was one before the service answered.
TimeNs after_promotion(const StepSearch& search) {
  const Milestone* const promoted = search.found(step::kPromoted);
  const auto until = search.answered_at();
  const bool in_time = promoted != nullptr && (!until || promoted->lower <= *until);
  return in_time ? promoted->lower : search.effect;
}

FoundStep noticed_by_kubernetes(const StepSearch& search) {
  if (lost_its_api(search)) return {std::nullopt, Msg::gap_no_api};
  if (auto seen = node_not_ready(search)) return {seen};
  return kubernetes_line(search, step::kKubernetes, {"NodeNotReady"});
}

FoundStep evicted_by_kubernetes(const StepSearch& search) {
  if (auto seen = pod_told_to_end(search)) {
    if (seen->proof.id == Msg::proof_pod_forced) seen->governed_by = Msg::gov_pod_forced;
    return {seen};
  }
  // Before and since Kubernetes 1.29. The controller's name alone also appears when it starts.
  return kubernetes_line(
      search, step::kEvicted,
      {"TaintManager is deleting pod", R"("Deleting pod" controller="taint-eviction)"});
}

FoundStep mounted_on_node(const StepSearch& search) {
  const RecoveryInput& input = search.run;
  const auto of_volume = [&](const JournalLine& line) {
    return mounts_replica(line, input.cluster);
  };
  if (auto found = find_line(input, after_promotion(search), search.answered_at(), step::kMounted,
                             true, of_volume))
    return {found};
  const auto mounts = [](const ParsedStep& one) {
    return one.does(StepAction::mount) || starts_unit(one, ".mount");
  };
  if (auto found = by_operator(input, step::kMounted, mounts)) return {found};
  return {std::nullopt, input.whole.journal.empty() ? Msg::gap_no_journal : Msg::gap_journal_mount};
}

FoundStep started_on_node(const StepSearch& search) {
  const RecoveryInput& input = search.run;
  const Milestone* const mounted = search.found(step::kMounted);
  const TimeNs after = mounted != nullptr ? mounted->lower : after_promotion(search);
  const std::vector<std::string> named = named_units(input.scenario, input.cluster);
  const auto starts = [&](const JournalLine& line) {
    if (line.id != kUnitStarted || !may_serve(line.unit)) return false;
    return named.empty() || contains(named, line.unit);
  };
  constexpr std::string_view kPod = "Observed pod startup";
  const auto pods = [&](const JournalLine& line) { return has(line.message, kPod); };
  const auto until = search.answered_at();
  if (auto found = pod_runs(search, after, until)) return {found};
  // A node that boots starts many units and pods, and none of them is the service.
  if (input.cluster.serves_from_pods() && named.empty())
    return {std::nullopt, Msg::gap_no_pod_start};
  if (auto found = find_line(input, after, until, step::kStarted, true, starts)) return {found};
  if (auto found = find_line(input, after, until, step::kStarted, true, pods)) return {found};
  const auto by_hand = [](const ParsedStep& one) { return starts_unit(one, ".service"); };
  if (auto found = by_operator(input, step::kStarted, by_hand)) return {found};
  return {std::nullopt, input.whole.journal.empty() ? Msg::gap_no_journal : Msg::gap_journal_start};
}

}  // namespace

std::optional<TimeNs> first_mount_after(const RecoveryInput& input, TimeNs after) {
  const auto found =
      find_line(input, after, std::nullopt, step::kMounted, false,
                [&input](const JournalLine& line) { return mounts_replica(line, input.cluster); });
  return found ? std::optional(found->at) : std::nullopt;
}

const StepType step::kKubernetes{
    .name = "noticed by Kubernetes",
    .words = Msg::step_kubernetes,
    .waited_for = Msg::wait_kubernetes,
    .find = noticed_by_kubernetes,
    .governed_by = [](const RecoveryInput&) -> Text { return Msg::gov_kubernetes_grace; },
};

const StepType step::kEvicted{
    .name = "evicted",
    .words = Msg::step_evicted,
    .waited_for = Msg::wait_eviction,
    .find = evicted_by_kubernetes,
    .governed_by = [](const RecoveryInput& run) -> Text {
      // A repair or a failback ends the pod itself.
      const bool by_steps =
          run.rto.recovered_by == RecoveredBy::repair || run.rto.followed == OutageOrigin::failback;
      return by_steps ? Msg::gov_runbook : Msg::gov_kubernetes_toleration;
    },
};

const StepType step::kMounted{
    .name = "mounted",
    .words = Msg::step_mounted,
    .waited_for = Msg::wait_mount,
    .find = mounted_on_node,
    .governed_by = [](const RecoveryInput&) -> Text { return Msg::gov_mount; },
};

const StepType step::kStarted{
    .name = "started",
    .words = Msg::step_started,
    .waited_for = Msg::wait_start,
    .find = started_on_node,
    .governed_by = [](const RecoveryInput& run) -> Text {
      if (run.facts.first_operator_step_at()) return Msg::gov_runbook_starts;
      const auto hangs = [](const FaultFacts& fault) {
        return fault.traits.has(FaultTrait::process_hangs);
      };
      if (std::ranges::any_of(run.facts.faults, hangs)) return Msg::gov_hang;
      return run.cluster.serves_from_pods() ? Msg::gov_pod_start : Msg::gov_systemd;
    },
};

}  // namespace ernstfall

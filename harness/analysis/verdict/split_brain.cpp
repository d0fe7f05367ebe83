// split_brain: reads events2 and the kernel's journal. DRBD calls its helpers only where they are
// switched on (usermode_helper), but the kernel always logs.
#include "harness/analysis/verdict/split_brain.h"

#include <algorithm>
#include <array>
#include <map>
#include <set>

#include "harness/foundation/core/lists.h"
#include "harness/foundation/core/text.h"
#include "harness/foundation/history/kinds.h"
#include "harness/foundation/lang/messages.h"
#include "harness/input/cluster/step.h"
#include "probes/probe.h"

namespace ernstfall {
namespace {

constexpr std::array<std::string_view, 3> kDivergenceHelpers{"split-brain", "initial-split-brain",
                                                             "pri-lost-after-sb"};
constexpr std::string_view kDetected = "Split-Brain detected";
// A connection is StandAlone for a moment whenever it is made or taken down.
constexpr TimeNs kStandAloneMax = 5 * kNsPerSecond;
constexpr TimeNs kStepAftermath = 5 * kNsPerSecond;
// How long before or after a connection drop was seen the kernel's message about it may arrive.
constexpr TimeNs kSaidBefore = 30 * kNsPerSecond;
constexpr TimeNs kSaidAfter = 10 * kNsPerSecond;
constexpr TimeNs kUnknownClock =
    60 * kNsPerSecond;  // maximum offset of a node clock that was never read

// Messages in which the DRBD 8.4 and 9 receivers explain a dropped connection.
constexpr std::array<std::string_view, 16> kGivenUp{"incompatible ",
                                                    "Authentication of peer failed",
                                                    "Unrelated data",
                                                    "To resolve this both sides",
                                                    "I shall become Sync",
                                                    "Failed to fully determine sync strategy",
                                                    "cannot decide direction",
                                                    "disk size is too small",
                                                    "larger than my maximum capacity",
                                                    "bogus sizes",
                                                    "Can only connect to data with current UUID",
                                                    "can not thaw IO",
                                                    "a node_id of",
                                                    "Peer supports protocols",
                                                    "peer data-integrity-alg",
                                                    "Different csums-alg"};

// A kernel message on the resource.
struct KernelWords {
  std::string node;
  TimeNs at = 0;
  std::string text;  // without "drbd r0/0 drbd0: "

  bool gives_up() const {
    return std::ranges::any_of(
        kGivenUp, [this](std::string_view why) { return text.find(why) != text.npos; });
  }
  bool leaves() const {
    return text.find("-> Disconnecting )") != text.npos ||
           text.find("-> StandAlone )") != text.npos;
  }
};

// "drbd0" on a node: older kernels name only that.
std::set<std::pair<std::string, std::string>> devices_of(const History& history,
                                                         const std::string& resource) {
  std::set<std::pair<std::string, std::string>> devices;
  for (const Event& event : history.events) {
    if (event.kind != kinds::kDrbdLine || event.source >= history.sources.size() ||
        event.text.find(" device name:") == std::string::npos)
      continue;
    const auto line = parse_events2_line(event.text);
    if (line && line->field("name") == resource && !line->field("minor").empty())
      devices.emplace(history.sources[event.source].node,
                      "drbd" + std::string(line->field("minor")));
  }
  return devices;
}

// "drbd r0 mirror: ...", "drbd r0/0 drbd0: ...", "d-con r0: ..." and "block drbd0: ...".
bool is_about(const std::string& subject, const std::string& node, const std::string& resource,
              const std::set<std::pair<std::string, std::string>>& devices) {
  const std::vector<std::string> words = split(subject, ' ');
  if (words.size() < 2) return false;
  if (words[0] == "block") return devices.contains({node, words[1]});
  return (words[0] == "drbd" || words[0] == "d-con") &&
         words[1].substr(0, words[1].find('/')) == resource;
}

// After a lost stream a node also repeats what it said before the run.
bool is_of_this_run(const JournalLine& line, const History& history, const NodeTimes& times) {
  if (times.offset_at(line.node, line.arrived)) return times.place(line, 0).has_value();
  return line.realtime_ns >= history.header.wall_base_unix_ns - kUnknownClock;
}

std::vector<KernelWords> kernel_words(const CheckContext& context) {
  const std::string& resource = context.cluster.drbd->resource;
  const auto devices = devices_of(context.history, resource);
  std::vector<KernelWords> all;
  for (const JournalLine& line : context.journal) {
    const std::size_t colon = line.message.find(": ");
    if (!line.kernel || colon == std::string::npos ||
        !is_about(line.message.substr(0, colon), line.node, resource, devices))
      continue;
    KernelWords words{line.node, line.arrived, line.message.substr(colon + 2)};
    const bool matters =
        words.text.find(kDetected) != std::string::npos || words.gives_up() || words.leaves();
    if (matters && is_of_this_run(line, context.history, context.times))
      all.push_back(std::move(words));
  }
  return all;
}

void add_helper_calls(const CheckContext& context, std::vector<Evidence>& signs) {
  for (const Event& event : context.history.events) {
    if (event.kind != kinds::kDrbdLine || event.text.find("helper:") == std::string::npos) continue;
    const auto line = parse_events2_line(event.text);
    if (!line || line->action != "call" || line->object != "helper") continue;
    if (line->field("name") != context.cluster.drbd->resource) continue;
    const std::string_view helper = line->field("helper");
    if (!contains(kDivergenceHelpers, helper)) continue;
    std::string source(kDrbdState.name);
    if (event.source < context.history.sources.size())
      source = context.history.sources[event.source].name;
    signs.push_back({event.at, source, event.text});
  }
}

// Did a step of the runbook take the connection down around `at`?
bool asked_for(const Scenario& scenario, const RunFacts& facts, TimeNs at) {
  if (!scenario.attended) return false;
  for (const OperatorFacts& done : facts.operator_steps) {
    const auto& steps = done.restore ? scenario.attended->restore : scenario.attended->steps;
    for (const OperatorStep& step : steps)
      if (step.name == done.step && parse_step(step.run).does(StepAction::disconnect) &&
          at >= done.begin && at <= done.end.value_or(facts.end) + kStepAftermath)
        return true;
  }
  return false;
}

// Was a fault's node told to leave its peers, and back with them when that was undone?
bool part_of_a_fault(const RunFacts& facts, const LeftAlone& seen) {
  return std::ranges::any_of(facts.faults, [&](const FaultFacts& fault) {
    return fault.node == seen.node && fault.traits.has(FaultTrait::stands_alone) &&
           fault.intended_at && seen.since >= *fault.intended_at &&
           seen.until <= fault.undone_at.value_or(facts.end) + kStepAftermath;
  });
}

// Connections that stayed StandAlone although no fault or runbook step asked for it.
std::vector<LeftAlone> left_alone(const CheckContext& context, const DrbdNodeTimeline& node) {
  const RunFacts& facts = context.facts;
  std::vector<LeftAlone> all;
  std::map<std::string, LeftAlone> open;
  const auto close = [&](const LeftAlone& seen) {
    if (seen.until - seen.since >= kStandAloneMax && !part_of_a_fault(facts, seen) &&
        !asked_for(context.scenario, facts, seen.since))
      all.push_back(seen);
  };
  for (const DrbdObservation& now : node.stream) {
    for (const auto& [name, connection] : now.state.connections) {
      const auto it = open.find(name);
      if (connection.connection == "StandAlone") {
        if (it == open.end())
          open[name] = {.node = node.node,
                        .peer = peer_node(*context.cluster.drbd, node.node, name),
                        .since = now.at,
                        .until = now.at};
        else
          it->second.until = now.at;
      } else if (it != open.end()) {
        it->second.until = now.at;
        close(it->second);
        open.erase(it);
      }
    }
    for (auto it = open.begin(); it != open.end();) {
      const bool gone = now.state.connections.find(it->first) == now.state.connections.end();
      it = gone ? open.erase(it) : std::next(it);  // taken down: a regular end
    }
  }
  for (auto& [name, seen] : open) {
    seen.at_end = true;
    close(seen);
  }
  return all;
}

// Takes the last reason logged before it, from the peer if the node only saw the connection close.
void explain(LeftAlone& seen, const std::vector<KernelWords>& kernel) {
  for (const std::string& node : {seen.peer, seen.node})
    for (const KernelWords& words : kernel) {
      if (words.node != node || words.at < seen.since - kSaidBefore ||
          words.at > seen.since + kSaidAfter)
        continue;
      if (words.leaves() && node == seen.node) seen.heard = true;
      if (!words.gives_up()) continue;
      seen.heard = true;
      seen.reason = trim(words.text);
    }
}

}  // namespace

Text LeftAlone::text() const {
  const Text what{Msg::sb_left_alone, {node, peer, duration_value(Nanos(until - since))}};
  if (!heard) return {Msg::sb_unheard, {inner(what)}};
  if (reason.empty()) return {Msg::sb_told_to, {inner(what)}};
  return {Msg::sb_because, {inner(what), reason}};
}

bool SplitBrainSigns::none() const {
  return signs.empty() && std::ranges::all_of(left_alone, &LeftAlone::heard);
}

SplitBrainSigns split_brain_signs(const CheckContext& context) {
  SplitBrainSigns found;
  add_helper_calls(context, found.signs);
  const auto kernel = kernel_words(context);
  for (const KernelWords& words : kernel)
    if (words.text.find(kDetected) != std::string::npos)
      found.signs.push_back({words.at, "journal@" + words.node, words.text});
  std::ranges::stable_sort(found.signs, {}, &Evidence::at);
  if (!found.signs.empty()) return found;  // then what else was StandAlone is part of it
  for (const DrbdNodeTimeline& node : context.drbd.nodes)
    for (LeftAlone& seen : left_alone(context, node)) {
      explain(seen, kernel);
      found.left_alone.push_back(std::move(seen));
    }
  return found;
}

}  // namespace ernstfall

// marks: everything that happened, as points in lanes for the timeline.
#include <algorithm>
#include <map>

#include "harness/analysis/run/stages.h"
#include "harness/analysis/verdict/samples.h"
#include "harness/foundation/core/lists.h"
#include "harness/foundation/lang/messages.h"
#include "harness/input/cluster/node_names.h"
#include "probes/probe.h"

namespace ernstfall {
namespace {

const Lane kFaultLane{Lane::Kind::fault};
const Lane kOperatorLane{Lane::Kind::operator_steps};
const Lane kRunLane{Lane::Kind::run};

class Lanes {
 public:
  void add(TimeNs at, const Lane& lane, Text text, Severity severity) {
    lanes_[lane].push_back({at, lane, std::move(text), severity});
  }

  std::vector<TimelineMark> finish() {
    std::vector<TimelineMark> all;
    for (auto& [lane, marks] : lanes_) {
      std::ranges::stable_sort(marks, by_time);
      if (marks.size() > kMaxMarksPerLane) {
        const std::size_t dropped = marks.size() - kMaxMarksPerLane + 1;
        marks.resize(kMaxMarksPerLane);
        marks.back().text = {Msg::mark_more, {plain_number(dropped)}};
        marks.back().severity = Severity::warn;
      }
      all.insert(all.end(), marks.begin(), marks.end());
    }
    std::ranges::stable_sort(all, by_time);
    return all;
  }

 private:
  static bool by_time(const TimelineMark& a, const TimelineMark& b) { return a.at < b.at; }
  std::map<Lane, std::vector<TimelineMark>> lanes_;
};

void add_faults(const RunFacts& facts, Lanes& lanes) {
  for (const FaultFacts& fault : facts.faults) {
    const std::vector<TextValue> where{fault.fault, fault.node};
    const Severity harm =
        fault.traits.has_any({FaultTrait::rehearsal}) ? Severity::info : Severity::bad;
    if (fault.effect_at)
      lanes.add(*fault.effect_at, kFaultLane, {Msg::mark_takes_effect, where}, harm);
    else if (fault.applied_at)
      lanes.add(*fault.applied_at, kFaultLane, {Msg::mark_applied, where}, harm);
    if (fault.confirmed_at)
      lanes.add(*fault.confirmed_at, kFaultLane, {Msg::mark_confirmed, {inner(fault.confirmed_by)}},
                Severity::info);
    if (fault.undo_begin_at)
      lanes.add(*fault.undo_begin_at, kFaultLane, Msg::mark_undo_begins, Severity::info);
    if (fault.undone_at)
      lanes.add(*fault.undone_at, kFaultLane, {Msg::mark_undone, {inner(fault.undone_by)}},
                Severity::good);
  }
  for (const OperatorFacts& step : facts.operator_steps) {
    const Text name = step.step.ends_with(" " + step.node)
                          ? Text(step.step)
                          : Text(Msg::proof_fault, {step.step, step.node});
    lanes.add(step.begin, kOperatorLane,
              step.restore ? Text(Msg::mark_restore, {inner(name)}) : name, Severity::info);
    if (step.end && step.failed)
      lanes.add(*step.end, kOperatorLane, {Msg::mark_failed, {inner(name), step.detail}},
                Severity::bad);
  }
  if (facts.redundancy_at)
    lanes.add(*facts.redundancy_at, kRunLane, Msg::mark_redundant, Severity::good);
}

Severity severity_of(std::string_view state) {
  if (state == "StandAlone" || state == "Failed") return Severity::bad;
  if (state == "Connected" || state == "UpToDate" || state == "Established") return Severity::good;
  if (state == "Primary" || state == "Secondary") return Severity::info;
  return Severity::warn;
}

Text changed(const Text& what, const std::string& from, const std::string& to) {
  if (from.empty()) return {Msg::mark_now, {inner(what), to}};
  return {Msg::mark_changed, {inner(what), from, to}};
}

void add_change(Lanes& lanes, TimeNs at, const Lane& lane, const Text& what,
                const std::string& from, const std::string& to) {
  if (from == to || to.empty()) return;
  lanes.add(at, lane, changed(what, from, to), severity_of(to));
}

void add_drbd(const DrbdNodeTimeline& node, const std::vector<std::string>& members, Lanes& lanes) {
  const Lane lane{Lane::Kind::drbd, node.node};
  DrbdNodeState before;
  for (const DrbdObservation& now : node.stream) {
    const DrbdNodeState& state = now.state;
    if (!now.follows_previous && !now.poll) {
      lanes.add(now.at, lane, {Msg::mark_heard, {state.summary()}}, Severity::info);
      before = state;
      continue;
    }
    add_change(lanes, now.at, lane, Msg::mark_role, before.role, state.role);
    for (const auto& [number, volume] : state.volumes)
      add_change(lanes, now.at, lane, Msg::mark_disk, before.volumes[number].disk, volume.disk);
    for (const auto& [name, connection] : state.connections) {
      DrbdConnection& old = before.connections[name];
      // DRBD 8.4 has one peer, without a name.
      const std::string own = own_name(members, name);
      const auto of_peer = [peer = own.empty() ? name : own](Msg alone, Msg named) {
        return peer == "peer" ? Text(alone) : Text(named, {peer});
      };
      add_change(lanes, now.at, lane, of_peer(Msg::mark_connection, Msg::mark_connection_to),
                 old.connection, connection.connection);
      for (const auto& [number, volume] : connection.volumes) {
        add_change(lanes, now.at, lane, of_peer(Msg::mark_replication, Msg::mark_replication_to),
                   old.volumes[number].replication, volume.replication);
        add_change(lanes, now.at, lane, of_peer(Msg::mark_peer_disk, Msg::mark_peer_disk_to),
                   old.volumes[number].peer_disk, volume.peer_disk);
      }
    }
    for (std::size_t i = before.helpers.size(); i < state.helpers.size(); ++i)
      lanes.add(now.at, lane, {Msg::mark_helper, {state.helpers[i]}},
                state.helpers[i].find("split-brain") != std::string::npos ? Severity::bad
                                                                          : Severity::info);
    before = state;
  }
  for (const auto& [since, why] : node.stalls)
    lanes.add(since, lane, {Msg::mark_deaf, {why}}, Severity::warn);
}

// In send order: a request that timed out ends after later ones were answered.
void add_node(const Source& source, std::vector<const Sample*> samples, Lanes& lanes) {
  std::ranges::stable_sort(samples, {}, &Sample::scheduled);
  std::optional<bool> up;  // after the first answer that counts
  for (const Sample* sample : samples) {
    if (sample->outcome == Outcome::missed) continue;
    const bool answers = is_available(sample->outcome);
    if (up == answers) continue;
    if (up || !answers)
      lanes.add(answers ? sample->ended : sample->started, Lane{Lane::Kind::node, source.node},
                answers ? Msg::mark_answers : Msg::mark_silent,
                answers ? Severity::good : Severity::bad);
    up = answers;
  }
}

void add_nodes(const History& history, Lanes& lanes) {
  const auto by_source = samples_by_source(history);
  for (const Source& source : history.sources)
    if (source.kind == kNodeReach.name && source.id < by_source.size())
      add_node(source, by_source[source.id], lanes);
}

}  // namespace

std::vector<TimelineMark> marks_of(const CheckContext& run) {
  Lanes lanes;
  add_faults(run.facts, lanes);
  const std::vector<std::string> members = pluck(run.drbd.nodes, &DrbdNodeTimeline::node);
  for (const DrbdNodeTimeline& node : run.drbd.nodes) add_drbd(node, members, lanes);
  add_nodes(run.history, lanes);
  return lanes.finish();
}

}  // namespace ernstfall

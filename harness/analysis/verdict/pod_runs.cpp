// pod_runs: folds what each node said; the API only tells which pods are the service's.
#include "harness/analysis/verdict/pod_runs.h"

#include <algorithm>
#include <map>

#include "harness/foundation/core/json.h"
#include "harness/foundation/core/lists.h"
#include "harness/foundation/history/kinds.h"

namespace ernstfall {
namespace {

// Reads one node's events in order of arrival.
class NodeFolder {
 public:
  explicit NodeFolder(const Source& source) : source_(source) {}

  void take(const Event& event) {
    if (event.kind == kinds::kContainersOpen) {
      listed_.clear();
      listing_ = true;
      return;
    }
    if (event.kind == kinds::kContainersClosed) return;
    const Json fields = Json::parse(event.text, nullptr, false);
    if (!fields.is_object()) return;
    if (event.kind == kinds::kContainer) take_change(event.at, fields);
    // Containers missing from the new listing ended while the watch was down.
    if (event.kind == kinds::kContainersSame && std::exchange(listing_, false))
      std::erase_if(running_, [&](const auto& one) {
        if (contains(listed_, one.first)) return false;
        end(one.second, one.second.end, event.at);
        return true;
      });
    for (auto& [container, run] : running_)
      if (!listing_) run.end = event.at;
    heard_ = true;
  }

  bool heard() const { return heard_; }
  std::vector<PodRun> finish(TimeNs watched_until) {
    for (const auto& [container, run] : running_)
      end(run, run.end, std::max(run.end, watched_until));
    return std::move(ended_);
  }

 private:
  void take_change(TimeNs at, const Json& fields) {
    const std::string container = fields.value("container", "");
    const auto known = running_.find(container);
    if (fields.value("is", "") == "running") {
      listed_.push_back(container);
      if (known != running_.end()) return;
      running_[container] = {"",           fields.value("pod_uid", ""),
                             source_.node, source_.name,
                             at,           at,
                             at,           fields.value("node_ns", std::int64_t{0})};
    } else if (known != running_.end()) {
      end(known->second, at, at);
      running_.erase(known);
    }
  }
  void end(PodRun run, TimeNs at, TimeNs by) {
    run.end = at;
    run.ended_by = by;
    ended_.push_back(std::move(run));
  }

  const Source& source_;
  std::map<std::string, PodRun> running_;  // by container
  std::vector<std::string> listed_;        // since the stream was opened
  bool listing_ = false;
  bool heard_ = false;
  std::vector<PodRun> ended_;
};

// Nothing runs without power, reported or not.
void end_with_power(PodRun& run, const RunFacts& facts) {
  const auto off_at = [&](const std::string& node, TimeNs at) {
    if (node == run.node && at >= run.begin) run.ended_by = std::min(run.ended_by, at);
  };
  for (const FaultFacts& fault : facts.faults)
    if (fault.effect_at && loses_memory(fault.node_fate))
      off_at(fault.node, fault.confirmed_at.value_or(*fault.effect_at));
  for (const PowerOffFact& off : facts.powers_off) off_at(off.node, off.from);
  run.end = std::min(run.end, run.ended_by);
}

}  // namespace

PodRuns service_pod_runs(const History& history, const RunFacts& facts) {
  std::map<SourceId, NodeFolder> nodes;
  for (const Source& source : history.sources)
    if (source.kind == "k8s.containers") nodes.emplace(source.id, NodeFolder(source));
  std::map<std::string, std::string> pods;  // of the service: uid -> name
  for (const Event& event : history.events) {
    if (const auto node = nodes.find(event.source); node != nodes.end()) node->second.take(event);
    if (event.kind != kinds::kKubernetesPod) continue;
    if (const Json pod = event.fields(); flag_of(pod, "service"))
      pods[text_of(pod, "uid")] = text_of(pod, "pod");
  }
  PodRuns all;
  for (auto& [id, node] : nodes) {
    all.nodes += node.heard() ? 1 : 0;
    for (PodRun& run : node.finish(facts.watched_until)) {
      const auto pod = pods.find(run.uid);
      if (pod == pods.end()) continue;
      run.pod = pod->second;
      end_with_power(run, facts);
      all.runs.push_back(std::move(run));
    }
  }
  std::ranges::stable_sort(all.runs, {}, &PodRun::begin);
  for (PodRun& run : all.runs) run.pod_begin = find_by(all.runs, &PodRun::uid, run.uid)->begin;
  return all;
}

}  // namespace ernstfall

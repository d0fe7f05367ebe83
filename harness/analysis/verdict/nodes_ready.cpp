// nodes_ready: folds the API's changes of nodes.
#include "harness/analysis/verdict/nodes_ready.h"

#include <algorithm>
#include <map>
#include <utility>

#include "harness/foundation/core/json.h"
#include "harness/foundation/history/kinds.h"

namespace ernstfall {
namespace {

class NodesFolder {
 public:
  explicit NodesFolder(TimeNs effect) : effect_(effect) {}

  void take(const Event& event) {
    if (event.kind == kinds::kKubernetesClosed) {
      ready_.heard_at_end = false;
      if (!silent_since_) silent_since_ = event.at;
      unheard_ = ready_.nodes;
      return;
    }
    ready_.heard_at_end = true;
    if (event.kind != kinds::kKubernetesNode) return;
    if (const Json change = event.fields(); !change.empty()) take_node(change, event.at);
  }

  NodesReady finish() {
    const bool silent = was_silent_ || silent_since_;
    ready_.kept = !ready_.nodes.empty() && !lost_ && !silent;
    if (!ready_.missing.empty()) ready_.back.reset();
    // After a reconnect the API lists all nodes: any not listed may be gone.
    if (silent_since_ && tells_since_) ready_.heard_at_end = false;
    return std::move(ready_);
  }

 private:
  void take_node(const Json& change, TimeNs at) {
    const std::string node = change.value("node", "");
    const std::string since = change.value("since", "");  // absent in older runs
    const std::string before = std::exchange(since_[node], since);
    tells_since_ = tells_since_ || !since.empty();
    ready_.nodes.insert(node);
    if (silent_since_ && before.empty())
      was_silent_ = was_silent_ || at >= effect_;
    else if (silent_since_ && since != before)
      miss(node, at);  // whatever it is now
    if (change.value("gone", false) && at < effect_) {
      // It was removed from the cluster, which is complete without it.
      ready_.nodes.erase(node);
      ready_.missing.erase(node);
      since_.erase(node);
    } else if (change.value("gone", false) || change.value("ready", "") != "True") {
      miss(node, at);
    } else if (ready_.missing.erase(node) > 0 && ready_.missing.empty() && at >= effect_) {
      const TimeNs from = silent_since_.value_or(at);
      ready_.back = {node, std::max(effect_, std::min(from, at - kToldWithin)), at};
    }
    unheard_.erase(node);
    if (since.empty() || unheard_.empty()) silent_since_.reset();
  }
  void miss(const std::string& node, TimeNs at) {
    ready_.missing.insert(node);
    lost_ = lost_ || at >= effect_;
  }

  const TimeNs effect_;
  NodesReady ready_;
  std::map<std::string, std::string> since_;  // when each became Ready, or ceased to be
  bool tells_since_ = false;
  std::optional<TimeNs> silent_since_;
  std::set<std::string> unheard_;  // of those that were known then
  bool was_silent_ = false;        // after the effect, and nothing tells what was missed
  bool lost_ = false;              // one was missing after the effect
};

}  // namespace

NodesReady nodes_ready(const History& history, TimeNs effect) {
  NodesFolder folder(effect);
  for (const Event& event : history.events)
    if (event.source < history.sources.size() && history.sources[event.source].name == "k8s.nodes")
      folder.take(event);
  return folder.finish();
}

}  // namespace ernstfall

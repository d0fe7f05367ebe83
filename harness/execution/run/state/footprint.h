// footprint: which changes on the nodes a run may have caused. Pure.
//
// Those make it dirty; all others are somebody else's and become notes. In doubt a change is ours.
// The rules are listed in docs/reference/guards.md.
#pragma once

#include <map>
#include <set>
#include <string>
#include <string_view>

#include "harness/execution/inject/journal.h"
#include "harness/input/cluster/cluster.h"

namespace ernstfall {

// The last word of a line of the section "other-drbd" if nothing is wrong with that resource.
inline constexpr const char* kHealthyResource = "healthy";
// While it runs on a node, a power cut there would seem to lose nothing. It ends by itself.
inline constexpr std::string_view kFlushUnit = "ernstfall-flush.service";

// One item of a node's state that differs from before the run.
struct NodeChange {
  std::string node;
  std::string section;  // see state.sh
  std::string name;     // of the unit, mount point, device or resource; else the whole line
  std::string was;      // its lines; empty: it is new
  std::string is;       // empty: it is gone
  bool node_restarted = false;
  bool is_job = false;       // it begins and ends by itself
  bool was_running = false;  // a unit that was active before the run
};

class Footprint {
 public:
  // From the journal, so that `heal` judges like the run did.
  Footprint(const Cluster& cluster, const std::vector<UndoEntry>& undos);

  bool may_have_caused(const NodeChange& change) const;
  // False if the run only rehearsed, which no other service or resource notices.
  bool disturbs() const { return disturbs_; }

 private:
  void add(const Action& action, const std::string& family);
  bool touched(const NodeChange& change, std::initializer_list<std::string_view> families) const;
  bool was_hit(const NodeChange& change) const;
  bool explains_unit(const NodeChange& change) const;
  bool explains_mount(const NodeChange& change) const;

  const Cluster& cluster_;
  // Node -> families of its faults ("net", "disk" ...), "rehearsal" and "runbook".
  std::map<std::string, std::set<std::string, std::less<>>> families_;
  std::set<std::string> named_;  // the service's units and volume, and every argument of a step
  bool disturbs_ = false;
};

}  // namespace ernstfall

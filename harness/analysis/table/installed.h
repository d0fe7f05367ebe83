// installed: what is installed on a cluster, and what has changed since a run. A run is evidence
// only for what it was made on; this is the one place that decides it.
#pragma once

#include "harness/analysis/table/summary.h"
#include "harness/execution/facts/inventory.h"

namespace ernstfall {

class Installed {
 public:
  Installed() = default;  // not known, so no run was made on it
  // `environment` is what a run that began now would record, with its versions.
  Installed(const Environment& environment, Inventory inventory);
  static Installed under(const RunSummary& run);
  // For those who cannot ask the nodes: by the newest run that recorded anything.
  static Installed last_seen_in(const std::vector<RunSummary>& past);

  // False for a run that did not record all of it: nobody knows what that was made on.
  bool is_that_of(const RunSummary& run) const;
  // Only what both have recorded. A run whose folder is gone tells only which groups have changed.
  std::vector<SettingChange> changes_since(const RunSummary& run) const;
  const Inventory& inventory() const { return inventory_; }  // empty unless the nodes were asked

 private:
  std::optional<Environment> values_;
  Inventory inventory_;
  mutable std::map<SharedSettings, bool> fits_;  // hundreds of runs share their settings
};

bool has_inventory(const RunSummary& run);

}  // namespace ernstfall

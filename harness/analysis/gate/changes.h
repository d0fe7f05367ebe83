// changes: what is installed on a cluster today, and what has changed since a run.
#pragma once

#include "harness/analysis/table/summary.h"
#include "harness/execution/facts/inventory.h"

namespace ernstfall {

class Installed {
 public:
  Installed() = default;
  // `environment` is what a run that began now would record, with its versions.
  Installed(const Environment& environment, Inventory inventory);

  // False for a run that did not record all of it: nobody knows what that was made on.
  bool is_that_of(const RunSummary& run) const;
  // Only what both have recorded. A run whose folder is gone tells only which groups have changed.
  std::vector<SettingChange> changes_since(const RunSummary& run) const;
  const Inventory& inventory() const { return inventory_; }

 private:
  Environment values_;
  Inventory inventory_;
  mutable std::map<SharedSettings, bool> fits_;  // hundreds of runs share their settings
};

bool has_inventory(const RunSummary& run);

}  // namespace ernstfall

// installed: digests tell whether something has changed, and the run's inventory tells what.
#include "harness/analysis/table/installed.h"

#include "harness/foundation/core/files.h"

namespace ernstfall {
namespace {

// A name that one side lacks has an empty value there.
std::vector<SettingChange> entries_that_differ(const Environment& before, const Environment& now) {
  std::map<std::string, SettingChange> both;
  for (const auto& [name, value] : before) both[name].before = value;
  for (const auto& [name, value] : now) both[name].now = value;
  std::vector<SettingChange> changes;
  for (const auto& [name, values] : both)
    if (values.before != values.now) changes.push_back({name, values.before, values.now});
  return changes;
}

Environment inventory_group(const Inventory& inventory, const std::string& group) {
  const auto found = inventory.find(group);
  return found == inventory.end() ? Environment() : found->second;
}

// "package libc6@prod", from "package@prod" and "libc6".
std::string entry_name(const std::string& group, const std::string& name) {
  const std::size_t node = std::min(group.find('@'), group.size());
  return group.substr(0, node) + " " + name + group.substr(node);
}

}  // namespace

bool has_inventory(const RunSummary& run) {
  const Environment& values = run.settings->values;
  const auto first = values.lower_bound(std::string(kInventoryKey));
  return first != values.end() && first->first.starts_with(kInventoryKey);
}

Installed::Installed(const Environment& environment, Inventory inventory)
    : values_(installed_part(environment)), inventory_(std::move(inventory)) {}

Installed Installed::under(const RunSummary& run) {
  return {run.settings->values, {}};
}

Installed Installed::last_seen_in(const std::vector<RunSummary>& past) {
  for (auto run = past.rbegin(); run != past.rend(); ++run)
    if (Installed seen = under(*run); seen.values_ != Environment()) return seen;
  return {{}, {}};
}

bool Installed::is_that_of(const RunSummary& run) const {
  const auto [known, is_new] = fits_.try_emplace(run.settings);
  if (is_new) known->second = installed_part(run.settings->values) == values_;
  return known->second;
}

std::vector<SettingChange> Installed::changes_since(const RunSummary& run) const {
  if (!values_) return {};
  std::vector<SettingChange> changes = setting_changes(*run.settings, *make_settings(*values_));
  if (!has_inventory(run)) return changes;
  const Inventory then =
      run.folder.empty()
          ? Inventory()
          : parse_inventory(
                read_file(std::filesystem::path(run.folder) / kInventoryFile).value_or(""));
  for (const SettingChange& digest :
       entries_that_differ(installed_part(run.settings->values), *values_)) {
    if (!digest.what.starts_with(kInventoryKey)) continue;
    const std::string group = digest.what.substr(kInventoryKey.size());
    if (then.empty() || inventory_.empty()) {
      changes.push_back({group, digest.before, digest.now});
      continue;
    }
    for (const SettingChange& entry :
         entries_that_differ(inventory_group(then, group), inventory_group(inventory_, group)))
      changes.push_back({entry_name(group, entry.what), entry.before, entry.now});
  }
  return changes;
}

}  // namespace ernstfall

// scenario_keys: the parts of a scenario file that its other parts need.
#pragma once

#include "harness/input/config/keys.h"
#include "harness/input/scenario/scenario.h"

namespace ernstfall {

OrderedJson param_schema(ParamValue::Kind kind);
// For a catalogue list. `kind` names the entry type: "fault".
yaml::Format entry_format(const std::vector<CatalogueEntry>& entries, const std::string& kind);
const CatalogueEntry* find_entry(const std::vector<CatalogueEntry>& entries,
                                 const std::string& name);  // nullptr: there is none
// `with`. Nothing is known about the parameters when there is no entry; `varied` is the one that a
// threshold gives.
void param_keys(yaml::Keys& keys, const CatalogueEntry* entry, Params& params,
                const std::string& varied = {});
// A parameter that only the scenarios of stored runs may still have.
struct RemovedParam {
  std::string_view name;
  std::string_view instead;
};
inline constexpr std::array kRemovedParams{
    RemovedParam{"direct", "use the probe http.direct, with the node as its \"on\""},
    RemovedParam{"pause_max", "it had no effect, so delete it"}};

// For editors: the entry's name (the value of `key`) determines its parameters, and whether it has
// an `on` unless that is always required.
void entry_schema(yaml::Keys& keys, const std::string& key,
                  const std::vector<CatalogueEntry>& entries, bool always_on);

// Which parameter of which fault a threshold varies: known before the faults are read, because it
// may not be given there, even when it is required.
struct Varied {
  int fault = 0;  // from 1; 0: none
  std::string param;
};
Varied find_varied(yaml::Keys& scenario, const std::optional<Threshold>& threshold);
// After the faults: sets the varied parameter of its fault to the harmless end.
void threshold_keys(yaml::Keys& keys, Threshold& threshold, Scenario& scenario,
                    const Catalogue& catalogue);

void user_load_keys(yaml::Keys& keys, Scenario& scenario);  // after the faults

// series_keys.cpp
void range_key(yaml::Keys& keys, std::string_view key, NanosRange& range, Nanos min,
               const yaml::About& about);
void hold_keys(yaml::Keys& keys, FaultStep& step);
void check_series(yaml::Keys& keys, const Scenario& scenario, const Catalogue& catalogue);

}  // namespace ernstfall

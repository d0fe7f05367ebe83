// scenario_keys: the parts of a scenario file that its other parts need.
#pragma once

#include "harness/config/keys.h"
#include "harness/scenario/scenario.h"

namespace ernstfall {

yaml::Json param_schema(ParamValue::Kind kind);
// Of a list of the catalogue. `kind` is what one entry is: "fault".
yaml::Format entry_format(const std::vector<CatalogueEntry>& entries, const std::string& kind);
const CatalogueEntry* find_entry(const std::vector<CatalogueEntry>& entries,
                                 const std::string& name);  // nullptr: there is none
// `with`. Nothing is known about the parameters when there is no entry; `varied` is the one that a
// threshold gives.
void param_keys(yaml::Keys& keys, const CatalogueEntry* entry, Params& params,
                const std::string& varied = {});
// For editors: which parameters there are follows from the entry's name, the value of `key`; and,
// unless it is always needed, whether there is an `on`.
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

}  // namespace ernstfall

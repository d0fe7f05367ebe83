// past_gate: reads the folders of gates.
#include "harness/analysis/table/past_gate.h"

#include "harness/analysis/compare/comparison.h"
#include "harness/analysis/table/folders.h"
#include "harness/foundation/core/json.h"
#include "harness/foundation/core/lists.h"

namespace ernstfall {
namespace {

Verdict verdict_named(const std::array<Named<Verdict>, 3>& names, const Json& judged) {
  const auto* const found = find_by(names, &Named<Verdict>::name, text_of(judged, "outcome"));
  return found == nullptr ? Verdict::unknown : found->value;
}

Verdict comparison_in(const Json& gate, const std::string& scenario) {
  for (const Json& one : objects_of(json_at(gate, {"comparison"}), "scenarios"))
    if (text_of(one, "scenario") == scenario) return verdict_named(kComparisonVerdicts, one);
  return Verdict::unknown;
}

// A gate has recorded its time only in the name of its folder: "20270109T233000Z-gate".
std::string utc_of_folder(const std::string& name) {
  if (name.find('Z') != std::string_view("20270109T233000").size()) return {};
  return fmt::format("{}-{}-{}:{}:{}", name.substr(0, 4), name.substr(4, 2), name.substr(6, 5),
                     name.substr(11, 2), name.substr(13, 3));
}

PastGate past_gate_of(const Json& json, const std::filesystem::path& folder) {
  PastGate gate{folder.string(), utc_of_folder(folder.filename().string()),
                verdict_named(kGateVerdicts, json)};
  for (const Json& scenario : objects_of(json, "scenarios")) {
    const Verdict compared = comparison_in(json, text_of(scenario, "scenario"));
    const bool has_new_failure =
        !texts_of(scenario, "newly_failed").empty() && !texts_of(scenario, "before").empty();
    const bool is_worse = compared == Verdict::fail || has_new_failure;
    if (!is_worse && compared != Verdict::pass && gate.outcome != Verdict::pass) continue;
    for (const std::filesystem::path run : texts_of(scenario, "now"))
      (is_worse ? gate.worse_runs : gate.passed_runs).push_back(run.filename().string());
  }
  return gate;
}

}  // namespace

std::vector<PastGate> read_past_gates(const std::filesystem::path& runs,
                                      const std::string& cluster) {
  std::vector<PastGate> gates;
  for (const std::filesystem::path& folder : folders_in(runs)) {
    if (folder.filename().string().find(kGateFolderEnding) == std::string::npos) continue;
    const Result<Json> json = read_json(folder / "gate.json");
    if (json && text_of(*json, "cluster") == cluster) gates.push_back(past_gate_of(*json, folder));
  }
  return gates;
}

}  // namespace ernstfall

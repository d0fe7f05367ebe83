// environment: a run folder's settings as one flat list, and the differences of two sets of them.
#include "harness/analysis/run/environment.h"

#include <fmt/core.h>
#include <yaml-cpp/yaml.h>

#include <algorithm>
#include <array>
#include <set>

#include "harness/execution/facts/inventory.h"
#include "harness/execution/inject/journal.h"
#include "harness/foundation/core/files.h"
#include "harness/foundation/core/json.h"
#include "harness/foundation/core/lists.h"
#include "harness/foundation/core/text.h"
#include "harness/foundation/drbd/options.h"
#include "harness/foundation/lang/messages.h"
#include "harness/input/cluster/step_secrets.h"
#include "harness/input/cluster/stored_cluster.h"

namespace ernstfall {
namespace {

namespace fs = std::filesystem;

constexpr std::size_t kMaxValueShown = 200;
constexpr int kMaxYamlDepth = 32;
constexpr const char* kNoValue = "not recorded";
constexpr const char* kScenarioPrefix = "scenario: ";

void flatten(const std::string& key, const YAML::Node& node, int depth, Environment& out) {
  if (depth > kMaxYamlDepth) return;
  if (node.IsMap()) {
    for (const auto& entry : node)
      flatten(key + "." + entry.first.Scalar(), entry.second, depth + 1, out);
  } else if (node.IsSequence() && key.ends_with(".run")) {
    // Today's files and old runs have their steps whole, and must equal a run that has them masked.
    Argv words;
    for (const auto& word : node) words.push_back(word.Scalar());
    words = mask_command(words, {}, kStoredMask).words;
    for (std::size_t i = 0; i < words.size(); ++i) out[fmt::format("{}.{}", key, i)] = words[i];
  } else if (node.IsSequence()) {
    for (std::size_t i = 0; i < node.size(); ++i)
      flatten(fmt::format("{}.{}", key, i), node[i], depth + 1, out);
  } else {
    out[key] = node.IsScalar() ? node.Scalar() : "";
  }
}

Status add_yaml(const std::string& text, const fs::path& path, const std::string& prefix,
                Environment& out) {
  try {
    const YAML::Node document = YAML::Load(text);
    if (!document.IsMap()) return fail_at(Errc::corrupt, path.string(), "not a mapping");
    for (const auto& entry : document) flatten(prefix + entry.first.Scalar(), entry.second, 0, out);
  } catch (const YAML::Exception& error) {
    return fail_at(Errc::corrupt, path.string(), "{}", error.what());
  }
  return {};
}

Status add_yaml_file(const fs::path& path, const std::string& prefix, Environment& out) {
  ERNSTFALL_TRY(const std::string text, read_file(path));
  return add_yaml(text, path, prefix, out);
}

// "KEY VALUE" lines, the key being the first `words` words.
void add_lines(const std::string& prefix, const std::string& text, std::size_t words,
               char separator, Environment& out) {
  for (const std::string& line : split(text, '\n')) {
    std::size_t at = 0;
    for (std::size_t i = 0; i < words && at != std::string::npos; ++i)
      at = line.find(separator, i == 0 ? 0 : at + 1);
    if (trim(line).empty()) continue;
    const std::string key = line.substr(0, at);
    out[prefix + key] =
        at == std::string::npos ? "present" : std::string(trim(line.substr(at + 1)));
  }
}

// The output of `drbdsetup show`, which may begin with warnings.
void add_drbd_options(const std::string& prefix, const std::string& text, Environment& out) {
  const auto options = parse_drbd_options(
      std::string_view(text).substr(std::min(text.find("resource "), text.size())));
  if (!options) return;
  for (const DrbdOption& option : options->all) {
    const std::string value = option.printed.empty() ? "yes" : option.printed;
    // Each connection may have its own value.
    std::string& all = out[prefix + join(option.blocks, " ") + " " + option.key];
    if (all.empty())
      all = value;
    else if (all != value)
      all += ", " + value;
  }
}

void add_node_settings(const std::string& node, const nlohmann::json& sections, Environment& out) {
  const std::string prefix = "node: " + node + " ";
  add_drbd_options(prefix + "drbd-options ", text_of(sections, "drbd-options"), out);
  add_lines(prefix + "sysctl ", text_of(sections, "sysctls"), 1, ':', out);
  add_lines(prefix + "unit ", text_of(sections, "units"), 1, ' ', out);
  // The mounts of a pod are named after its id, which is new at each start.
  const auto outlives_pods = [](const std::string& line) {
    return !matches_glob("* */pods/*/volume*", line);
  };
  add_lines(prefix + "mount ",
            join(where(split(text_of(sections, "mounts"), '\n'), outlives_pods), "\n"), 2, ' ',
            out);
}

// The journal's record of every node before anything was touched.
Status add_initial_state(const fs::path& run_folder, Environment& out) {
  ERNSTFALL_TRY(const JournalState journal, read_journal(run_folder));
  const nlohmann::json state = journal.before();
  if (state.empty() && !journal.initial_state.empty() && journal.initial_state != "{}")
    return fail_at(Errc::corrupt, run_folder.string(), "damaged initial state in its journal");
  // Runs of 1.4.0 and before have no inventory.
  out.merge(cluster_environment(state, read_file(run_folder / kInventoryFile).value_or("")));
  return {};
}

// Titles, limits and deadlines of a scenario change the verdict of a run, and nothing that happens
// in it.
bool is_other_test(const std::string& key) {
  constexpr std::string_view kPrefix = "scenario: ";
  if (!key.starts_with(kPrefix)) return false;
  constexpr std::array<std::string_view, 12> kHarmless{
      "title",  "cause",     "effect",     "compare_with", "tags",          "scenario",
      "expect", "stop_when", "settle_max", "resync_max",   "node_back_max", "checks"};
  const std::string rest = key.substr(kPrefix.size());
  const std::string top = rest.substr(0, rest.find('.'));
  return !contains(kHarmless, top);
}

int rank_of(const std::string& key) {
  constexpr std::array<std::string_view, 4> kOrder{kVersionKey, kInventoryKey,
                                                   "scenario: ", "cluster: "};
  for (std::size_t i = 0; i < kOrder.size(); ++i)
    if (key.starts_with(kOrder[i])) return static_cast<int>(i);
  return static_cast<int>(kOrder.size());
}

std::set<std::string> values_of(const std::vector<const Environment*>& side,
                                const std::string& key) {
  std::set<std::string> values;
  for (const Environment* environment : side) {
    const auto it = environment->find(key);
    values.insert(it == environment->end() ? kNoValue : it->second);
  }
  return values;
}

Text shown_values(const std::set<std::string>& values) {
  if (values.size() == 1 && values.contains(kNoValue)) return Msg::pred_not_recorded;
  const std::vector<std::string> list(values.begin(), values.end());
  return elide(join(list, " | "), kMaxValueShown);
}

// "node: prod sysctl " of "node: prod sysctl vm.swappiness"; empty of anything else.
std::string section_of(const std::string& key) {
  if (!key.starts_with(kNodeKey)) return {};
  const std::size_t name = key.find(' ', kNodeKey.size());
  const std::size_t section = name == std::string::npos ? name : key.find(' ', name + 1);
  return section == std::string::npos ? std::string() : key.substr(0, section + 1);
}

bool changes_by_itself(const std::string& key) {
  const std::string section = section_of(key);
  return section.ends_with(" unit ") || section.ends_with(" mount ");
}

std::set<std::string> sections_of(const Environment& values) {
  std::set<std::string> sections;
  for (const auto& [key, value] : values) sections.insert(section_of(key));
  sections.erase("");
  return sections;
}

std::string value_in(const Environment& values, const std::string& key) {
  const auto found = values.find(key);
  return found == values.end() ? std::string() : found->second;
}

}  // namespace

Result<Environment> read_environment(const fs::path& run_folder) {
  Environment environment;
  ERNSTFALL_CHECK(add_yaml_file(run_folder / "cluster.yaml", "cluster: ", environment));
  ERNSTFALL_CHECK(add_yaml_file(run_folder / "scenario.yaml", kScenarioPrefix, environment));
  ERNSTFALL_CHECK(add_initial_state(run_folder, environment));
  return environment;
}

void add_versions(Environment& environment, const std::map<std::string, std::string>& versions) {
  for (const auto& [name, version] : versions) environment["version: " + name] = version;
}

Environment cluster_environment(const Json& state, const std::string& inventory) {
  Environment environment;
  for (const auto& [node, sections] : state.items()) add_node_settings(node, sections, environment);
  for (const auto& [group, digest] : inventory_digests(inventory))
    environment[std::string(kInventoryKey) + group] = digest;
  return environment;
}

Environment installed_part(const Environment& environment) {
  Environment part;
  for (const auto& [key, value] : environment)
    if (key.starts_with(kVersionKey) || key.starts_with(kInventoryKey) ||
        section_of(key).ends_with(" drbd-options "))
      part.emplace_hint(part.end(), key, value);
  part.erase("version: ernstfall");
  return part;
}

Environment scenario_environment(const Scenario& scenario) {
  Environment environment;
  // Cannot fail: dump_scenario() writes valid YAML.
  static_cast<void>(
      add_yaml(dump_scenario(scenario), scenario.source, kScenarioPrefix, environment));
  return environment;
}

bool has_same_runbook(const Environment& environment, const Cluster& cluster) {
  Environment today;
  if (!add_yaml(dump_cluster(cluster), cluster.source, "cluster: ", today)) return false;
  Environment masked;
  if (!add_yaml(dump_cluster(with_masked_steps(cluster)), cluster.source, "cluster: ", masked))
    return false;
  const auto commands_in = [](Environment values) {
    std::erase_if(values, [](const auto& entry) {
      return !matches_glob("cluster: runbook.*.run.*", entry.first);
    });
    return values;
  };
  // Runs of 1.4.0 and before have stored the commands whole.
  const Environment then = commands_in(environment);
  return then == commands_in(masked) || then == commands_in(today);
}

Environment scenario_part(const Environment& environment) {
  // ';' is the character after ':'.
  return {environment.lower_bound("scenario:"), environment.lower_bound("scenario;")};
}

std::string test_identity(const Environment& environment) {
  std::string identity;
  for (const auto& [key, value] : environment)
    if (is_other_test(key)) identity += dump_json(nlohmann::json{key, value});
  return identity;
}

std::vector<EnvironmentDifference> environment_differences(
    const std::vector<const Environment*>& base, const std::vector<const Environment*>& candidate) {
  std::vector<EnvironmentDifference> differences;
  if (base.empty() || candidate.empty()) return differences;
  std::set<std::string> keys;
  for (const auto* side : {&base, &candidate})
    for (const Environment* environment : *side)
      for (const auto& [key, value] : *environment) keys.insert(key);
  for (const std::string& key : keys) {
    const std::set<std::string> before = values_of(base, key);
    const std::set<std::string> after = values_of(candidate, key);
    if (before.size() == 1 && before == after) continue;
    differences.push_back({key, shown_values(before), shown_values(after), is_other_test(key)});
  }
  std::ranges::stable_sort(differences,
                           [](const EnvironmentDifference& a, const EnvironmentDifference& b) {
                             return rank_of(a.key) < rank_of(b.key);
                           });
  return differences;
}

SharedSettings make_settings(Environment values) {
  constexpr std::string_view kNodes = "cluster: nodes.";
  std::erase_if(values, [](const auto& entry) { return changes_by_itself(entry.first); });
  RunSettings settings{{}, test_identity(values), {}};
  for (const auto& [key, value] : values)
    if (key.starts_with(kNodes) && value == "drbd-primary" && settings.primary.empty())
      settings.primary = key.substr(kNodes.size(), key.rfind(".roles.") - kNodes.size());
  settings.values = std::move(values);
  return std::make_shared<const RunSettings>(std::move(settings));
}

void json_fields(JsonFields& fields, SettingChange& change) {
  fields("what", change.what);
  fields("before", change.before);
  fields("now", change.now);
}

std::vector<SettingChange> setting_changes(const RunSettings& before, const RunSettings& now) {
  const std::set<std::string> known_before = sections_of(before.values);
  const std::set<std::string> known_now = sections_of(now.values);
  // DRBD prints no option that has its default: it may be on one side only.
  const auto both_know = [&](const std::string& key) {
    if (key.starts_with(kVersionKey))
      return before.values.contains(key) && now.values.contains(key);
    const std::string section = section_of(key);
    return known_before.contains(section) && known_now.contains(section);
  };
  std::set<std::string> keys;
  for (const Environment* side : {&before.values, &now.values})
    for (const auto& [key, value] : *side)
      if (both_know(key)) keys.insert(key);
  std::vector<SettingChange> versions;
  std::vector<SettingChange> options;
  for (const std::string& key : keys) {
    const std::string old = value_in(before.values, key);
    const std::string value = value_in(now.values, key);
    if (old == value) continue;
    const bool is_version = key.starts_with(kVersionKey);
    (is_version ? versions : options)
        .push_back({key.substr(is_version ? kVersionKey.size() : kNodeKey.size()), old, value});
  }
  versions.insert(versions.end(), options.begin(), options.end());
  return versions;
}

}  // namespace ernstfall

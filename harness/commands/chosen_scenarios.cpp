// chosen_scenarios: refuses where the owner's wish is in doubt, and says what to write.
#include "harness/commands/chosen_scenarios.h"

#include <fmt/core.h>

#include <algorithm>

#include "harness/analysis/night/plan.h"
#include "harness/foundation/core/installed.h"
#include "harness/foundation/core/lists.h"
#include "harness/input/cluster/runbook.h"
#include "harness/input/config/yaml_decoder.h"

namespace ernstfall {
namespace {

namespace fs = std::filesystem;

// Those of scenarios that do not fit count too, so that an exclusion holds whatever fits today.
Argv names_and_tags(const Cluster& cluster, const fs::path& given) {
  std::vector<fs::path> files = scenario_files(cluster.source);
  std::ranges::copy(yaml_files(given), std::back_inserter(files));
  Argv words;
  for (const fs::path& file : files) {
    add_once(words, file.stem().string());
    if (const auto scenario = read_scenario(file.string()))
      for (const std::string& tag : scenario->tags) add_once(words, tag);
  }
  return words;
}

Argv names_of_faults(const std::vector<Scenario>& scenarios, bool in_turn) {
  Argv names;
  for (const Scenario& scenario : scenarios)
    if (!is_rehearsal(scenario) && NightChoice().takes(scenario, in_turn))
      names.push_back(scenario.name);
  return names;
}

bool is_shipped(const fs::path& file) {
  std::error_code ec;
  return fs::equivalent(file, data_folder() / "scenarios" / file.filename(), ec);
}

Argv targets_of(const Scenario& scenario) {
  std::vector<FaultStep> faults = scenario.faults;
  if (scenario.soak)
    for (const SoakPick& pick : scenario.soak->picks) faults.push_back(pick.as_step());
  Argv targets = with_more(pluck(faults, &FaultStep::on), pluck(scenario.probes, &ProbeSpec::on));
  for (const FaultStep& step : faults)
    if (step.params.contains("from")) targets.push_back(step.params.at("from").text);
  if (const auto& attended = scenario.attended)
    for (const auto* steps : {&attended->steps, &attended->then, &attended->restore})
      for (const OperatorStep& step : *steps) targets.push_back(step.on);
  return targets;
}

bool names_unknown_node(const Scenario& scenario, const Cluster& cluster) {
  return std::ranges::any_of(targets_of(scenario), [&cluster](const std::string& target) {
    const bool is_for_any_cluster = target.empty() || contains(target, '{') ||
                                    target == kServiceNode || target == "drbd-primary";
    return !is_for_any_cluster && !resolve_targets(target, cluster);
  });
}

}  // namespace

bool take_basics_tag(Argv& words, const std::filesystem::path& cluster_file) {
  return contains(words, kBasicsTag) && !find_scenario(kBasicsTag, cluster_file) &&
         std::erase(words, kBasicsTag) > 0;
}

Result<Argv> basics_for(const Cluster& cluster) {
  Argv tagged;
  for (const std::filesystem::path& file : scenario_files(cluster.source))
    if (const auto one = read_scenario(file.string()); one && contains(one->tags, kBasicsTag))
      add_once(tagged, file.stem().string());
  Argv names;
  for (const std::string& name : tagged) {
    ERNSTFALL_TRY(const Scenario written, read_scenario(name, cluster.source));
    if (const auto fitted = scenario_for(written, cluster); !fitted && is_shipped(written.source))
      fmt::print(stderr, "!  without {}: {}\n", name, reasons_of({written, fitted.error()}));
    else
      names.push_back(name);
  }
  if (names.empty())
    return fail(Errc::usage, "no scenario with the tag {} fits {}", kBasicsTag, cluster.name);
  return names;
}

Status check_chosen_words(const Cluster& cluster, const fs::path& given) {
  if (!cluster.nights || cluster.nights->scenarios.empty()) return {};
  const std::string& place = cluster.nights->scenarios_place;
  const NightChoice choice = night_choice(cluster);
  if (contains(choice.excluded, kNightRehearsal))
    return fail_at(Errc::usage, place,
                   "nights.scenarios chooses only faults; for no rehearsal, say `rehearse: false`");
  const Argv known = names_and_tags(cluster, given);
  for (const Argv& words : {choice.included, choice.excluded})
    for (const std::string& word : words)
      if (!contains(known, word))
        return fail_at(Errc::usage, place,
                       "nights.scenarios: no scenario has the name or tag \"{}\"{}", word,
                       yaml::suggestion(word, known));
  return {};
}

void note_hidden_scenarios(const ScenarioFiles& found) {
  if (found.hidden.empty()) return;
  fmt::print(
      stderr,
      "!  only the scenarios in {} count; if `nights.scenarios` in the cluster file includes "
      "any, the shipped ones do too\n",
      found.folder.string());
}

Status check_own_scenarios(const Cluster& cluster, const std::vector<fs::path>& files,
                           const std::function<bool(const Scenario&)>& is_used) {
  std::vector<Misfit> misfits;
  ERNSTFALL_CHECK(load_scenarios(cluster, where(files, std::not_fn(is_shipped)), &misfits));
  for (const Misfit& misfit : misfits) {
    if (!is_used(misfit.scenario)) continue;
    if (names_unknown_node(misfit.scenario, cluster))
      return fail(Errc::usage, "{}", to_string(misfit.why));
    fmt::print(stderr, "!  without {}: {}\n", misfit.scenario.source.string(), reasons_of(misfit));
  }
  return {};
}

Cluster equipped_like_twin(Cluster cluster) {
  cluster.runbook = usual_runbook();
  for (Node& node : cluster.nodes) node.power.kind = PowerConfig::Kind::lab;
  return cluster;
}

Status check_only_rehearses(const Scenario& written) {
  if (is_rehearsal(written)) return {};
  const auto other = std::ranges::find_if_not(written.faults, rehearses);
  return fail_at(Errc::usage,
                 other == written.faults.end() ? written.source.string() : other->place,
                 "a rehearsal cuts nobody off: expected only the fault drbd.rehearse");
}

Result<std::optional<Scenario>> fitted_rehearsal(const Scenario& written, const Cluster& cluster) {
  ERNSTFALL_CHECK(check_only_rehearses(written));
  Result<Scenario> fitted = scenario_for(written, cluster);
  if (fitted) return std::move(*fitted);
  if (is_shipped(written.source)) return std::nullopt;
  return fail(Errc::usage, "{}", to_string(fitted.error()));
}

Result<std::vector<Scenario>> load_nightly_scenarios(const Cluster& cluster,
                                                     const ScenarioFiles& found, bool in_turn) {
  ERNSTFALL_TRY(std::vector<Scenario> scenarios, load_scenarios(cluster, found.files));
  ERNSTFALL_TRY(const std::vector<Scenario> hidden, load_scenarios(cluster, found.hidden));
  const Argv own = names_of_faults(scenarios, in_turn);
  const Argv ended = names_of_faults(hidden, in_turn);
  if (ended.empty()) return scenarios;
  if (found.copied.empty() && !own.empty()) {
    note_hidden_scenarios(found);
    return scenarios;
  }
  return fail_at(
      Errc::usage, found.folder.string(),
      "this folder {}, and would keep out the shipped {}. Say in the cluster file's `nights` which "
      "faults are to run: `scenarios: [{}]` includes the shipped ones with that tag{}",
      found.copied.empty() ? "has no nightly fault" : "has a copy of " + found.copied,
      join(ended, ", "), kNightlyTag,
      own.empty() ? "" : fmt::format(", `scenarios: [{}]` only yours", join(own, ", ")));
}

}  // namespace ernstfall

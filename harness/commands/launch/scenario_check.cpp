// scenario_check: names, files, targets, faults, probes.
#include "harness/commands/launch/scenario_check.h"

#include <algorithm>
#include <set>
#include <utility>

#include "harness/analysis/verdict/check.h"
#include "harness/commands/launch/catalogue.h"
#include "harness/execution/faults/fault.h"
#include "harness/execution/load/canary.h"
#include "harness/foundation/core/lists.h"
#include "lab/store.h"
#include "probes/probe.h"

namespace ernstfall {
namespace {

namespace fs = std::filesystem;

bool is_yaml(const fs::path& path) {
  return path.extension() == ".yaml" || path.extension() == ".yml";
}

bool has_stem(const std::vector<fs::path>& files, const fs::path& like) {
  return std::ranges::any_of(files,
                             [&like](const fs::path& file) { return file.stem() == like.stem(); });
}

}  // namespace

std::vector<fs::path> yaml_files(const fs::path& folder) {
  std::vector<fs::path> files;
  std::error_code ec;
  for (const fs::directory_entry& entry : fs::directory_iterator(folder, ec))
    if (is_yaml(entry.path())) files.push_back(entry.path());
  std::sort(files.begin(), files.end());
  return files;
}

std::vector<fs::path> scenario_files(const fs::path& cluster_file) {
  std::vector<fs::path> files;
  std::set<fs::path> seen;
  std::error_code ec;
  for (const fs::path& folder :
       {scenarios_beside(cluster_file), fs::path("scenarios"), data_folder() / "scenarios"})
    for (const fs::path& file : yaml_files(folder))
      if (seen.insert(fs::weakly_canonical(file, ec)).second) files.push_back(file);
  return files;
}

Result<fs::path> find_scenario(const std::string& text, const fs::path& cluster_file) {
  std::error_code ec;
  if (fs::is_regular_file(text, ec)) return fs::path(text);
  if (fs::is_directory(text, ec))
    return fail_at(Errc::usage, text, "is a folder; expected a scenario: one of its files");
  const std::vector<fs::path> files = scenario_files(cluster_file);
  const std::string name = is_yaml(text) ? fs::path(text).stem().string() : text;
  // A path is never looked up by name: a file of the same name elsewhere may be a different
  // scenario.
  const bool is_path = is_yaml(text) || text.find('/') != std::string::npos;
  std::vector<std::string> names;
  for (const fs::path& file : files) {
    if (!is_path && file.stem() == name) return file;
    names.push_back(file.stem().string());
  }
  const auto nearest = nearest_name(fs::path(name).filename().string(), names);
  return fail_at(
      Errc::usage, text, "there is no such scenario; {}",
      nearest ? "did you mean " + *nearest + "?" : "these are there: ernstfall list scenarios");
}

Result<Scenario> read_scenario(const std::string& path_or_name, const fs::path& cluster_file) {
  ERNSTFALL_TRY(const fs::path file, find_scenario(path_or_name, cluster_file));
  ERNSTFALL_TRY(Scenario scenario, load_scenario(file, catalogue()));
  ERNSTFALL_CHECK(check_scenario(scenario, nullptr));
  return scenario;
}

Status check_scenario(const Scenario& scenario, const Cluster* cluster) {
  ERNSTFALL_CHECK(check_service_is_watched(scenario));
  if (cluster == nullptr) {
    ERNSTFALL_TRY(const Scenario anywhere, fit_scenario(scenario, usual_cluster()));
    return check_load_plans(anywhere);
  }
  ERNSTFALL_CHECK(check_load_plans(scenario));
  ERNSTFALL_CHECK(check_scenario_against_cluster(scenario, *cluster));
  ERNSTFALL_CHECK(check_fault_plans(scenario, *cluster));
  return check_probe_targets(scenario, *cluster);
}

Result<Scenario> scenario_for(const Scenario& scenario, const Cluster& cluster) {
  ERNSTFALL_TRY(Scenario fitted, fit_scenario(scenario, cluster));
  ERNSTFALL_CHECK(check_scenario(fitted, &cluster));
  return fitted;
}

// File positions do not help a reader who only wants to know what is missing.
std::string reasons_of(const Misfit& misfit) {
  std::vector<std::string> reasons;
  for (std::string line : split(to_string(misfit.why), '\n')) {
    const std::string file = misfit.scenario.source.string();
    if (line.starts_with(file))
      if (const std::size_t at = line.find(": ", file.size()); at != std::string::npos)
        line.erase(0, at + 2);
    add_once(reasons, line);
  }
  return join(reasons, "; ");
}

fs::path scenarios_beside(const fs::path& cluster_file) {
  if (cluster_file.empty()) return {};
  const auto folder = fs::path(cluster_file).replace_extension() / "scenarios";
  std::error_code ec;
  return fs::is_directory(folder, ec) ? folder : fs::path();
}

fs::path scenario_folder(const Cluster& cluster, const fs::path& given) {
  if (!given.empty()) return given;
  if (fs::path beside = scenarios_beside(cluster.source); !beside.empty()) return beside;
  std::error_code ec;
  return fs::is_directory("scenarios", ec) ? fs::path("scenarios") : data_folder() / "scenarios";
}

Result<ScenarioFiles> scenario_files_of(const Cluster& owner, const fs::path& given) {
  ScenarioFiles found;
  found.folder = scenario_folder(owner, given);
  found.files = yaml_files(found.folder);
  if (found.files.empty()) return fail_at(Errc::usage, found.folder.string(), "no scenarios there");
  if (!given.empty()) return found;
  const std::vector<fs::path> shipped = yaml_files(data_folder() / "scenarios");
  for (const fs::path& file : shipped)
    if (!has_stem(found.files, file)) found.hidden.push_back(file);
  if (found.hidden.empty()) return found;
  bool has_fault = false;
  for (const fs::path& file : found.files) {
    ERNSTFALL_TRY(const Scenario own, read_scenario(file.string()));
    if (!own.may_disturb() || is_rehearsal(own)) continue;
    has_fault = true;
    if (found.copied.empty() && has_stem(shipped, file)) found.copied = own.name;
  }
  // An exclusion alone is no consent to the shipped faults.
  const auto excludes = [](const std::string& word) { return word.starts_with('-'); };
  if (has_fault && std::ranges::all_of(owner.nights.value_or(NightsConfig()).scenarios, excludes))
    return found;
  std::ranges::copy(std::exchange(found.hidden, {}), std::back_inserter(found.files));
  std::ranges::sort(found.files, {}, [](const fs::path& file) { return file.filename(); });
  return found;
}

Result<std::vector<Scenario>> load_scenarios_for(const Cluster& cluster, const fs::path& given,
                                                 std::vector<Misfit>* misfits) {
  ERNSTFALL_TRY(const ScenarioFiles found, scenario_files_of(cluster, given));
  return load_scenarios(cluster, found.files, misfits);
}

Result<std::vector<Scenario>> load_scenarios(const Cluster& cluster,
                                             const std::vector<fs::path>& files,
                                             std::vector<Misfit>* misfits) {
  std::vector<Scenario> scenarios;
  for (const fs::path& file : files) {
    ERNSTFALL_TRY(Scenario scenario, read_scenario(file.string()));
    Result<Scenario> fitted = scenario_for(scenario, cluster);
    if (fitted)
      scenarios.push_back(std::move(*fitted));
    else if (misfits != nullptr)
      misfits->push_back({std::move(scenario), std::move(fitted.error())});
  }
  return scenarios;
}

void set_aside_without_login(const Cluster& cluster, std::vector<Scenario>& scenarios,
                             std::vector<Misfit>& misfits) {
  if (!cluster.service || cluster.service->can_store()) return;
  std::erase_if(scenarios, [&](const Scenario& scenario) {
    const auto logs_in = [](const ProbeSpec& spec) { return find_probe(spec.probe)->needs_login; };
    if (!scenario.writes_to_service() && std::ranges::none_of(scenario.probes, logs_in))
      return false;
    misfits.push_back(
        {scenario,
         fail(Errc::usage,
              "uploads need a login, and cluster {} has no `service.user` and `service.password`",
              cluster.name)
             .value()});
    return true;
  });
}

}  // namespace ernstfall

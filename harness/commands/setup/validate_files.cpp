// validate_files: finds each file's kind, and holds scenarios against their cluster.
#include "harness/commands/setup/validate_files.h"

#include <memory>

#include "harness/analysis/check/lint.h"
#include "harness/analysis/remedy/remedy.h"
#include "harness/commands/chosen_scenarios.h"
#include "harness/commands/none_fits.h"
#include "harness/commands/output.h"
#include "harness/execution/inject/power.h"
#include "harness/execution/run/guards/guards.h"
#include "harness/execution/run/recovery/runbook_steps.h"
#include "harness/foundation/core/json.h"
#include "harness/input/config/keys.h"
#include "lab/lab.h"
#include "lab/topology.h"

namespace ernstfall {
namespace {

struct FileFinding {
  std::string file;
  std::string kind;
  Status status;
  std::optional<Cluster> cluster = std::nullopt;
};

Result<std::string> kind_of(const std::string& file) {
  ERNSTFALL_TRY(const std::string text, yaml::read_config(file));
  ERNSTFALL_TRY(const YAML::Node document, yaml::parse_document(text, file));
  if (std::string kind = yaml::kind_of(document); !kind.empty()) return kind;
  return fail_at(Errc::usage, file + ":1:1",
                 "neither a cluster file (key \"cluster\"), a scenario (\"title\"), a topology "
                 "(\"lab\") nor a remedy (\"what\"); --as says which one it should be");
}

Status examine_scenario(const std::string& file, const Cluster* cluster) {
  ERNSTFALL_TRY(const Scenario scenario, read_scenario(file));
  if (cluster == nullptr) return {};
  ERNSTFALL_TRY(const Scenario fitted, scenario_for(scenario, *cluster));
  return check_guards_on_paper(fitted, *cluster);
}

Status examine_cluster(FileFinding& finding) {
  ERNSTFALL_TRY(finding.cluster, load_cluster(finding.file));
  ERNSTFALL_CHECK(check_ignored_rules(*finding.cluster));
  ERNSTFALL_TRY(const auto repair, fit_repair(*finding.cluster, {}));
  ERNSTFALL_CHECK(runbook_actions(repair, *finding.cluster));
  // The owner's own scenarios may lie anywhere.
  warn_on(check_accepted_scenarios(*finding.cluster, {}));
  warn_on(check_chosen_words(*finding.cluster, {}));
  return check_cluster(*finding.cluster);
}

// The cluster that scenarios must fit: the one that was named, else the only one among the files.
Result<std::optional<Cluster>> cluster_to_fit(const ValidateRequest& options,
                                              const std::vector<FileFinding>& findings) {
  std::string file = options.cluster.file;
  if (!options.cluster.lab.empty()) {
    ERNSTFALL_TRY(const std::filesystem::path path, lab_cluster_file(options.cluster.lab));
    file = path.string();
  }
  if (!file.empty()) {
    ERNSTFALL_TRY(Cluster cluster, load_cluster(file));
    return std::optional(std::move(cluster));
  }
  std::optional<Cluster> only;
  for (const FileFinding& finding : findings) {
    if (!finding.cluster) continue;
    if (only) return std::optional<Cluster>();
    only = finding.cluster;
  }
  return only;
}

FileFinding examine(const std::string& file, const std::string& as) {
  FileFinding finding{file, as, {}};
  if (finding.kind.empty()) {
    auto kind = kind_of(file);
    if (kind)
      finding.kind = *kind;
    else
      finding.status = tl::unexpected(kind.error());
  }
  if (finding.kind == "cluster") finding.status = examine_cluster(finding);
  if (finding.kind == "remedy") finding.status = validate_remedy(file);
  if (finding.kind == "topology")
    if (const auto topology = load_topology(file); !topology)
      finding.status = tl::unexpected(topology.error());
  return finding;
}

// node -> kind of its power control
nlohmann::ordered_json power_kinds(const Cluster& cluster) {
  nlohmann::ordered_json kinds = nlohmann::ordered_json::object();
  for (const Node& node : cluster.nodes) kinds[node.name] = power_kind_name(node.power.kind);
  return kinds;
}

void print_json(const std::vector<FileFinding>& findings) {
  nlohmann::ordered_json files = nlohmann::ordered_json::array();
  for (const FileFinding& finding : findings) {
    files.push_back(
        {{"file", finding.file},
         {"kind", finding.kind.empty() ? "unknown" : finding.kind},
         {"valid", finding.status.has_value()},
         {"problems", finding.status ? std::vector<std::string>{}
                                     : split(to_string(finding.status.error()), '\n')}});
    if (finding.cluster) files.back()["power"] = power_kinds(*finding.cluster);
  }
  const nlohmann::ordered_json document{{"schema_version", 1}, {"files", files}};
  fmt::print("{}\n", dump_json(document, 2));
}

// One line per node: an owner wants to see before a run how its power would be cut.
void print_power(const Cluster& cluster) {
  fmt::print("  Nothing was switched. A run would cut power like this:\n");
  for (const Node& node : cluster.nodes) {
    const auto power = make_power(node);
    fmt::print("  {}: power control: {}\n", node.name, power ? (*power)->describe() : "none");
  }
}

}  // namespace

Result<ExitCode> validate_files(const ValidateRequest& options) {
  ExitCode code = ExitCode::pass;
  std::vector<FileFinding> findings;
  for (const std::string& file : options.files) {
    std::error_code ec;
    if (const auto inside = std::filesystem::path(file) / "remedy.yaml";
        std::filesystem::exists(inside, ec)) {
      findings.push_back(examine(inside.string(), "remedy"));
      continue;
    }
    // The name of a scenario will do.
    const auto named =
        std::filesystem::exists(file, ec) ? file : find_scenario(file, options.cluster.file);
    findings.push_back(examine(named ? named->string() : file, options.as));
  }
  ERNSTFALL_TRY(const auto fit, cluster_to_fit(options, findings));
  const Cluster* cluster = fit ? &*fit : nullptr;
  for (FileFinding& finding : findings)
    if (finding.kind == "scenario") finding.status = examine_scenario(finding.file, cluster);
  for (const FileFinding& finding : findings) {
    if (!finding.status) {
      // Problems are the result here: on stdout, as compilers' messages that editors understand.
      if (!options.json) fmt::print("{}\n", as_usable_here(to_string(finding.status.error())));
      code = exit_code_for(finding.status.error());
    } else if (!options.json) {
      fmt::print("{}: a valid {}\n", finding.file,
                 finding.kind == "topology" ? finding.kind : finding.kind + " file");
      if (finding.cluster) print_power(*finding.cluster);
    }
  }
  if (options.json) print_json(findings);
  return code;
}

}  // namespace ernstfall

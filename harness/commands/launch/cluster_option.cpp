// cluster_option: loads the cluster that a subcommand works on.
#include "harness/commands/launch/cluster_option.h"

#include "harness/commands/launch/signals.h"
#include "harness/foundation/core/environment.h"
#include "harness/foundation/core/files.h"
#include "harness/foundation/core/units.h"
#include "lab/lab.h"

namespace ernstfall {

Status enter_namespace_of(const Cluster& cluster) {
  for (const Node& node : cluster.nodes)
    if (node.power.kind == PowerConfig::Kind::lab) return enter_lab_namespace(node.power.lab);
  return {};
}

void default_to_environment(ClusterOption& option) {
  const std::string file = environment_value("ERNSTFALL_CLUSTER");
  if (!option.file.empty() || !option.lab.empty() || file.empty()) return;
  option.file = file;
  option.from_environment = true;
  fmt::print(stderr, "using {} from ERNSTFALL_CLUSTER\n", file);
}

Result<Cluster> read_cluster(const ClusterOption& option) {
  std::filesystem::path path = option.file;
  if (path.empty()) {
    ERNSTFALL_TRY(path, lab_cluster_file(option.lab.empty() ? "homelab" : option.lab));
  }
  ERNSTFALL_TRY(Cluster cluster, load_cluster(path));
  cluster.from_environment = option.from_environment;
  return cluster;
}

Result<Cluster> open_cluster(const ClusterOption& option) {
  ERNSTFALL_TRY(Cluster cluster, read_cluster(option));
  ERNSTFALL_CHECK(enter_namespace_of(cluster));
  return cluster;
}

Language language_of_cluster(const ClusterOption& option) {
  return read_cluster(option).value_or(Cluster()).language;
}

Language language_of_runs(const std::filesystem::path& run_or_folder_of_runs) {
  for (const char* const file : {"cluster.yaml", "latest/cluster.yaml"})
    if (const Result<Cluster> cluster = load_cluster(run_or_folder_of_runs / file))
      return cluster->language;
  return Language::english;
}

Result<Nanos> parse_dead_man(const std::string& text) {
  const auto value = parse_duration(text);
  if (!value) return fail(Errc::usage, "--dead-man {}: {}", text, value.error().what);
  if (*value < kDeadManMin || *value > kDeadManMax)
    return fail(Errc::usage, "--dead-man {}: expected {} to {}", text,
                duration_literal(kDeadManMin), duration_literal(kDeadManMax));
  return *value;
}

RunOptions run_options(const std::filesystem::path& runs_root, Nanos dead_man,
                       std::optional<std::uint64_t> seed) {
  RunOptions options;
  options.seed = seed ? *seed : random_bits();
  options.runs_root = runs_root;
  options.program = own_image();
  options.dead_man = dead_man;
  options.undo_requests = undo_now_requests;
  return options;
}

Status check_consent(const Cluster& cluster, const Consent& consent) {
  if (cluster.from_environment && !consent.yes)
    return fail_at(Errc::refused, cluster.source.string(),
                   "only ERNSTFALL_CLUSTER names this cluster; if you mean it, look at --dry-run "
                   "first, then say --yes");
  if (cluster.disposable || consent.yes) return {};
  return fail_at(Errc::refused, cluster.source.string(),
                 "this cluster is not marked disposable; look at --dry-run first, then say --yes");
}

Status confirm_destruction(Cluster& cluster, const Consent& consent) {
  if (consent.destroy.empty()) return {};
  if (consent.destroy != cluster.name)
    return fail_at(Errc::refused, cluster.source.string(),
                   "--i-know-what-i-do={}, but this is cluster {}", consent.destroy, cluster.name);
  cluster.destruction_confirmed = true;
  return {};
}

}  // namespace ernstfall

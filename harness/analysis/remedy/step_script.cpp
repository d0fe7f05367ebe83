// step_script: what is special about one step, followed by take_step.sh, which all steps share.
#include "embedded/remedy.h"
#include "harness/analysis/remedy/steps.h"
#include "harness/foundation/core/lists.h"
#include "harness/foundation/remote/ssh_settings.h"
#include "harness/foundation/remote/sudo.h"

namespace ernstfall {
namespace {

Argv way_to(const Node& node, const std::string& program) {
  if (node.power.kind == PowerConfig::Kind::lab)
    return {program, "lab", "ssh", node.name, "--lab", node.power.lab, "--"};
  if (node.ssh.transport == Transport::local) return through_sudo({});
  Argv argv = ssh_options(node.ssh);
  // A node that dies during a step would otherwise keep it waiting, perhaps with the service stopped.
  argv.insert(argv.begin(), {"ssh", "-o", "ServerAliveInterval=30"});
  argv.insert(argv.end(), {"--", node.ssh.host});
  // The user may come from ssh_config, so only the node knows whether it is root. Its shell reads this.
  if (node.ssh.user != "root") argv.push_back(shell_quote(through_sudo({})));
  return argv;
}

std::string function_on(const Step& step, const Cluster& cluster, const std::string& program) {
  const std::vector<StepScript> scripts = step.all_scripts();
  std::string text = "on() { # NODE COMMAND...\n  node=$1\n  shift\n  case $node in\n";
  for (const Node& node : cluster.nodes)
    if (contains(scripts, &StepScript::node, node.name))
      text += fmt::format("    {}) {} \"$@\" ;;\n", shell_quote_word(node.name),
                          shell_quote(way_to(node, program)));
  return text + "  esac\n}\n";
}

std::string function_each_part(const Step& step) {
  std::string text = "each_part() { # FUNCTION: gets NODE FILE HAS-PACKAGES [KEY FROM-NODE]...\n";
  for (const StepScript& script : step.scripts) {
    Argv words{script.node, script.file, script.installs ? "yes" : "no"};
    for (const auto& [path, from] : script.keys) words.insert(words.end(), {path, from});
    text += "  \"$1\" " + shell_quote(words) + "\n";
  }
  return text + "}\n";
}

// Nobody knows yet which other steps will have been taken, so every possible entry is named.
Argv entry_options(const Step& step, const Cluster& cluster, const Variables& variables) {
  if (!cluster.service) return {};
  const std::string& usual = cluster.service->resolve_address;
  Argv options{"--entry=" + (usual.empty() ? kEntryByName : usual)};
  if (!cluster.has_web_service()) return options;
  const auto name_entry = [&options](const std::string& address, bool is_new) {
    add_once(options, "--entry=" + address);
    if (is_new) options.push_back("--new-entry=" + address);
  };
  for (const Node& node : cluster.nodes)
    if (node.has_role("ingress")) name_entry(node.address, false);
  const ClusterFileChange& change = step.remedy.cluster_file;
  const std::string& moving = variables.at("service_address");
  if (moving.empty()) return options;
  if (variables.contains("second_ingress"))
    name_entry(variables.at("second_ingress_address"), change.roles.contains("second_ingress"));
  name_entry(moving, change.moves_address);
  return options;
}

std::string function_prove(const Step& step, const Cluster& cluster, const Variables& variables,
                           const std::string& program) {
  Argv options = entry_options(step, cluster, variables);
  options.push_back("--port=" + variables.at("service_port"));
  options.push_back("--within=" + variables.at("served_within_s") + "s");
  for (const StepScript& script : step.scripts)
    for (const std::string& port : script.opens)
      options.push_back(fmt::format("--opens={}:{}", script.node, port));
  return fmt::format(
      "prove() {{ # before|after|back FILE\n"
      "  program={}\n"
      "  [ -x \"$program\" ] || program=ernstfall\n"
      "  \"$program\" prove-step \"$@\" --cluster \"$here/{}\" \\\n    {}\n}}\n",
      shell_quote_word(program), kStepClusterFile, shell_quote(options));
}

}  // namespace

std::string step_script(const Step& step, const Cluster& cluster, const Variables& variables,
                        const std::string& program) {
  const StepScript pause = step.pause_service.value_or(StepScript());
  return fmt::format(
      "{} On a machine that reaches the nodes: sh THIS-FILE apply|undo|check\n"
      "set -u\nhere=$(dirname \"$0\")\nremedy={} restarts_pod={} pause_node={} pause_file={}\n"
      "\n{}\n{}\n{}\n{}",
      kScriptHead, shell_quote_word(step.remedy.name), step.remedy.restarts_pod,
      shell_quote_word(pause.node), shell_quote_word(pause.file),
      function_on(step, cluster, program), function_each_part(step),
      function_prove(step, cluster, variables, program), embedded::take_step_sh);
}

}  // namespace ernstfall

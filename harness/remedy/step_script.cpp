// step_script: one line for each command of the step, so that the owner can read what will happen.
#include "harness/remedy/step_script.h"

#include "harness/core/lists.h"
#include "harness/remote/ssh_settings.h"
#include "harness/remote/sudo.h"

namespace ernstfall {
namespace {

// A key travels through a variable and the shell's own printf, so it is in no file and no process list.
constexpr std::string_view kStepFunctions = R"sh(
failed() { printf '%s\n' "" "FAILED: $1" "$then_do" >&2; exit 1; }
began_s=$(date +%s) number=0 stopped_s=
tell() {
  passed_s=$(($(date +%s) - began_s))
  printf '[%d:%02d] %s\n' $((passed_s / 60)) $((passed_s % 60)) "$1" >&2
}
show_life() { # WHAT: every 15 s, as long as this script runs
  ticks=0
  while sleep 1 >/dev/null 2>&1 && kill -0 $$ 2>/dev/null; do
    ticks=$((ticks + 1))
    [ $((ticks % 15)) != 0 ] || tell "$1 is still running${stopped_s:+; the service has been down for $(($(date +%s) - stopped_s)) s}"
  done
}
run() { # NODE FILE ACTION
  number=$((number + 1))
  tell "$number of $commands: $3 of $2 on $1"
  show_life "$number of $commands" &
  life=$!
  on "$1" sh -s "$3" <"$here/$2"
  ran=$?
  { kill $life && wait $life; } 2>/dev/null
  [ $ran = 0 ] || failed "$3 of $2 on $1"
}
service_stops() { stopped_s=$(date +%s); tell "stopping the service: users are cut off from now on"; }
service_is_back() { tell "the service is back after $(($(date +%s) - stopped_s)) s"; stopped_s=; }
copy_key() { # PATH FROM TO
  key=$(on "$2" cat "$1" </dev/null) && printf '%s\n' "$key" | on "$3" install -D -m 600 /dev/stdin "$1" ||
    failed "copying $1 from $2 to $3"
}
ask() { # NODE FILE
  printf '%s: ' "$2"
  on "$1" sh -s check <"$here/$2" || status=1
}
)sh";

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

std::string lines_of(const Step& step, bool undo) {
  const std::vector<StepCommand> commands = step.commands(undo);
  std::string lines = fmt::format("  commands={}\n", commands.size());
  if (step.remedy.restarts_pod && !step.pause_service)
    lines += "  tell \"a pod will restart, and users are cut off meanwhile\"\n";
  bool only_prepares = !undo;
  for (const auto& [script, action] : commands) {
    const std::string_view what = action;
    const bool is_pause = step.pause_service && script == &*step.pause_service;
    if (what != "prepare" && std::exchange(only_prepares, false))
      lines += fmt::format("  then_do=\"{}Roll back with: sh $0 undo\"\n",
                           step.pause_service ? "The service may be stopped. " : "");
    if (what == "apply" && !undo)
      for (const auto& [path, from] : script->keys)
        lines += "  " + shell_quote({"copy_key", path, from, script->node}) + "\n";
    if (is_pause && what == "apply") lines += "  service_stops\n";
    lines += "  " + shell_quote({"run", script->node, script->file, action}) + "\n";
    if (is_pause && what == "undo") lines += "  service_is_back\n";
  }
  return lines + fmt::format("  tell \"the step is {}\"\n", undo ? "rolled back" : "taken");
}

}  // namespace

std::string step_script(const Step& step, const Cluster& cluster, const std::string& program) {
  std::string text = fmt::format(
      "{} On a machine that reaches the nodes: sh THIS-FILE apply|undo|check\n"
      "set -u\nhere=$(dirname \"$0\")\n\non() {{ # NODE COMMAND...\n  node=$1\n  shift\n  case "
      "$node in\n",
      kScriptHead);
  const std::vector<StepCommand> commands = step.commands(false);
  for (const Node& node : cluster.nodes)
    if (contains(
            commands, [](const StepCommand& one) { return one.script->node; }, node.name))
      text += fmt::format("    {}) {} \"$@\" ;;\n", shell_quote_word(node.name),
                          shell_quote(way_to(node, program)));
  text += fmt::format("  esac\n}}{}\napply() {{\n  then_do=\"Nothing was changed.\"\n{}}}\n",
                      kStepFunctions, lines_of(step, false));
  text +=
      fmt::format("\nundo() {{\n  then_do=\"{}Mend that, then once more: sh $0 undo\"\n{}}}\n",
                  step.pause_service ? "The service may be stopped. " : "", lines_of(step, true));
  text += "\ncheck() {\n  status=0\n";
  for (const StepScript& script : step.scripts)
    text += "  " + shell_quote({"ask", script.node, script.file}) + "\n";
  return text +
         "  return $status\n}\n\ncase ${1:-} in\n  apply | undo | check) \"$1\" ;;\n  *) echo "
         "\"usage: sh $0 apply|undo|check\" >&2; exit 64 ;;\nesac\n";
}

}  // namespace ernstfall

// step_script: one line for each command of the step, so that the owner can read what will happen.
#include "harness/remedy/step_script.h"

#include "harness/core/lists.h"
#include "harness/remote/ssh_settings.h"

namespace ernstfall {
namespace {

// A key travels through a variable and the shell's own printf, so it is in no file and no process list.
constexpr std::string_view kStepFunctions = R"sh(
failed() { printf '%s\n' "" "FAILED: $1" "$then_do" >&2; exit 1; }
run() { # NODE FILE ACTION
  on "$1" sh -s "$3" <"$here/$2" || failed "$3 of $2 on $1"
}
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
  Argv argv = ssh_options(node.ssh);
  argv.insert(argv.begin(), "ssh");
  argv.insert(argv.end(), {"--", node.ssh.host});
  if (!node.ssh.user.empty() && node.ssh.user != "root") argv.insert(argv.end(), {"sudo", "-n"});
  return argv;
}

std::string lines_of(const Step& step, bool undo) {
  std::string lines;
  bool only_prepares = !undo;
  for (const auto& [script, action] : step.commands(undo)) {
    const std::string_view what = action;
    if (what != "prepare" && std::exchange(only_prepares, false))
      lines += fmt::format("  then_do=\"{}Roll back with: sh $0 undo\"\n",
                           step.pause_service ? "The service may be stopped. " : "");
    if (what == "apply" && !undo)
      for (const auto& [path, from] : script->keys)
        lines += "  " + shell_quote({"copy_key", path, from, script->node}) + "\n";
    lines += "  " + shell_quote({"run", script->node, script->file, action}) + "\n";
  }
  return lines;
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

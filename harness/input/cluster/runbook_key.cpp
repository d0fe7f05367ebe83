// runbook_key: the steps of a runbook, in a cluster file and in a scenario.
#include "harness/input/cluster/cluster_keys.h"
#include "harness/input/cluster/command_line.h"
#include "harness/input/cluster/pods_runbook.h"

namespace ernstfall {

using yaml::About;
using yaml::Keys;
using yaml::required;

void target_key(Keys& keys, std::string& on, std::string& place, const char* what, About about) {
  const auto problem = [what](std::string_view, const std::string& text) {
    return text == "*" ? fmt::format("{} is aimed at a node or role:ROLE, never at \"*\"", what)
                       : std::string();
  };
  if (keys.given("on")) about.is_required = true;  // and not empty
  keys.text(
      "on", on,
      {OrderedJson::parse(R"({"type": "string", "minLength": 1, "not": {"const": "*"}})"), problem},
      about);
  keys.place(place, "on");
}

void runbook_step_keys(Keys& keys, OperatorStep& step) {
  keys.text("name", step.name, required("name shown in reports"));
  target_key(keys, step.on, step.place, "an operator step", required("node, or `role:ROLE`"));
  if (!keys.given("run") || !keys.yaml("run").IsScalar())
    keys.words("run", step.run, yaml::free_text(),
               required("a command as you would type it, or a list of its words; no shell runs it. "
                        "`{service}` expands to the cluster file's `service.units`"));
  else if (const auto words = parse_command_line(keys.yaml("run").Scalar()))
    step.run = *words;
  else
    keys.refuse("run", "run: " + words.error().what);
  if (keys.reading()) step.run = with_env_for_assignments(step.run);
  keys.schema("run", {{"type", OrderedJson::array({"string", "array"})}, {"minLength", 1}});
  if (!step.run.empty() && step.run.front().empty())
    keys.refuse("run", "run: the name of the command is empty");
  keys.duration("timeout", step.timeout, std::chrono::milliseconds(1), "per attempt");
  keys.integer("attempts", step.attempts, 1, 1000, "one second apart");
  keys.flag(
      "only_after_move", step.only_after_move,
      "in a cluster file's `steps`: taken only while another node than the file's is Primary");
}

void runbook_keys(Keys& keys, Runbook& runbook, const About& steps) {
  // Steps that were left out stay left out.
  if (keys.writing() && runbook.steps.empty()) return;
  keys.list("steps", runbook.steps, "an operator step", runbook_step_keys, steps);
  keys.refuse_empty("steps", "steps: the list is empty; without steps there is no operator");
  keys.list("restore", runbook.restore, "an operator step", runbook_step_keys,
            "steps that restore the starting state once redundancy is back");
}

void restore_after_takeover_key(Keys& keys, Runbook& runbook) {
  constexpr const char* kKey = "restore_after_takeover";
  if (!keys.writing() || runbook.restore_after_takeover)
    keys.boolean(
        kKey, runbook.restore_after_takeover,
        "for a cluster that fails over by itself and does not fail back: a run that moved the "
        "Primary ends with `restore`. `heal` may take those steps although nothing has moved");
  if (runbook.restore_after_takeover && runbook.restore.empty())
    keys.refuse(kKey, "restore_after_takeover: expected \"restore\" steps beside it");
}

std::string systemd_escaped(std::string_view text) {
  std::string name;
  for (const char c : text) {
    const bool is_plain = (c >= '0' && c <= '9') || (c >= 'a' && c <= 'z') ||
                          (c >= 'A' && c <= 'Z') || c == ':' || c == '_' || c == '.';
    if (c == '/' && (name.empty() || name.back() == '-'))
      continue;
    else if (c == '/')
      name += '-';
    else if (is_plain && !(c == '.' && name.empty()))
      name += c;
    else
      name += fmt::format("\\x{:02x}", static_cast<unsigned char>(c));
  }
  return name;
}

std::string mount_unit(std::string_view path) {
  std::string name = systemd_escaped(trim(path));
  if (name.ends_with('-')) name.pop_back();
  return (name.empty() ? "-" : name) + ".mount";
}

Runbook usual_runbook() {
  using std::chrono::seconds;
  const std::string standby = "{standby}";
  const std::string primary = "{primary}";
  const std::string ingress = "{ingress}";
  const char* point = "/usr/local/sbin/point-ingress";
  Runbook runbook;
  runbook.steps = {
      // DRBD refuses while it does not know yet that the peer is gone: hence several attempts.
      {"promote " + standby, standby, {"drbdadm", "primary", "{resource}"}, seconds(20), 15},
      {"mount", standby, {"systemctl", "start", "{mount-unit}"}, seconds(30), 3},
      {"start the service", standby, {"systemctl", "start", "{service}"}, seconds(30), 3},
      {"switch the ingress", ingress, {point, standby}, seconds(20), 3}};
  runbook.restore = give_volume_back();
  runbook.restore.insert(
      runbook.restore.begin(),
      {"stop the service", standby, {"systemctl", "stop", "{service}"}, seconds(30), 3});
  runbook.restore.push_back(
      {"start " + primary, primary, {"systemctl", "start", "{service}"}, seconds(60), 5});
  runbook.restore.push_back({"switch the ingress back", ingress, {point, primary}, seconds(20), 3});
  return runbook;
}

}  // namespace ernstfall

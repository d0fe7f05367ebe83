// node_script: which function of a program is called for which step of a plan.
#include "harness/execution/faults/node_script.h"

#include <algorithm>
#include <array>

namespace ernstfall {
namespace {

constexpr std::array<std::string_view, 5> kSteps{"ready", "apply", "confirm", "undo", "undone"};

// The program without the steps that are not called: an undo contains no code that applies the
// fault. A function ends with the first line that is a brace, unless that is in a here-document.
std::string without_other_steps(std::string_view program, const std::string& calls) {
  std::string text;
  bool in_document = false;
  bool in_other_step = false;
  for (const std::string& line : split(program, '\n')) {
    const bool begins = !in_document && std::ranges::any_of(kSteps, [&](auto step) {
      return line.starts_with(std::string(step) + "() {") &&
             ("\n" + calls).find("\n" + std::string(step) + " ") == std::string::npos;
    });
    in_other_step = in_other_step || begins;
    if (!in_other_step) text += line + "\n";
    if (!in_document && (line == "}" || (begins && line.ends_with("}")))) in_other_step = false;
    in_document = in_document ? line != "EOF" : line.find("<<'EOF'") != std::string::npos;
  }
  return text;
}

}  // namespace

std::string node_script(const NodeProgram& program, const std::string& calls,
                        const std::string& step) {
  // In a function: it is read as a whole before it runs, and nothing in it can read the rest of the
  // script as its input.
  return fmt::format(
      "main() {{\n: step {}\n{}{}{}\n}}\nmain \"$@\" </dev/null\n",
      shell_quote_word(step.empty() ? calls.substr(0, calls.find_first_of(" \n")) : step),
      without_other_steps(program.text, calls),
      program.survives_reboot ? "keep=/var/lib/ernstfall/$token\n" : "", calls);
}

FaultPlan plan_scripts(const FaultTarget& target, const NodeProgram& program, Argv args,
                       std::string intended, std::string effect) {
  const std::string& node = target.node.name;
  const auto does = [&](std::string words, const std::string& step, const std::string& calls,
                        Nanos limit) {
    return ScriptAction{
        std::move(words), node, target.token, node_script(program, calls, step), args, limit};
  };
  const auto sees = [&](std::string what, const std::string& calls) {
    return ScriptSees{std::move(what), node, target.token, node_script(program, calls), args};
  };
  FaultPlan plan;
  plan.intended = std::move(intended);
  plan.preconditions = {sees("the fault can be applied", "ready \"$@\"")};
  plan.apply = {does("begin the fault", "apply", "apply \"$@\"", program.apply_max)};
  plan.confirm = {sees(std::move(effect), "confirm \"$@\"")};
  const ScriptAction undo =
      does("end the fault", "undo", "take_turn\nundo \"$@\"", program.undo_max);
  const ScriptSees undone = sees("nothing of the effect is left", "undone \"$@\"");
  plan.undo = {undo};
  plan.undone = {undone};
  plan.dead_man = NodeDeadMan{node,          target.token, undo.script,
                              undone.script, args,         program.survives_reboot,
                              target.boot_id};
  const NodeProgram common{embedded::node_sh, program.survives_reboot};
  plan.disarm = {ScriptAction{
      "disarm the rollback timer", node, target.token, node_script(common, "disarm"), {}}};
  plan.disarmed = {
      ScriptSees{"no mark is left", node, target.token, node_script(common, "no_mark"), {}}};
  return plan;
}

Planner script_on(Result<std::string> (*subject)(const FaultRequest&), std::string_view program,
                  const char* intended, const char* effect) {
  return [=](const FaultRequest& fault) -> Result<FaultPlan> {
    ERNSTFALL_TRY(const std::string it, subject(fault));
    return plan_scripts(fault, {program}, {it},
                        fmt::format(fmt::runtime(intended), it, fault.node.name),
                        fmt::format(fmt::runtime(effect), it, fault.node.name));
  };
}

ScriptSees own_kernel(const FaultTarget& target) {
  return {"the node has a kernel of its own",
          target.node.name,
          target.token,
          node_script({embedded::node_sh}, "own_kernel"),
          {}};
}

}  // namespace ernstfall

// step: understands only plain words. Whatever a shell would compute is unknown.
#include "harness/input/cluster/step.h"

#include "harness/foundation/core/json.h"
#include "harness/foundation/core/lists.h"
#include "harness/input/cluster/command_line.h"

namespace ernstfall {
namespace step_words {
namespace {

bool is_one_of(const std::string& word, const char* words) {
  return contains(words_of(words), word);
}

bool only_wraps(const std::string& word) {
  return word.empty() || word.starts_with('-') || word.find('=') != std::string::npos ||
         std::isdigit(static_cast<unsigned char>(word.front())) != 0 ||
         is_one_of(split(word, '/').back(), "sudo env timeout exec k3s ! until while do done");
}

// Returns the words that are no options.
Argv take_options(const Argv& words, StepCommand& command) {
  const std::map<std::string, std::string> long_names{
      {"-n", "--namespace"}, {"-l", "--selector"}, {"-A", "--all-namespaces"},
      {"-p", "--patch"},     {"-o", "--output"},   {"-f", "--filename"}};
  constexpr const char* kWithValue =
      "--namespace --selector --field-selector --patch --type --output --filename --kubeconfig "
      "--context --timeout --request-timeout --grace-period --replicas --for";
  Argv others;
  for (std::size_t i = 1; i < words.size(); ++i) {
    const std::string& word = words[i];
    const std::size_t end = std::min(word.starts_with("--") ? word.find('=') : 2, word.size());
    std::string name = word.substr(0, end);
    if (long_names.contains(name)) name = long_names.at(name);
    if (!word.starts_with('-'))
      others.push_back(word);
    else if (end < word.size())
      command.options[name] = word.substr(word[end] == '=' ? end + 1 : end);
    else
      command.options[name] =
          is_one_of(name, kWithValue) && i + 1 < words.size() ? words[++i] : "true";
  }
  return others;
}

std::string singular_kind(const std::string& word) {
  const std::map<std::string, std::string> brief{
      {"no", "node"},    {"po", "pod"},          {"deploy", "deployment"}, {"sts", "statefulset"},
      {"cj", "cronjob"}, {"app", "application"}, {"ks", "kustomization"},  {"hr", "helmrelease"}};
  std::string kind = lower_case(word.substr(0, word.find_first_of("./")));
  if (brief.contains(kind)) return brief.at(kind);
  if (kind.ends_with('s')) kind.pop_back();
  return kind;
}

void read_kubectl(const Argv& words, StepCommand& command) {
  for (const std::string& word : take_options(words, command)) {
    if (command.verb.empty() || command.verb == "rollout") {
      command.verb = word;
      if (is_one_of(word, "cordon uncordon drain")) command.kind = "node";
    } else if (word.ends_with('-') || word.find_first_of("=:") != std::string::npos) {
      command.changes.push_back(word);
    } else {
      if (!command.kind.empty() || contains(word, '/'))
        command.names.push_back(split(word, '/').back());
      if (command.kind.empty()) command.kind = singular_kind(word);
    }
  }
  command.is_known =
      is_one_of(command.verb, "get wait status") ||
      (is_one_of(command.verb, "cordon uncordon taint label annotate delete scale restart patch") &&
       (command.verb != "patch" || matches_glob("{*\"spec\"*", command.option("--patch"))) &&
       command.option("--filename").empty() &&
       join(words, " ").find_first_of("$`") == std::string::npos);
}

// Only if the command changes nothing else, because a step that resumes may be left out.
StepAction suspension_in(const StepCommand& command) {
  const std::string argo = kArgoSuspends;
  if (command.verb == "annotate" && command.changes.size() == 1) {
    const std::string& change = command.changes.front();
    if (change == argo + "=true") return StepAction::suspend;
    if (change == argo + "-" || change == argo + "=false") return StepAction::resume;
  }
  const Json patch = Json::parse(command.option("--patch"), nullptr, false);
  const Json& suspend = json_at(patch, {"spec", "suspend"});
  if (command.verb != "patch" || !patch.is_object() || patch.size() != 1 ||
      json_at(patch, {"spec"}).size() != 1 || !json_at(patch, {"spec"}).contains("suspend"))
    return StepAction::other;
  return suspend == true ? StepAction::suspend : StepAction::resume;
}

StepAction kubernetes_action(const StepCommand& command) {
  if (command.verb == "cordon" || command.verb == "drain") return StepAction::cordon;
  if (command.verb == "uncordon") return StepAction::uncordon;
  if (command.verb == "suspend") return StepAction::suspend;
  if (command.verb == "resume" && command.program == "flux") return StepAction::resume;
  if (command.verb != "scale") return suspension_in(command);
  return command.option("--replicas") == "0" ? StepAction::scale_down : StepAction::scale_up;
}

void read_kubernetes_action(StepCommand& command) {
  command.action = kubernetes_action(command);
  // Another context may be another cluster.
  if (!command.option("--context").empty()) return;
  std::string name_space = command.option("--namespace");
  if (name_space.empty()) name_space = command.program == "flux" ? "flux-system" : "default";
  if (command.kind == "node") name_space.clear();
  for (const std::string& name : command.names)
    command.targets.push_back(kubernetes_target(command.kind, name_space, name));
}

void read_node_action(const Argv& words, StepCommand& command) {
  const std::map<std::string, StepAction> by_verb{
      {"drbd primary", StepAction::promote},       {"drbd secondary", StepAction::demote},
      {"drbd disconnect", StepAction::disconnect}, {"drbd down", StepAction::disconnect},
      {"systemctl start", StepAction::start},      {"systemctl restart", StepAction::start},
      {"systemctl stop", StepAction::stop}};
  const std::string family =
      is_one_of(command.program, "drbdadm drbdsetup") ? "drbd" : command.program;
  if (family == "umount") command.action = StepAction::unmount;
  if (family == "mount" && !matches_glob("*remount*", join(words, " ")))
    command.action = StepAction::mount;
  for (std::size_t i = 1; i < words.size(); ++i) {
    if (words[i].starts_with('-')) continue;
    if (command.action != StepAction::other)
      command.targets.push_back(words[i]);
    else if (const auto found = by_verb.find(family + " " + words[i]); found != by_verb.end())
      command.action = found->second;
  }
}

void add_commands(Argv words, std::vector<StepCommand>& commands);

void add_script(const std::string& script, const Argv& arguments,
                std::vector<StepCommand>& commands) {
  for (Argv part : split_shell_line(replace_all(script, "=$(", "=;")).commands) {
    std::erase_if(part, [](const std::string& word) {
      return word.empty() || starts_with_any(word, {">", "2>"});
    });
    for (std::string& word : part) word = with_shell_arguments(word, arguments);
    add_commands(part, commands);
  }
}

// As in `ssh peer drbdadm down r0`, with or without quotes.
void add_nested(const Argv& words, std::vector<StepCommand>& commands) {
  const auto names_program = [](const std::string& word) {
    return is_one_of(split(word, '/').back(), "drbdadm drbdsetup systemctl mount umount kubectl");
  };
  const std::size_t first = commands.size();
  for (auto word = words.begin() + 1; word != words.end() && commands.size() == first; ++word)
    if (const Argv inner = words_of(*word); inner.size() == 1 && names_program(*word))
      add_commands({word, words.end()}, commands);
    else if (inner.size() > 1 && std::ranges::any_of(inner, names_program) &&
             split_shell_line(*word).commands.front() != Argv{*word})
      add_script(*word, {}, commands);
  for (std::size_t i = first; i < commands.size(); ++i) commands[i].is_nested = true;
}

void add_commands(Argv words, std::vector<StepCommand>& commands) {
  words.erase(words.begin(), std::ranges::find_if_not(words, only_wraps));
  if (words.empty()) return;
  StepCommand command{split(words.front(), '/').back()};
  if (is_one_of(command.program, "sh bash") && words.size() > 2 && matches_glob("-*c", words[1]))
    return add_script(words[2], {words.begin() + 3, words.end()}, commands);
  // None of these changes an object of Kubernetes.
  command.is_known = is_one_of(command.program,
                               "systemctl drbdadm drbdsetup mount umount findmnt mountpoint sed "
                               "drbd-reactorctl crm_resource crm_standby "
                               "cryptsetup vgchange ip sleep sync test [ true echo grep set");
  const bool is_for_kubernetes = is_one_of(command.program, "kubectl flux");
  if (is_for_kubernetes) {
    read_kubectl(words, command);
    command.is_known = command.is_known && command.program == "kubectl";
    read_kubernetes_action(command);
  } else {
    read_node_action(words, command);
  }
  commands.push_back(command);
  if (!command.is_known && !is_for_kubernetes) add_nested(words, commands);
}

}  // namespace
}  // namespace step_words

std::string StepCommand::option(const std::string& name) const {
  return options.contains(name) ? options.at(name) : "";
}

std::string StepCommand::title() const {
  return verb.empty() ? program : program + " " + verb;
}

StepAction inverse_of(StepAction action) {
  using enum StepAction;
  for (const auto& [one, back] : {std::pair{promote, demote},
                                  {mount, unmount},
                                  {start, stop},
                                  {suspend, resume},
                                  {scale_down, scale_up},
                                  {cordon, uncordon}})
    if (action == one || action == back) return action == one ? back : one;
  return other;
}

bool ParsedStep::does(StepAction action) const {
  return contains(commands, &StepCommand::action, action);
}

Argv ParsedStep::units() const {
  Argv all;
  for (const StepCommand& command : commands)
    if (command.action == StepAction::start || command.action == StepAction::stop)
      all.insert(all.end(), command.targets.begin(), command.targets.end());
  return all;
}

const StepCommand* ParsedStep::only() const {
  const bool is_one = commands.size() == 1 || (commands.size() == 2 && commands.back().is_nested);
  return is_one ? &commands.back() : nullptr;
}

bool ParsedStep::only_does(StepAction action, const std::string& target) const {
  const StepCommand* const command = only();
  return command != nullptr && command->action == action && contains(command->targets, target);
}

ParsedStep parse_step(const Argv& words) {
  ParsedStep step;
  step_words::add_commands(words, step.commands);
  const std::string line = join(words, " ");
  step.is_forced =
      matches_glob("*--force*", line) || matches_glob("*--overwrite-data-of-peer*", line);
  step.calls_kubectl = matches_glob("*kubectl *", line);
  return step;
}

bool calls_kubectl(const OperatorStep& step) {
  return parse_step(step.run).calls_kubectl;
}

std::string kubernetes_target(const std::string& kind, const std::string& name_space,
                              const std::string& name) {
  return kind + "/" + name_space + "/" + name;
}

std::vector<StepCommand> parse_commands(const std::vector<OperatorStep>& steps) {
  std::vector<StepCommand> commands;
  for (const OperatorStep& step : steps)
    if (!step.only_after_move) step_words::add_commands(step.run, commands);
  std::erase_if(commands, std::mem_fn(&StepCommand::is_nested));
  return commands;
}

Argv unknown_commands(const std::vector<StepCommand>& commands) {
  Argv titles;
  for (const StepCommand& command : commands)
    if (!command.is_known) add_once(titles, command.title());
  return titles;
}

}  // namespace ernstfall

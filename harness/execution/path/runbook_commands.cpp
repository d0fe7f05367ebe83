// runbook_commands: understands only plain words. Whatever a shell would compute is unknown.
#include "harness/execution/path/runbook_commands.h"

#include "harness/foundation/core/lists.h"
#include "harness/input/cluster/command_line.h"

namespace ernstfall {
namespace runbook_commands {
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
Argv take_options(const Argv& words, RunbookCommand& command) {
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
      {"no", "node"}, {"po", "pod"}, {"deploy", "deployment"}, {"sts", "statefulset"}};
  std::string kind = lower_case(word.substr(0, word.find_first_of("./")));
  if (brief.contains(kind)) return brief.at(kind);
  if (kind.ends_with('s')) kind.pop_back();
  return kind;
}

void read_kubectl(const Argv& words, RunbookCommand& command) {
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

void add_commands(Argv words, std::vector<RunbookCommand>& commands) {
  words.erase(words.begin(), std::ranges::find_if_not(words, only_wraps));
  if (words.empty()) return;
  RunbookCommand command{split(words.front(), '/').back()};
  if (is_one_of(command.program, "sh bash") && words.size() > 2 && matches_glob("-*c", words[1])) {
    for (Argv part : split_shell_line(replace_all(words[2], "=$(", "=;")).commands) {
      std::erase_if(part, [](const std::string& word) {
        return word.empty() || starts_with_any(word, {">", "2>"});
      });
      for (std::string& word : part)
        for (std::size_t i = 3; i < words.size(); ++i)
          word = replace_all(word, fmt::format("${}", i - 3), words[i]);
      add_commands(part, commands);
    }
    return;
  }
  // None of these changes an object of Kubernetes.
  command.is_known = is_one_of(command.program,
                               "systemctl drbdadm drbdsetup mount umount findmnt mountpoint sed "
                               "drbd-reactorctl crm_resource crm_standby "
                               "cryptsetup vgchange ip sleep sync test [ true echo grep set");
  if (command.program == "kubectl") read_kubectl(words, command);
  commands.push_back(std::move(command));
}

}  // namespace
}  // namespace runbook_commands

std::string RunbookCommand::option(const std::string& name) const {
  return options.contains(name) ? options.at(name) : "";
}

std::string RunbookCommand::title() const {
  return verb.empty() ? program : program + " " + verb;
}

std::vector<RunbookCommand> parse_commands(const std::vector<OperatorStep>& steps) {
  std::vector<RunbookCommand> commands;
  for (const OperatorStep& step : steps)
    if (!step.only_after_move) runbook_commands::add_commands(step.run, commands);
  return commands;
}

Argv unknown_commands(const std::vector<RunbookCommand>& commands) {
  Argv titles;
  for (const RunbookCommand& command : commands)
    if (!command.is_known) add_once(titles, command.title());
  return titles;
}

}  // namespace ernstfall

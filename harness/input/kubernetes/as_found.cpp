// as_found: reads the API's lists, and leaves out or rewrites one command at a time.
#include "harness/input/kubernetes/as_found.h"

#include "harness/foundation/core/lists.h"
#include "harness/input/kubernetes/api_lists.h"
#include "harness/input/kubernetes/objects.h"

namespace ernstfall {
namespace as_found {
namespace {

constexpr const char* kSuspendableKinds = "application kustomization helmrelease cronjob";

template <typename Level>
void add_kind(const ApiLists& api, const std::string& kind, FoundObjects& found, Level level_of) {
  const Json& items = api.items(kind + "s");
  if (items.is_array()) found.kinds.push_back(kind);
  for (const Json& one : items) {
    const std::string name_space = kind == "node" ? "" : object_namespace(one);
    found.levels[kubernetes_target(kind, name_space, object_name(one))] = level_of(one);
  }
}

// Argo CD reads its annotation as Go reads a boolean.
bool is_suspended(const Json& object) {
  const std::string argo = json_text_at(object, {"metadata", "annotations", kArgoSuspends});
  return json_at(object, {"spec", "suspend"}) == true ||
         contains(Argv{"true", "t", "1"}, lower_case(argo));
}

bool raises(const StepCommand& command) {
  return command.action == StepAction::resume || command.action == StepAction::scale_up ||
         command.action == StepAction::uncordon;
}

Argv without_name(Argv words, const std::string& name) {
  for (std::size_t i = 1; i < words.size(); ++i)
    if (split(words[i], '/').back() == name && words[i - 1] != "-n" &&
        words[i - 1] != "--namespace") {
      words.erase(words.begin() + static_cast<std::ptrdiff_t>(i));
      break;
    }
  return words;
}

Argv with_replicas(Argv words, int replicas) {
  for (std::size_t i = 1; i < words.size(); ++i)
    if (words[i].starts_with("--replicas="))
      words[i] = fmt::format("--replicas={}", replicas);
    else if (words[i - 1] == "--replicas")
      words[i] = std::to_string(replicas);
  return words;
}

class Rewriting {
 public:
  Rewriting(const FoundLevels& found, const Cluster& cluster, Direction direction)
      : found_(found), cluster_(cluster), direction_(direction) {}

  Argv next(const Argv& words) {
    const ParsedStep step = parse_step(words);
    earlier_.insert(earlier_.end(), step.commands.begin(), step.commands.end());
    const StepCommand* const command = step.only();
    if (command == nullptr) return words;
    if (waits_in_vain(*command)) return {};
    return raises(*command) ? raise_as_found(words, *command) : words;
  }
  const Argv& left_paused() const { return left_paused_; }

 private:
  std::optional<int> level_for(const StepCommand& command, const std::string& target) const {
    const bool is_inverse = std::ranges::any_of(earlier_, [&](const StepCommand& before) {
      return before.action == inverse_of(command.action) && contains(before.targets, target);
    });
    const auto level = found_.find(target);
    if (level == found_.end() || (direction_ != Direction::failback && !is_inverse))
      return std::nullopt;
    return level->second;
  }

  Argv raise_as_found(Argv words, const StepCommand& command) {
    std::size_t paused = 0;
    for (const std::string& target : command.targets) {
      const std::optional<int> level = level_for(command, target);
      if (!level) continue;
      if (*level == 0) {
        add_once(left_paused_, target);
        if (++paused == command.targets.size()) return {};
        words = without_name(words, split(target, '/').back());
      } else if (command.action == StepAction::scale_up && command.targets.size() == 1) {
        words = with_replicas(words, *level);
      }
    }
    return words;
  }

  // Waiting for the pod of a workload without replicas fails, and would end the list halfway.
  bool waits_in_vain(const StepCommand& command) const {
    if (command.verb != "wait" || command.option("--for") == "delete") return false;
    return std::ranges::any_of(cluster_.workloads, [&](const Workload& one) {
      const Argv name = split(one.name, '/');
      const std::string target = kubernetes_target(name.front(), one.pods.name_space, name.back());
      const bool is_started = std::ranges::any_of(earlier_, [&](const StepCommand& before) {
        return raises(before) && contains(before.targets, target);
      });
      return !one.is_cron_job() && found_.contains(target) && found_.at(target) == 0 &&
             (!is_started || contains(left_paused_, target)) &&
             command.option("--namespace") == one.pods.name_space &&
             command.option("--selector") == one.pods.selector;
    });
  }

  const FoundLevels& found_;
  const Cluster& cluster_;
  const Direction direction_;
  std::vector<StepCommand> earlier_;
  Argv left_paused_;
};

}  // namespace
}  // namespace as_found

FoundObjects found_suspensions(const ApiLists& api) {
  FoundObjects found;
  for (const std::string& kind : words_of(as_found::kSuspendableKinds))
    as_found::add_kind(api, kind, found,
                       [](const Json& one) { return as_found::is_suspended(one) ? 0 : 1; });
  return found;
}

FoundObjects found_objects(const ApiLists& api, const Cluster& cluster,
                           const std::string& primary) {
  FoundObjects found = found_suspensions(api);
  for (const char* kind : {"deployment", "statefulset"})
    as_found::add_kind(api, kind, found, [](const Json& one) {
      return static_cast<int>(json_integer_at(one, {"spec", "replicas"}).value_or(1));
    });
  as_found::add_kind(api, "node", found, [&](const Json& one) {
    const bool is_primary = own_node_name(cluster, one) == primary;
    return !is_primary && json_at(one, {"spec", "unschedulable"}) == true ? 0 : 1;
  });
  return found;
}

Argv raised_targets(const std::vector<Argv>& commands) {
  Argv targets;
  for (const Argv& words : commands) {
    const ParsedStep step = parse_step(words);
    const StepCommand* const command = step.only();
    if (command == nullptr || !as_found::raises(*command)) continue;
    for (const std::string& target : command->targets) add_once(targets, target);
  }
  return targets;
}

Argv unknown_suspensions(const std::vector<Argv>& commands, const FoundObjects& found) {
  Argv targets = raised_targets(commands);
  std::erase_if(targets, [&found](const std::string& target) {
    const std::string kind = split(target, '/').front();
    return !contains(words_of(as_found::kSuspendableKinds), kind) || contains(found.kinds, kind);
  });
  return targets;
}

CommandsAsFound commands_as_found(const std::vector<Argv>& commands, const FoundLevels& found,
                                  const Cluster& cluster, Direction direction) {
  as_found::Rewriting rewriting(found, cluster, direction);
  CommandsAsFound kept;
  for (const Argv& words : commands) kept.commands.push_back(rewriting.next(words));
  kept.left_paused = rewriting.left_paused();
  return kept;
}

}  // namespace ernstfall

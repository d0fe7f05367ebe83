// courses: takes the steps of faults from their plans, and all others from scripts.tsv.
#include "tests/unit/foundation/node_scripts/courses.h"

#include "harness/execution/faults/node_script.h"
#include "harness/foundation/core/lists.h"
#include "tests/mocks/fault_samples.h"
#include "tests/mocks/sourced_script.h"

namespace ernstfall::node_scripts {
namespace {

Argv words_or_none(const std::string& field) {
  return field == "-" ? Argv() : words_of(field);
}

Cluster two_nodes(bool is_in_docker) {
  Cluster cluster;
  cluster.disposable = true;
  Node& prod = cluster.nodes.emplace_back();
  prod.name = "prod";
  prod.address = "192.0.2.1";
  prod.power.kind = PowerConfig::Kind::command;
  prod.roles = {"drbd-primary", "service", "monitoring"};
  if (is_in_docker) prod.ssh.transport = Transport::docker;
  Node mirror = prod;
  mirror.name = "mirror";
  mirror.address = "192.0.2.2";
  mirror.roles = {"drbd-secondary", "ingress", "control"};
  cluster.nodes.push_back(mirror);
  cluster.drbd = DrbdConfig{"r0", {"prod", "mirror"}};
  cluster.service.emplace().user = "tester";
  return cluster;
}

// A script's first lines name it and its step, for traces.
std::string named_by(const std::string& text, const std::string& label) {
  const std::size_t begin = text.find(label) + label.size();
  return text.substr(begin, text.find('\n', begin) - begin);
}

template <typename Script, typename Item>
void add_scripts(const std::vector<Item>& items, Course& course) {
  for (const Item& item : items) {
    const auto* script = std::get_if<Script>(&item);
    if (script == nullptr) continue;
    // The peer of a split brain would need a node of its own.
    if (script->node != "prod" && !contains(course.states, "kubernetes")) continue;
    course.steps.push_back({named_by(script->script, ": script "),
                            named_by(script->script, ": step "), script->script,
                            with_more({script->token}, script->args)});
  }
}

Course course_of(const FaultType& type, const Argv& with, const Argv& states) {
  FaultStep step;
  step.fault = type.name;
  step.on = "prod";
  step.params = testing_support::required_params(type);
  for (const std::string& pair : with) {
    const std::string name = pair.substr(0, pair.find('='));
    step.params[name] = parse_param(find_by(type.params, &ParamSpec::name, name)->kind,
                                    pair.substr(name.size() + 1))
                            .value();
  }
  Course course{join(with_more(with_more({step.fault}, with), states), " "), states, {}};
  const Cluster cluster = two_nodes(contains(states, "docker"));
  const auto plan =
      plan_fault({cluster.nodes.front(), "boot-1", &cluster, kToken, {"192.0.2.9"}}, step);
  EXPECT_TRUE(plan) << course.title << ": " << to_string(plan.error());
  if (!plan) return course;
  add_scripts<ScriptSees>(plan->preconditions, course);
  add_scripts<ScriptAction>(plan->apply, course);
  add_scripts<ScriptSees>(plan->confirm, course);
  add_scripts<ScriptAction>(plan->undo, course);
  add_scripts<ScriptSees>(plan->undone, course);
  // These two steps are the same for all faults that outlast a reboot, and for all others.
  if (step.fault != "disk.inodes" && step.fault != "drbd.disconnect") return course;
  add_scripts<ScriptAction>(plan->disarm, course);
  add_scripts<ScriptSees>(plan->disarmed, course);
  return course;
}

void add_faults(std::vector<Course>& courses) {
  const std::vector<Argv> rows = rows_of("faults.tsv");
  for (const FaultType* type : all_faults()) {
    const std::size_t before = courses.size();
    for (const Argv& row : rows)
      if (matches_glob(row.at(0), type->name))
        courses.push_back(course_of(*type, words_or_none(row.at(1)), words_or_none(row.at(2))));
    if (courses.size() == before) courses.push_back(course_of(*type, {}, {}));
  }
}

Step step_of(const std::filesystem::path& file, const std::string& calls, const Argv& args) {
  const std::string text = testing_support::with_sourced("harness" / file);
  if (calls == "-") return {file.stem(), args.empty() ? "-" : args.front(), text, args};
  const Argv words = words_of(calls);
  return {file.stem(), words.at(words.front() == "step" ? 1 : 0), node_script({text}, calls),
          with_more({kToken}, args)};
}

void add_other_scripts(std::vector<Course>& courses) {
  for (const Argv& row : rows_of("scripts.tsv")) {
    const std::string title = row.at(0) + " " + row.at(1);
    if (courses.back().title != title) courses.push_back({title, words_or_none(row.at(1)), {}});
    Argv args = words_or_none(row.at(3));
    std::ranges::replace(args, std::string("''"), std::string());
    courses.back().steps.push_back(step_of(row.at(0), row.at(2), args));
  }
}

}  // namespace

std::vector<Argv> rows_of(const std::string& table) {
  std::vector<Argv> rows;
  for (const std::string& line :
       split(read_file("tests/unit/foundation/node_scripts/" + table).value(), '\n'))
    if (!line.empty() && !line.starts_with('#')) rows.push_back(split(line, '\t'));
  return rows;
}

std::vector<Course> all_courses() {
  std::vector<Course> courses;
  add_faults(courses);
  add_other_scripts(courses);
  return courses;
}

}  // namespace ernstfall::node_scripts

// recovery_settings: settings.sh on each node, and what becomes of its lines.
#include "harness/execution/run/timing/recovery_settings.h"

#include "embedded/run.h"
#include "harness/foundation/core/parallel.h"
#include "harness/foundation/core/text.h"
#include "harness/foundation/core/threads.h"
#include "harness/input/cluster/step.h"

namespace ernstfall {
namespace {

bool is_unit(const std::string& text) {
  return text.ends_with(".service") && !starts_with_any(text, {"-", "."}) &&
         is_alphanumeric(text, ":-_.\\@");
}

}  // namespace

Argv units_hit(const FaultStep& step, const Cluster& cluster) {
  const auto named = step.params.find("unit");
  if (named != step.params.end() && !named->second.text.empty()) return {named->second.text};
  const FaultType* const type = find_fault(step.fault);
  const bool hits_process = type != nullptr && type->traits.has_any({FaultTrait::process_dies,
                                                                     FaultTrait::process_hangs});
  return hits_process && cluster.service ? cluster.service->units : Argv();
}

std::map<std::string, std::set<std::string>> units_of(const Cluster& cluster,
                                                      const Scenario& scenario) {
  std::map<std::string, std::set<std::string>> units;
  const auto add = [&](const std::string& on, const std::string& unit) {
    const auto names = resolve_targets(on, cluster);
    if (!names || !is_unit(unit)) return;
    for (const std::string& name : *names) units[name].insert(unit);
  };
  for (const FaultStep& fault : scenario.faults)
    for (const std::string& unit : units_hit(fault, cluster)) add(fault.on, unit);
  if (scenario.attended)
    for (const OperatorStep& step : scenario.attended->steps)
      for (const std::string& unit : parse_step(step.run).units()) add(step.on, unit);
  return units;
}

void take_settings(const std::string& node, const std::string& out,
                   std::map<std::string, std::string>& settings) {
  for (const std::string& line : split(out, '\n')) {
    const std::size_t equals = line.find('=');
    if (equals == std::string::npos) continue;
    const std::vector<std::string> words = split(line.substr(0, equals), ' ');
    const std::string value(trim(std::string_view(line).substr(equals + 1)));
    if (words.size() == 3 && words[0] == "unit")
      settings["unit: " + node + " " + words[1] + " " + words[2]] = value;
    else if (words.size() == 2 && words[0] == "kubernetes")
      settings["kubernetes: " + node + " " + words[1]] = value;
  }
}

std::map<std::string, std::string> read_settings(const NodeSet& nodes, const Scenario& scenario,
                                                 const std::set<std::string>& kubernetes,
                                                 Deadline deadline, const std::stop_token& stop) {
  std::map<std::string, std::string> settings;
  const auto units = units_of(nodes.cluster(), scenario);
  Mutex mutex;
  in_parallel(nodes.cluster().nodes, [&](const Node& node) {
    const auto named = units.find(node.name);
    const bool k3s = kubernetes.count(node.name) > 0;
    Remote* remote = nodes.remote(node.name);
    if ((named == units.end() && !k3s) || remote == nullptr) return;
    Argv args{k3s ? "yes" : "no"};
    if (named != units.end()) args.insert(args.end(), named->second.begin(), named->second.end());
    const auto result = exec_script(*remote, embedded::timing_settings_sh, args, deadline, stop);
    if (!result || !result->ok()) return;
    const std::lock_guard lock(mutex);
    take_settings(node.name, result->out, settings);
  });
  return settings;
}

}  // namespace ernstfall

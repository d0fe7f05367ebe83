// ask: what a plan reads from the real nodes: which steps are in place, the line and the volume.
#include "harness/core/json.h"
#include "harness/core/lists.h"
#include "harness/inject/executor.h"
#include "harness/launch/signals.h"
#include "harness/path/forecast.h"
#include "harness/path/read_path.h"
#include "harness/workflows/journals.h"
#include "harness/workflows/plan/plan.h"
#include "harness/workflows/remembered.h"
#include "harness/workflows/twin_lab.h"

namespace ernstfall {
namespace {

constexpr Nanos kCheckMax = std::chrono::seconds(60);

Status ask_for_step(PlanStep& planned, const NodeSet& nodes, const std::stop_token& stop) {
  bool in_place = true;
  for (const StepScript& script : planned.step.scripts) {
    ERNSTFALL_TRY(const ExecResult said, exec_script(*nodes.remote(script.node), script.text,
                                                     {"check"}, Deadline::after(kCheckMax), stop));
    if (said.ok()) continue;
    if (!trim(said.out).ends_with("not in place"))
      return fail_at(Errc::protocol, script.node, "{}: {}", planned.step.remedy.name,
                     said.summary());
    in_place = false;
    planned.is_outdated = planned.is_outdated || trim(said.out).ends_with("outdated: not in place");
  }
  if (in_place) planned.state = StepState::in_place;
  return {};
}

std::vector<RunSummary> own_runs(const Cluster& cluster) {
  const std::filesystem::path folder = RunRequest().runs;
  std::error_code ec;
  if (!std::filesystem::exists(folder, ec)) return {};
  return recall(folder, cluster.name).value_or(Remembered()).runs;
}

}  // namespace

// Also those that are left out: a twin has to have what the cluster has.
Status ask_nodes(const PlanSubject& subject, PlanReport& report) {
  Cluster cluster = subject.cluster;
  ERNSTFALL_CHECK(enter_namespace_of(cluster));
  for (Node& node : cluster.nodes) node.power = {};
  const std::stop_token stop = stop_on_signals();
  ERNSTFALL_TRY(const auto nodes, NodeSet::open(cluster));
  for (PlanStep& planned : report.steps) {
    if (planned.state == StepState::does_not_fit ||
        !is_in_cluster_file(planned.step.remedy, cluster, subject.variables))
      continue;
    ERNSTFALL_CHECK(ask_for_step(planned, *nodes, stop));
  }
  report.round_trip_ms = round_trip_to_standby_ms(*nodes, subject.variables, stop);
  report.volume_bytes = volume_bytes(*nodes, subject.variables, stop);
  report.journals = ask_journals(*nodes, own_runs(cluster), stop);
  if (const auto path = read_path(*nodes, stop))
    for (const auto& findings : {blocked_pods(*path), lone_pods(*path, cluster)})
      for (const PathFinding& one : findings) report.path_findings.push_back(one.what);
  return {};
}

Status ask_nodes_in_child(const PlanRequest& request, const PlanSubject& subject,
                          PlanReport& report) {
  Argv argv{"plan", "--cluster", subject.cluster.source.string(), "--output", ""};
  if (!request.remedies.empty()) argv.insert(argv.end(), {"--remedies", request.remedies});
  if (!request.scenarios.empty()) argv.insert(argv.end(), {"--scenarios", request.scenarios});
  for (const std::string& pair : request.set) argv.insert(argv.end(), {"--set", pair});
  ERNSTFALL_TRY(const nlohmann::json answer, ask_dry_run(argv));
  if (const std::string why = json_text_at(answer, {"not_asked"}); !why.empty())
    return fail(Errc::unreachable, "{}", why);
  if (const auto& time = answer.at("round_trip_ms"); time.is_number())
    report.round_trip_ms = time.get<double>();
  if (const auto& size = answer.at("volume_bytes"); size.is_number())
    report.volume_bytes = size.get<std::uint64_t>();
  for (const std::string& what : texts_of(answer, "path_findings"))
    report.path_findings.emplace_back(what);
  for (const auto& count : answer.at("journals"))
    for (const YearEventEntry& entry : year_events())
      if (json_text_at(count, {"event"}) == entry.key)
        report.journals.push_back({entry.event, json_text_at(count, {"node"}),
                                   count.value("count", 0), count.value("days", 0.0)});
  for (PlanStep& planned : report.steps)
    for (const auto& step : answer.at("steps")) {
      if (json_text_at(step, {"remedy"}) != planned.step.remedy.name) continue;
      planned.is_outdated = json_at(step, {"outdated"}) == true;
      if (json_text_at(step, {"state"}) == step_state_name(StepState::in_place))
        planned.state = StepState::in_place;
    }
  return {};
}

}  // namespace ernstfall

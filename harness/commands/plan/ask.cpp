// ask: what a plan reads from the real nodes: which steps are in place, what the others would
// refuse, the line and the volume.
#include "harness/commands/launch/signals.h"
#include "harness/commands/plan/journals.h"
#include "harness/commands/plan/plan.h"
#include "harness/commands/results/remembered.h"
#include "harness/commands/setup/twin_lab.h"
#include "harness/execution/facts/read_facts.h"
#include "harness/execution/inject/executor.h"
#include "harness/execution/path/forecast.h"
#include "harness/execution/run/state/cluster_state.h"
#include "harness/foundation/core/json.h"
#include "harness/foundation/core/lists.h"
#include "harness/foundation/core/parallel.h"

namespace ernstfall {
namespace {

namespace fs = std::filesystem;

constexpr Nanos kCheckMax = std::chrono::seconds(60);
constexpr int kExitDoesNotFit = 78;  // of does_not_fit() in remedies/common.sh

// Reads the answers of tell_state() in remedies/actions.sh.
Status ask_for_step(PlanStep& planned, const NodeSet& nodes, const std::stop_token& stop) {
  const auto answers = in_parallel(planned.step.scripts, [&](const StepScript& script) {
    return exec_script(*nodes.remote(script.node), script.text, {"check"},
                       Deadline::after(nodes.cluster().scaled(kCheckMax)), stop);
  });
  bool in_place = true;
  for (std::size_t i = 0; i < answers.size(); ++i) {
    const StepScript& script = planned.step.scripts[i];
    ERNSTFALL_TRY(const ExecResult said, Result<ExecResult>(answers[i]));
    planned.is_recorded = planned.is_recorded || trim(said.out).ends_with("taken: in place");
    planned.needs_rollback = planned.needs_rollback ||
                             trim(said.out).ends_with("roll back first: outdated: not in place");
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

std::optional<StepRefusal> refusal_of(const StepScript& script, const std::string& remedy,
                                      const NodeSet& nodes, const std::stop_token& stop) {
  using Kind = StepRefusal::Kind;
  const auto said = exec_script(*nodes.remote(script.node), script.text, {"can_apply"},
                                Deadline::after(nodes.cluster().scaled(kCheckMax)), stop);
  if (!said) return StepRefusal{Kind::unknown, script.node, said.error().what};
  if (said->ok()) return std::nullopt;
  const std::string own_words = fmt::format("{} on {}: ", remedy, script.node);
  const std::size_t at = said->err.rfind(own_words);
  std::string reason(
      trim(at == std::string::npos ? said->err : said->err.substr(at + own_words.size())));
  std::ranges::replace(reason, '\n', ' ');
  return StepRefusal{said->exit_code == kExitDoesNotFit ? Kind::does_not_fit : Kind::until_mended,
                     script.node, reason.empty() ? said->summary() : elide(reason, 400)};
}

void note_refusal(PlanStep& planned, StepRefusal refusal) {
  if (refusal.kind == StepRefusal::Kind::does_not_fit && planned.state == StepState::unproven)
    planned.state = StepState::does_not_fit;
  planned.refusals.push_back(std::move(refusal));
}

void ask_for_refusals(PlanStep& planned, const NodeSet& nodes, const std::stop_token& stop) {
  const std::vector<StepScript> scripts = planned.step.all_scripts();
  const auto ask = [&](const StepScript& script) {
    return refusal_of(script, planned.step.remedy.name, nodes, stop);
  };
  for (const std::optional<StepRefusal>& refusal : in_parallel(scripts, ask))
    if (refusal) note_refusal(planned, *refusal);
}

// Beside those of --runs: the usual one, that of the shipped service, and the two that the
// commands in a plan's README fill.
Argv folders_of_runs(const PlanRequest& request, const Cluster& cluster) {
  std::vector<fs::path> usual{RunRequest().runs,
                              fs::path("/var/lib/ernstfall") / cluster.source.stem()};
  if (!request.folder.empty())
    for (const char* own : {"files/runs", "real"}) usual.push_back(fs::path(request.folder) / own);
  Argv folders = request.runs;
  std::error_code ec;
  for (const fs::path& folder : usual)
    if (folder.has_filename() && fs::is_directory(folder, ec)) add_once(folders, folder.string());
  return folders;
}

std::vector<RunSummary> own_runs(const PlanRequest& request, const Cluster& cluster) {
  std::vector<RunSummary> runs;
  for (const std::string& folder : folders_of_runs(request, cluster))
    if (const auto known = recall(folder, cluster.name))
      runs.insert(runs.end(), known->runs.begin(), known->runs.end());
    else
      fmt::print(stderr, "!  faults of the runs in {} count as real ones: {}\n", folder,
                 to_string(known.error()));
  return runs;
}

void note_answer(PlanStep& planned, const Json& step) {
  using Kind = StepRefusal::Kind;
  planned.is_outdated = json_at(step, {"outdated"}) == true;
  planned.needs_rollback = flag_of(step, "needs_rollback");
  planned.is_recorded = flag_of(step, "recorded");
  if (json_text_at(step, {"state"}) == name_of(StepState::in_place))
    planned.state = StepState::in_place;
  for (const Json& one : objects_of(step, "refusals"))
    for (const Kind kind : {Kind::until_mended, Kind::does_not_fit, Kind::unknown})
      if (text_of(one, "kind") == name_of(kind))
        note_refusal(planned, {kind, text_of(one, "node"), text_of(one, "reason")});
}

}  // namespace

// Also those that are left out: a twin has to have what the cluster has.
Status ask_nodes(const PlanRequest& request, PlanSubject& subject, PlanReport& report) {
  Cluster cluster = subject.cluster;
  ERNSTFALL_CHECK(enter_namespace_of(cluster));
  for (Node& node : cluster.nodes) node.power = {};
  const std::stop_token stop = stop_on_signals();
  ERNSTFALL_TRY(const auto nodes, NodeSet::open(cluster));
  fmt::print(stderr, "plan: reading the cluster\n");
  const Result<UserPath> path = read_path(*nodes, ask_primary(*nodes, stop), stop);
  ERNSTFALL_TRY(const ToldByNodes told,
                ask_for_variables(subject, *nodes, path.value_or(UserPath()), stop));
  ERNSTFALL_TRY(subject.variables, variables_of(subject.cluster, subject.set, told));
  ERNSTFALL_TRY(report, list_steps(request, subject));
  if (!path && cluster.has_web_service() && !subject.set.contains("entry"))
    report.entry_assumed = to_string(path.error());
  for (PlanStep& planned : report.steps) {
    if (planned.state == StepState::does_not_fit) continue;
    fmt::print(stderr, "plan: asking the nodes about {}\n", planned.folder);
    if (is_in_cluster_file(planned.step.remedy, cluster, subject.variables))
      ERNSTFALL_CHECK(ask_for_step(planned, *nodes, stop));
    if (planned.state != StepState::in_place) ask_for_refusals(planned, *nodes, stop);
  }
  fmt::print(stderr, "plan: reading the link, the volume and the nodes' logs\n");
  report.round_trip_ms = round_trip_to_standby_ms(*nodes, subject.variables, stop);
  report.volume_bytes = volume_bytes(*nodes, subject.variables, stop);
  report.journals = ask_journals(*nodes, own_runs(request, cluster), stop);
  if (path)
    for (const auto& findings : {blocked_pods(*path), lone_pods(*path, cluster)})
      for (const PathFinding& one : findings) report.path_findings.push_back(one.what);
  return {};
}

Status ask_nodes_in_child(const PlanRequest& request, PlanSubject& subject, PlanReport& report) {
  Argv argv{"plan", "--cluster", subject.cluster.source.string(), "--output", ""};
  if (!request.remedies.empty()) argv.insert(argv.end(), {"--remedies", request.remedies});
  if (!request.scenarios.empty()) argv.insert(argv.end(), {"--scenarios", request.scenarios});
  for (const std::string& pair : request.set) argv.insert(argv.end(), {"--set", pair});
  for (const std::string& folder : folders_of_runs(request, subject.cluster))
    argv.insert(argv.end(), {"--runs", folder});
  ERNSTFALL_TRY(const nlohmann::json answer, ask_dry_run(argv));
  if (const std::string why = json_text_at(answer, {"not_asked"}); !why.empty())
    return fail(Errc::unreachable, "{}", why);
  subject.variables = answer.at("variables").get<Variables>();
  ERNSTFALL_TRY(report, list_steps(request, subject));
  report.entry_assumed = text_of(answer, "entry_assumed");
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
    for (const auto& step : answer.at("steps"))
      if (text_of(step, "remedy") == planned.step.remedy.name) note_answer(planned, step);
  return {};
}

}  // namespace ernstfall

// plan: reads the cluster and the remedies, lists the steps, and has them measured.
#include "harness/commands/plan/plan.h"

#include "harness/analysis/assess/plan.h"
#include "harness/commands/chosen_scenarios.h"
#include "harness/commands/plan/twin.h"
#include "harness/foundation/core/lists.h"
#include "harness/foundation/core/units.h"
#include "harness/foundation/process/process.h"

namespace ernstfall {
namespace {

namespace fs = std::filesystem;

constexpr Nanos kParseScriptMax = std::chrono::seconds(60);

// A script without `undo` would else be found out when somebody needs the rollback.
Status check_script(const fs::path& file, const std::string& text) {
  ERNSTFALL_TRY(const ProcessResult said,
                run_process({{"sh", "-n"}, text}, Deadline::after(kParseScriptMax), {}));
  if (!said.ok()) return fail_at(Errc::usage, file.string(), "{}", trim(said.err));
  std::string packed = "\n" + text;
  std::erase_if(packed, [](char one) { return one == ' ' || one == '\t'; });
  for (const char* function : {"in_place", "apply", "undo"})
    if (packed.find(fmt::format("\n{}()", function)) == std::string::npos)
      return fail_at(Errc::usage, file.string(), "expected a line that begins with {}()", function);
  return {};
}

Status check_remedy(const Remedy& remedy, const PlanRequest& request) {
  for (const RemedyPart& part : remedy.parts)
    ERNSTFALL_CHECK(check_script(remedy.folder / part.script, part.text));
  std::error_code ec;
  for (const std::string& name : remedy.proven_by)
    if (const auto found = find_scenario(name, request.cluster.file);
        !found && !fs::exists(fs::path(request.scenarios) / (name + ".yaml"), ec))
      return fail_at(Errc::usage, (remedy.folder / "remedy.yaml").string(), "proven_by: {}",
                     found.error().what);
  return {};
}

Status check_own_proofs(const PlanRequest& request, const PlanSubject& subject,
                        const PlanReport& report) {
  Argv proofs;
  for (const PlanStep& planned : report.steps)
    if (planned.is_recommended()) proofs = with_more(proofs, planned.step.remedy.proven_by);
  return check_own_scenarios(
      equipped_like_twin(subject.cluster), yaml_files(scenario_folder({}, request.scenarios)),
      [&](const Scenario& own) {
        return contains(proofs, own.name) || (report.is_whole && contains(own.tags, kAssessTag));
      });
}

Status measure_on_twin(const PlanRequest& request, const PlanSubject& subject, PlanReport& report) {
  ERNSTFALL_CHECK(check_own_proofs(request, subject, report));
  for (const PlanStep& planned : report.steps)
    for (const std::string& name : planned.step.remedy.proven_by)
      if (const fs::path folder = scenario_folder({}, request.scenarios);
          planned.is_recommended() && !contains(yaml_files(folder), folder / (name + ".yaml")))
        return fail(Errc::usage, "{} is proven by the scenario {}, which is not in {}",
                    planned.step.remedy.name, name, folder.string());
  for (const PlanStep& planned : report.steps) {
    if (planned.twin_needs.empty()) continue;
    const std::string needs = join(planned.twin_needs, " and ");
    if (planned.state == StepState::in_place)
      return fail(Errc::unsupported, "the cluster has the change {}, so its staging copy needs {}",
                  planned.step.remedy.name, needs);
    fmt::print(stderr, "!  the change {} cannot be measured without {}; going on without it\n",
               planned.step.remedy.name, needs);
  }
  if (!report.is_whole && std::ranges::none_of(report.steps, &PlanStep::awaits_twin)) return {};
  ERNSTFALL_CHECK(write_plan(request, subject, report));
  ERNSTFALL_TRY(const auto twin, start_lab_twin(request, subject, report));
  return measure_steps(request, subject, report, *twin);
}

Result<PlanSubject> read_subject(const PlanRequest& request) {
  PlanSubject subject;
  ERNSTFALL_TRY(subject.remedies, load_remedies(request.remedies));
  for (const Remedy& remedy : subject.remedies.all) ERNSTFALL_CHECK(check_remedy(remedy, request));
  ERNSTFALL_TRY(subject.cluster, read_cluster(request.cluster));
  ERNSTFALL_CHECK(needs_of(subject.cluster));
  std::error_code ec;
  for (const std::string& folder : request.runs)
    if (!fs::is_directory(folder, ec))
      return fail(Errc::usage, "--runs {}: expected a folder of runs", folder);
  for (const std::string& pair : request.set) {
    const std::size_t equals = pair.find('=');
    if (equals == std::string::npos)
      return fail(Errc::usage, "--set {}: expected NAME=VALUE", pair);
    subject.set[pair.substr(0, equals)] = pair.substr(equals + 1);
  }
  ERNSTFALL_TRY(subject.variables, variables_of(subject.cluster, subject.set));
  return subject;
}

}  // namespace

Result<PlanReport> list_steps(const PlanRequest& request, const PlanSubject& subject) {
  ERNSTFALL_TRY(const auto chosen,
                choose_remedies(subject.remedies, request.only, request.without));
  PlanReport report;
  report.cluster = subject.cluster.name;
  report.variables = subject.variables;
  report.target_ms = to_ms(request.target.count());
  report.is_whole = request.only.empty();
  for (const Remedy& remedy : subject.remedies.all) {
    PlanStep planned{fit_remedy(remedy, subject.remedies, subject.variables)};
    planned.folder = fmt::format("{}-{}", report.steps.size() + 1, remedy.name);
    if (!planned.step.fits())
      planned.state = StepState::does_not_fit;
    else if (!contains(chosen, remedy.name))
      planned.state = StepState::left_out;
    report.steps.push_back(std::move(planned));
  }
  return report;
}

void leave_out_dependents(PlanReport& report) {
  const auto name = [](const PlanStep& planned) { return planned.step.remedy.name; };
  for (PlanStep& planned : report.steps)
    for (const std::string& need : planned.step.remedy.needs) {
      const PlanStep* needed = find_by(report.steps, name, need);
      if (planned.state != StepState::unproven || needed->is_recommended() ||
          needed->state == StepState::in_place)
        continue;
      planned.state = StepState::left_out;
      planned.detail = need;
    }
}

Result<ExitCode> plan_cluster(const PlanRequest& request) {
  ERNSTFALL_TRY(PlanSubject subject, read_subject(request));
  if (subject.cluster.is_in_docker())
    return fail(Errc::usage, "the changes of a plan need DRBD, which nodes in Docker do not have");
  ERNSTFALL_TRY(PlanReport report, list_steps(request, subject));
  if (request.folder.empty() && !request.dry_run)
    return fail(Errc::usage, "--output: expected a folder for the runs");
  if (!request.dry_run)
    ERNSTFALL_CHECK(ask_nodes_in_child(request, subject, report));
  else if (const Status asked = ask_nodes(request, subject, report); !asked)
    report.not_asked = to_string(asked.error());
  leave_out_dependents(report);
  note_twin_needs(request, subject, report);
  if (!request.dry_run) ERNSTFALL_CHECK(measure_on_twin(request, subject, report));
  request.output.print(report);
  if (!request.folder.empty()) {
    ERNSTFALL_TRY(const fs::path page, write_plan(request, subject, report));
    request.output.print_path(page);
  }
  if (!request.dry_run) return exit_code_for(report);
  return report.not_asked.empty() ? ExitCode::pass : ExitCode::inconclusive;
}

}  // namespace ernstfall

// plan: reads the cluster and the remedies, lists the steps, and has them measured.
#include "harness/workflows/plan/plan.h"

#include "harness/core/lists.h"
#include "harness/core/units.h"
#include "harness/launch/scenario_check.h"
#include "harness/process/process.h"
#include "harness/workflows/plan/twin.h"

namespace ernstfall {
namespace {

namespace fs = std::filesystem;

constexpr Nanos kParseScriptMax = std::chrono::seconds(60);

// A script without `undo` would else be found out when somebody needs the way back.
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

Status measure_on_twin(const PlanRequest& request, const PlanSubject& subject, Ladder& ladder) {
  for (const Rung& rung : ladder.rungs)
    for (const std::string& name : rung.step.remedy.proven_by)
      if (const fs::path folder = scenario_folder({}, request.scenarios);
          rung.is_recommended() && !contains(yaml_files(folder), folder / (name + ".yaml")))
        return fail(Errc::usage, "{} is proven by the scenario {}, which is not in {}",
                    rung.step.remedy.name, name, folder.string());
  if (!ladder.is_whole && !contains(ladder.rungs, &Rung::state, RungState::unproven)) return {};
  ERNSTFALL_CHECK(write_plan(request, subject, ladder));
  ERNSTFALL_TRY(PlanTwin twin, start_lab_twin(request, subject, ladder));
  return measure_steps(request, subject, ladder, twin);
}

}  // namespace

Result<PlanSubject> read_subject(const PlanRequest& request) {
  PlanSubject subject;
  ERNSTFALL_TRY(subject.remedies, load_remedies(request.remedies));
  for (const Remedy& remedy : subject.remedies.all) ERNSTFALL_CHECK(check_remedy(remedy, request));
  ERNSTFALL_TRY(subject.cluster, read_cluster(request.cluster));
  ERNSTFALL_CHECK(needs_of(subject.cluster));
  Variables set;
  for (const std::string& pair : request.set) {
    const std::size_t equals = pair.find('=');
    if (equals == std::string::npos)
      return fail(Errc::usage, "--set {}: expected NAME=VALUE", pair);
    set[pair.substr(0, equals)] = pair.substr(equals + 1);
  }
  ERNSTFALL_TRY(subject.variables, variables_of(subject.cluster, set));
  return subject;
}

Result<Ladder> list_steps(const PlanRequest& request, const PlanSubject& subject) {
  ERNSTFALL_TRY(const auto chosen,
                choose_remedies(subject.remedies, request.only, request.without));
  Ladder ladder;
  ladder.cluster = subject.cluster.name;
  ladder.target_ms = to_ms(request.target.count());
  ladder.is_whole = request.only.empty();
  for (const Remedy& remedy : subject.remedies.all) {
    Rung rung{fit_remedy(remedy, subject.remedies, subject.variables)};
    rung.folder = fmt::format("{}-{}", ladder.rungs.size() + 1, remedy.name);
    if (!rung.step.fits())
      rung.state = RungState::does_not_fit;
    else if (!contains(chosen, remedy.name))
      rung.state = RungState::left_out;
    ladder.rungs.push_back(std::move(rung));
  }
  return ladder;
}

void leave_out_dependents(Ladder& ladder) {
  const auto name = [](const Rung& rung) { return rung.step.remedy.name; };
  for (Rung& rung : ladder.rungs)
    for (const std::string& need : rung.step.remedy.needs) {
      const Rung* needed = find_by(ladder.rungs, name, need);
      if (rung.state != RungState::unproven || needed->is_recommended() ||
          needed->state == RungState::in_place)
        continue;
      rung.state = RungState::left_out;
      rung.detail = need;
    }
}

Result<ExitCode> plan_cluster(const PlanRequest& request) {
  ERNSTFALL_TRY(const PlanSubject subject, read_subject(request));
  ERNSTFALL_TRY(Ladder ladder, list_steps(request, subject));
  if (request.folder.empty() && !request.dry_run)
    return fail(Errc::usage, "--output: expected a folder for the runs");
  if (!request.dry_run)
    ERNSTFALL_CHECK(ask_nodes_in_child(request, subject, ladder));
  else if (const Status asked = ask_nodes(subject, ladder); !asked)
    ladder.not_asked = to_string(asked.error());
  leave_out_dependents(ladder);
  if (!request.dry_run) ERNSTFALL_CHECK(measure_on_twin(request, subject, ladder));
  request.output.print(ladder);
  if (!request.folder.empty()) {
    ERNSTFALL_TRY(const fs::path page, write_plan(request, subject, ladder));
    request.output.print_path(page);
  }
  if (!request.dry_run) return exit_code_for(ladder);
  return ladder.not_asked.empty() ? ExitCode::pass : ExitCode::inconclusive;
}

}  // namespace ernstfall

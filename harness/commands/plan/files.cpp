// files: writes the page of a plan, and the scripts of its steps.
#include "harness/analysis/remedy/steps.h"
#include "harness/commands/plan/plan.h"
#include "harness/foundation/core/lists.h"
#include "harness/input/cluster/stored_cluster.h"

namespace ernstfall {
namespace {

namespace fs = std::filesystem;

void remove_step_files(const fs::path& folder) {
  std::error_code ec;
  for (const auto& file : fs::directory_iterator(folder, ec))
    if (file.path().filename() == kStepClusterFile ||
        read_file(file.path()).value_or("").starts_with(kScriptHead))
      fs::remove(file.path(), ec);
  fs::remove(folder, ec);
}

// Those of a step that is left out may be the rollback of one that was taken in part, so they stay.
void clear_earlier_files(const fs::path& files, const PlanReport& report) {
  std::vector<fs::path> earlier;
  std::error_code ec;
  for (const auto& entry : fs::directory_iterator(files, ec))
    if (entry.is_directory(ec)) earlier.push_back(entry.path());
  for (const PlanStep& planned : report.steps)
    for (const fs::path& folder : earlier) {
      // A new remedy changes the numbers of those after it.
      const std::string name = folder.filename().string();
      if (name.substr(name.find('-') + 1) != planned.step.remedy.name) continue;
      if (planned.state == StepState::in_place)
        fs::rename(folder, files / planned.folder, ec);
      else if (planned.state != StepState::left_out && planned.state != StepState::does_not_fit)
        remove_step_files(folder);
    }
}

}  // namespace

Status write_step_files(const fs::path& folder, const Step& step, const Cluster& cluster,
                        const Variables& variables, const Cluster& after) {
  ERNSTFALL_CHECK(make_directories(folder));
  for (const StepScript& script : step.all_scripts())
    ERNSTFALL_CHECK(write_file_atomic(folder / script.file, script.text));
  if (!step.scripts.empty())
    ERNSTFALL_CHECK(write_file_atomic(
        folder / kStepScriptFile, step_script(step, cluster, variables, own_program().string())));
  // It replaces the owner's file, so it has the steps whole.
  const std::string text = dump_cluster(after);
  if (text == dump_cluster(with_masked_steps(after)))
    return write_file_atomic(folder / kStepClusterFile, text);
  return write_file_atomic(folder / kStepClusterFile, text, kPrivateMode);
}

Result<fs::path> write_plan(const PlanRequest& request, const PlanSubject& subject,
                            const PlanReport& report) {
  const fs::path files = fs::path(request.folder) / "files";
  ERNSTFALL_CHECK(make_directories(files));
  clear_earlier_files(files, report);
  std::vector<std::string> taken;
  Cluster after = subject.cluster;
  for (const PlanStep& planned : report.steps) {
    // Today's scripts can roll back what an earlier plan's have done, and do it better.
    std::error_code ec;
    const bool was_taken = planned.state == StepState::in_place &&
                           (planned.is_recorded || fs::exists(files / planned.folder, ec)) &&
                           !planned.step.scripts.empty();
    if (was_taken) taken.push_back(planned.folder);
    if (!planned.is_recommended() && !was_taken) continue;
    after = cluster_after(planned.step.remedy, after, subject.variables);
    ERNSTFALL_CHECK(write_step_files(files / planned.folder, planned.step, subject.cluster,
                                     subject.variables, after));
  }
  ERNSTFALL_CHECK(write_file_atomic(files / "README.md",
                                    render_instructions(report, request.output.language, taken)));
  return write_report(request.folder, "plan", report, request.output.language);
}

}  // namespace ernstfall

// files: writes the page of a plan, and the scripts of its steps.
#include "harness/core/lists.h"
#include "harness/remedy/step_script.h"
#include "harness/workflows/plan/plan.h"

namespace ernstfall {
namespace {

namespace fs = std::filesystem;

Status write_step_files(const fs::path& folder, const Step& step, const Cluster& after) {
  ERNSTFALL_CHECK(make_directories(folder));
  for (const StepCommand& command : step.commands(false))
    ERNSTFALL_CHECK(write_file_atomic(folder / command.script->file, command.script->text));
  if (!step.scripts.empty())
    ERNSTFALL_CHECK(write_file_atomic(folder / kStepScriptFile,
                                      step_script(step, after, own_program().string())));
  return write_file_atomic(folder / "cluster.yaml", dump_cluster(after));
}

void remove_step_files(const fs::path& folder) {
  std::error_code ec;
  for (const auto& file : fs::directory_iterator(folder, ec))
    if (file.path().filename() == "cluster.yaml" ||
        read_file(file.path()).value_or("").starts_with(kScriptHead))
      fs::remove(file.path(), ec);
  fs::remove(folder, ec);
}

// Those of a step that is left out may be the way back of one that was taken in part, so they stay.
void clear_earlier_files(const fs::path& files, const Ladder& ladder) {
  std::vector<fs::path> earlier;
  std::error_code ec;
  for (const auto& entry : fs::directory_iterator(files, ec))
    if (entry.is_directory(ec)) earlier.push_back(entry.path());
  for (const Rung& rung : ladder.rungs)
    for (const fs::path& folder : earlier) {
      // A new remedy changes the numbers of those after it.
      const std::string name = folder.filename().string();
      if (name.substr(name.find('-') + 1) != rung.step.remedy.name) continue;
      if (rung.state == RungState::in_place)
        fs::rename(folder, files / rung.folder, ec);
      else if (rung.state != RungState::left_out && rung.state != RungState::does_not_fit)
        remove_step_files(folder);
    }
}

}  // namespace

Result<fs::path> write_plan(const PlanRequest& request, const PlanSubject& subject,
                            const Ladder& ladder) {
  const fs::path files = fs::path(request.folder) / "files";
  ERNSTFALL_CHECK(make_directories(files));
  clear_earlier_files(files, ladder);
  std::vector<std::string> taken;
  Cluster after = subject.cluster;
  for (const Rung& rung : ladder.rungs) {
    // Today's scripts can roll back what an earlier plan's have done, and do it better.
    std::error_code ec;
    const bool was_taken = rung.state == RungState::in_place &&
                           fs::exists(files / rung.folder, ec) && !rung.step.scripts.empty();
    if (was_taken) taken.push_back(rung.folder);
    if (!rung.is_recommended() && !was_taken) continue;
    after = cluster_after(rung.step.remedy, after, subject.variables);
    ERNSTFALL_CHECK(write_step_files(files / rung.folder, rung.step, after));
  }
  ERNSTFALL_CHECK(write_file_atomic(files / "README.md",
                                    render_instructions(ladder, request.output.language, taken)));
  return write_report(request.folder, "plan", ladder, request.output.language);
}

}  // namespace ernstfall

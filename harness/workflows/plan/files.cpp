// files: writes the page of a plan, and the scripts of its steps.
#include "harness/core/lists.h"
#include "harness/workflows/plan/plan.h"

namespace ernstfall {
namespace {

namespace fs = std::filesystem;

Status write_step_files(const fs::path& folder, const Step& step, const Cluster& after) {
  ERNSTFALL_CHECK(make_directories(folder));
  for (const StepCommand& command : step.commands(false))
    ERNSTFALL_CHECK(write_file_atomic(folder / command.script->file, command.script->text));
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

// An earlier plan's files may be the way back of a step that was taken, wholly or in part, so only
// those go that are written anew or that the twin has spoken against. Returns the folders of the
// steps that are in place.
std::vector<std::string> clear_earlier_files(const fs::path& files, const Ladder& ladder) {
  std::vector<std::string> earlier;
  std::error_code ec;
  for (const auto& entry : fs::directory_iterator(files, ec))
    if (entry.is_directory(ec)) earlier.push_back(entry.path().filename().string());
  // A new remedy changes the numbers of those after it.
  const auto unnumbered = [](const std::string& name) { return name.substr(name.find('-') + 1); };
  std::vector<std::string> taken;
  for (const Rung& rung : ladder.rungs)
    for (const std::string& folder : earlier) {
      if (unnumbered(folder) != rung.step.remedy.name) continue;
      if (rung.state == RungState::in_place) {
        fs::rename(files / folder, files / rung.folder, ec);
        taken.push_back(rung.folder);
      } else if (rung.state != RungState::left_out && rung.state != RungState::does_not_fit) {
        remove_step_files(files / folder);
      }
    }
  return taken;
}

}  // namespace

Result<fs::path> write_plan(const PlanRequest& request, const PlanSubject& subject,
                            const Ladder& ladder) {
  const fs::path files = fs::path(request.folder) / "files";
  ERNSTFALL_CHECK(make_directories(files));
  const std::vector<std::string> taken = clear_earlier_files(files, ladder);
  Cluster after = subject.cluster;
  for (const Rung& rung : ladder.rungs) {
    if (!rung.is_recommended()) continue;
    after = cluster_after(rung.step.remedy, after, subject.variables);
    ERNSTFALL_CHECK(write_step_files(files / rung.folder, rung.step, after));
  }
  ERNSTFALL_CHECK(write_file_atomic(files / "README.md",
                                    render_instructions(ladder, request.output.language, taken)));
  return write_report(request.folder, "plan", ladder, request.output.language);
}

}  // namespace ernstfall

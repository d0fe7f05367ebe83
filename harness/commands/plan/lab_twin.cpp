// lab_twin: starts the lab of a plan, and runs the scripts of its steps there.
#include <cmath>

#include "harness/analysis/remedy/steps.h"
#include "harness/analysis/twin/plan_topology.h"
#include "harness/analysis/twin/twin.h"
#include "harness/commands/plan/twin.h"
#include "harness/commands/setup/twin_lab.h"
#include "harness/execution/inject/executor.h"
#include "harness/foundation/core/environment.h"
#include "harness/foundation/core/hash.h"
#include "harness/foundation/core/lists.h"
#include "harness/input/cluster/pods_runbook.h"
#include "lab/hoster/hoster.h"
#include "lab/lab.h"
#include "lab/life/files.h"
#include "lab/store.h"

namespace ernstfall {
namespace {

namespace fs = std::filesystem;

constexpr Nanos kStepScriptMax = std::chrono::minutes(10);
constexpr Nanos kWholeStepMax = std::chrono::hours(1);
constexpr const char* kDrbdNineVariable = "ERNSTFALL_DRBD9";
constexpr const char* kReactorVariable = "ERNSTFALL_DRBD_REACTOR";

// Empty unless the environment variable names something that exists.
fs::path supplied_by(const char* variable) {
  const fs::path path = environment_value(variable);
  std::error_code ec;
  return fs::exists(path, ec) ? path : fs::path();
}

// As a comment for the twin's topology: with another program the lab is made anew.
std::string reactor_identity() {
  const auto program = read_file(supplied_by(kReactorVariable), 1ULL << 30U);
  return program ? "# drbd-reactor: " + sha256_hex(*program) + "\n" : "";
}

bool names_own_modules(const PlanRequest& request, const Cluster& cluster) {
  if (!request.cluster.file.empty()) return false;
  const auto lab = LabStore::open(cluster.name).and_then(&LabStore::topology);
  return lab && !lab->drbd_modules.empty();
}

// A lab is copied with all that its topology has; a real cluster as far as its nodes tell.
Result<fs::path> model_of(const PlanRequest& request, const Cluster& cluster) {
  if (!request.cluster.file.empty()) return write_twin(request.cluster.file);
  ERNSTFALL_TRY(const LabStore store, LabStore::open(cluster.name));
  return store.topology_file();
}

// A round trip differs a little each time it is measured, so only its magnitude counts.
std::string copied_identity(const Cluster& cluster, const PlanReport& report, const Topology& lab) {
  return fmt::format("{} {} {}", lab.drbd_bytes, cluster.drbd ? cluster.drbd->line_bits_per_s : 0,
                     std::ilogb(std::max(1.0, report.round_trip_ms.value_or(0))));
}

TwinWishes wishes_of(const std::string& name, const Cluster& cluster, const PlanReport& report,
                     bool small) {
  TwinWishes wishes{name,
                    cluster.drbd ? cluster.drbd->line_bits_per_s : 0,
                    report.round_trip_ms,
                    small ? std::nullopt : report.volume_bytes,
                    {}};
  wishes.has_hoster = report.variables.at("hoster") != "none";
  wishes.needs_nat = report.variables.at("durable_by") == "flush";
  for (const PlanStep& planned : report.steps)
    if (planned.is_recommended() || planned.state == StepState::in_place)
      for (const RemedyPart& part : planned.step.remedy.parts)
        wishes.packages.insert(part.packages.begin(), part.packages.end());
  return wishes;
}

// The same nodes have the same jobs as in the real cluster.
Result<Variables> twin_variables(const PlanSubject& subject, const Cluster& twin,
                                 const Topology& lab) {
  const bool is_routed = lab.hoster && subject.variables.at("hoster") != "none";
  // A twin never calls the real hoster.
  Variables set{{"service_address", is_routed ? lab.hoster->address : spare_address(lab)},
                {"hoster_url", lab.hoster_url()}};
  for (const std::string& name : setting_variables()) set[name] = subject.variables.at(name);
  const std::vector<Node>& real = subject.cluster.nodes;
  for (const std::string& name : node_variables())
    if (const auto found = subject.variables.find(name); found != subject.variables.end()) {
      const auto index =
          static_cast<std::size_t>(subject.cluster.find_node(found->second) - real.data());
      if (twin.nodes.size() == real.size()) set[name] = twin.nodes[index].name;
    }
  return variables_of(twin, set);
}

// It may be a key, so it travels on standard input.
Status copy_between(Remote& from, Remote& to, const std::string& path,
                    const std::stop_token& stop) {
  const Deadline deadline = Deadline::after(kStepScriptMax);
  ERNSTFALL_TRY(const std::string content, exec_ok(from, {"cat", "--", path}, deadline, stop));
  ERNSTFALL_TRY(
      const ExecResult said,
      to.exec({{"install", "-D", "-m", "600", "/dev/stdin", path}, content}, deadline, stop));
  return said.ok() ? Status() : fail(Errc::io, "{}: {}", path, said.summary());
}

class LabTwin : public PlanTwin {
 public:
  using PlanTwin::PlanTwin;
  ~LabTwin() override { warn_on(lab_down(plain_.name, !keeps_disks_)); }

  Status reset() override {
    ERNSTFALL_TRY(const ProcessResult said, run_own({"lab", "reset", "--lab", plain_.name},
                                                    std::chrono::minutes(10), Traced::no));
    return said.ok() ? Status() : fail(Errc::unreachable, "{}", trim(said.err));
  }

  // The twin runs the same step.sh as the owner will, with its proof and its rollback.
  Status take(const Step& step, const std::stop_token& stop) override {
    if (step.scripts.empty()) return {};
    fmt::print(stderr, "plan: {}: applying the change\n", step.remedy.name);
    ERNSTFALL_TRY(const auto nodes, NodeSet::open(plain_));
    for (const StepScript& script : step.scripts)
      for (const auto& [path, from] : script.copies)
        ERNSTFALL_CHECK(
            copy_between(*nodes->remote(from), *nodes->remote(script.node), path, stop));
    ERNSTFALL_TRY(const LabStore store, LabStore::open(plain_.name));
    const fs::path folder = store.file("steps") / step.remedy.name;
    ERNSTFALL_CHECK(write_step_files(folder, step, plain_, variables_, plain_));
    ERNSTFALL_TRY(const ProcessResult said,
                  run_process({{"sh", (folder / kStepScriptFile).string(), "apply"}},
                              Deadline::after(kWholeStepMax), stop));
    if (said.ok()) return {};
    constexpr std::string_view kFailed = "\nFAILED: ";
    const std::size_t at = said.out.rfind(kFailed);
    if (at == std::string::npos) return fail(Errc::protocol, "{}", said.summary());
    return fail(Errc::protocol, "{}", split(said.out.substr(at + kFailed.size()), '\n').front());
  }

  // Resizing the activity log empties it, and the next resync would look shorter than it is.
  Status age(const std::stop_token& stop) override {
    ERNSTFALL_TRY(const auto nodes, NodeSet::open(plain_));
    const Argv fill_log{"sh", "-c", refill_activity_log()};
    if (variables_.contains("primary"))
      ERNSTFALL_CHECK(exec_ok(*nodes->remote(variables_.at("primary")), fill_log,
                              Deadline::after(kStepScriptMax), stop));
    return {};
  }

  // A hoster's route does not move back by itself, and may move only once in minutes. Without this,
  // a run would miss the ingress that has the route, or measure the pause after the run before it.
  Status prepare_run(const std::stop_token& stop) override {
    ERNSTFALL_TRY(const LabStore store, LabStore::open(plain_.name));
    ERNSTFALL_TRY(const Topology lab, store.topology());
    return restore_route(store, lab, stop);
  }
};

}  // namespace

void note_twin_needs(const PlanRequest& request, const PlanSubject& subject, PlanReport& report) {
  for (PlanStep& planned : report.steps) {
    if (planned.step.remedy.name != "drbd-reactor" ||
        (planned.state != StepState::unproven && planned.state != StepState::in_place))
      continue;
    if (supplied_by(kDrbdNineVariable).empty() && !names_own_modules(request, subject.cluster))
      planned.twin_needs.emplace_back(kDrbdNineVariable);
    if (supplied_by(kReactorVariable).empty()) planned.twin_needs.emplace_back(kReactorVariable);
  }
}

Result<std::unique_ptr<PlanTwin>> start_lab_twin(const PlanRequest& request,
                                                 const PlanSubject& subject,
                                                 const PlanReport& report) {
  const std::string name = twin_name(subject.cluster, TwinUse::plan);
  ERNSTFALL_TRY(const fs::path model, model_of(request, subject.cluster));
  ERNSTFALL_TRY(const std::string text,
                topology_for_plan(model, wishes_of(name, subject.cluster, report, request.small)));
  const fs::path file = fs::absolute(request.folder) / "twin.yaml";
  ERNSTFALL_CHECK(write_file_atomic(file, text));
  ERNSTFALL_TRY(const Topology lab, load_topology(file, programs_in_environment()));
  const std::string reactor = lab.drbd_nine ? reactor_identity() : "";
  if (!reactor.empty()) ERNSTFALL_CHECK(write_file_atomic(file, text + reactor));
  // One that an earlier plan left running has its steps in it; its snapshot has none.
  if (LabStore::open(name)) ERNSTFALL_CHECK(lab_down(name, false));
  fmt::print(stderr, "plan: starting the staging copy, lab {}\n", name);
  ERNSTFALL_TRY(Cluster twin, start_twin(name, file, subject.cluster));
  if (twin.runbook && !has_runbook(subject.cluster)) twin.runbook = {{}, {}, twin.runbook->repair};
  ERNSTFALL_TRY(Variables variables, twin_variables(subject, twin, lab));
  ERNSTFALL_TRY(const std::string original, read_file(model));
  return std::make_unique<LabTwin>(
      subject, twin, variables,
      original + (lab.runs_opencloud ? "opencloud" : "") + (lab.drbd_nine ? "9" : "") + reactor +
          (request.cluster.file.empty() ? "" : copied_identity(subject.cluster, report, lab)));
}

}  // namespace ernstfall

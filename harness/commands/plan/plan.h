// plan: what the parts of `ernstfall plan` share.
#pragma once

#include "harness/analysis/plan/plan_report.h"
#include "harness/commands/run/one_run.h"
#include "harness/execution/inject/executor.h"
#include "harness/execution/path/path.h"

namespace ernstfall {

struct PlanRequest {
  const World* world = &real_world();
  ClusterOption cluster;
  std::string folder = "plan";
  std::string remedies;   // a folder with the owner's own
  std::string scenarios;  // see scenario_folder()
  std::vector<std::string> only;
  std::vector<std::string> without;
  std::vector<std::string> set;   // "NAME=VALUE"
  std::vector<std::string> runs;  // further folders of runs on the real cluster
  Nanos target = std::chrono::seconds(60);
  bool dry_run = false;
  bool small = false;
  Output output;
};

// The real cluster, and the remedies for it.
struct PlanSubject {
  Cluster cluster;
  Remedies remedies;
  Variables variables;  // asking the nodes completes them
  Variables set = {};   // those of --set
};

// The whole of `ernstfall plan`. Call while the process still has one thread.
Result<ExitCode> plan_cluster(const PlanRequest& request);

Result<PlanReport> list_steps(const PlanRequest& request, const PlanSubject& subject);
// What the real nodes add to the variables. It only reads, and fails if the Primary does not answer.
Result<ToldByNodes> ask_for_variables(const PlanSubject& subject, const NodeSet& nodes,
                                      const UserPath& path, const std::stop_token& stop);
// Completes the variables by what the real nodes say, lists the steps anew, and notes the rest.
Status ask_nodes(const PlanRequest& request, PlanSubject& subject, PlanReport& report);
Status ask_nodes_in_child(const PlanRequest& request, PlanSubject& subject, PlanReport& report);
// Leaves out each open step that needs one which is neither in place nor recommended.
void leave_out_dependents(PlanReport& report);
// `cluster` is the one before any step, and `after` the one that the folder gets as its file.
Status write_step_files(const std::filesystem::path& folder, const Step& step,
                        const Cluster& cluster, const Variables& variables, const Cluster& after);
// The page, and the files of the recommended steps. Returns the page's path.
Result<std::filesystem::path> write_plan(const PlanRequest& request, const PlanSubject& subject,
                                         const PlanReport& report);

}  // namespace ernstfall

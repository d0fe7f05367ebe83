// twin: a lab like the cluster, to which the steps of a plan are applied.
#pragma once

#include <functional>
#include <memory>

#include "harness/commands/plan/plan.h"

namespace ernstfall {

// Knows which steps its machines should have, and which they have. Tests have simulated machines.
class PlanTwin {
 public:
  PlanTwin(const PlanSubject& subject, Cluster cluster, Variables variables, std::string identity);
  PlanTwin(const PlanTwin&) = delete;
  PlanTwin& operator=(const PlanTwin&) = delete;
  virtual ~PlanTwin() = default;

  // Both are cheap: the machines follow in catch_up(), which a resumed plan need not call.
  void add(const Remedy& remedy);
  void drop_last();
  void distrust() { must_reset_ = true; }  // a run has left it broken
  // If the last step is still to be taken, `around_last` gets the call that takes it.
  using Around = std::function<Status(const std::function<Status()>& take)>;
  Status catch_up(const std::stop_token& stop, const Around& around_last = {});
  // Takes back what an earlier run has left outside of the machines.
  virtual Status prepare_run(const std::stop_token& /*stop*/) { return {}; }
  bool has_begun_last() const { return applied_ == steps_.size(); }

  Cluster cluster() const;       // with every step that was added
  std::string identity() const;  // changes with the topology and with any of their scripts
  void keep_disks() { keeps_disks_ = true; }  // so that a resumed plan starts sooner

 protected:
  const Cluster plain_;  // without any step
  const Variables variables_;
  bool keeps_disks_ = false;

 private:
  virtual Status reset() = 0;  // to the state without any step
  virtual Status take(const Step& step, const std::stop_token& stop) = 0;
  // After a step, makes the machines like ones that have had it for long.
  virtual Status age(const std::stop_token& /*stop*/) { return {}; }

  const PlanSubject& subject_;
  std::string identity_;
  std::vector<Step> steps_;
  std::size_t applied_ = 0;
  bool must_reset_ = false;
};

// Notes the programs that the user has to supply before a twin can take a step.
void note_twin_needs(const PlanRequest& request, const PlanSubject& subject, PlanReport& report);
// Starts a lab as the cluster is without any remedy, and enters its network. It stops with the twin.
Result<std::unique_ptr<PlanTwin>> start_lab_twin(const PlanRequest& request,
                                                 const PlanSubject& subject,
                                                 const PlanReport& report);
// Measures the twin as it is and after each step, and writes the plan each time.
Status measure_steps(const PlanRequest& request, const PlanSubject& subject, PlanReport& report,
                     PlanTwin& twin);

}  // namespace ernstfall

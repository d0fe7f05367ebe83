// plan_twin: a lab like the cluster, to which the steps of a plan are applied.
#pragma once

#include <memory>

#include "harness/cli/plan.h"

namespace ernstfall::cli {

class PlanTwin {
 public:
  // Starts it as the cluster is without any remedy, and enters its network. Stopped when destroyed.
  static Result<std::unique_ptr<PlanTwin>> start(const PlanRequest& request,
                                                 const PlanSubject& subject, const Ladder& ladder);
  PlanTwin(const PlanSubject& subject, Cluster cluster, Variables variables, std::string identity);
  PlanTwin(const PlanTwin&) = delete;
  PlanTwin& operator=(const PlanTwin&) = delete;
  ~PlanTwin();

  // Both are cheap: the machines follow in catch_up(), which a resumed plan need not call.
  void add(const Remedy& remedy);
  void drop_last();
  void distrust() { must_reset_ = true; }  // a run has left it broken
  Status catch_up(const std::stop_token& stop);
  bool has_begun_last() const { return applied_ == steps_.size(); }

  Cluster cluster() const;       // with every step that was added
  std::string identity() const;  // changes with the topology and with any of their scripts
  void keep_disks() { keeps_disks_ = true; }

 private:
  Status apply(const Step& step, const std::stop_token& stop) const;

  const PlanSubject& subject_;
  const Cluster plain_;
  const Variables variables_;
  const std::string identity_;
  std::vector<Step> steps_;
  std::size_t applied_ = 0;
  bool must_reset_ = false;
  bool keeps_disks_ = false;
};

}  // namespace ernstfall::cli

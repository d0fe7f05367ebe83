// twin: brings the machines to the steps that a plan has reached.
#include "harness/commands/plan/twin.h"

#include "harness/foundation/core/hash.h"

namespace ernstfall {

PlanTwin::PlanTwin(const PlanSubject& subject, Cluster cluster, Variables variables,
                   std::string identity)
    : plain_(std::move(cluster)),
      variables_(std::move(variables)),
      subject_(subject),
      identity_(std::move(identity)) {}

void PlanTwin::add(const Remedy& remedy) {
  steps_.push_back(fit_remedy(remedy, subject_.remedies, variables_));
}

void PlanTwin::drop_last() {
  steps_.pop_back();
  if (applied_ > steps_.size()) must_reset_ = true;
}

Status PlanTwin::catch_up(const std::stop_token& stop, const Around& around_last) {
  if (must_reset_) {
    fmt::print(stderr, "plan: resetting the staging copy\n");
    applied_ = 0;
    ERNSTFALL_CHECK(reset());
    must_reset_ = false;
  }
  while (applied_ < steps_.size()) {
    const Step& step = steps_[applied_++];
    if (!step.fits())
      return fail(Errc::unsupported, "the staging copy differs from the cluster in: {}",
                  join(step.lacks.empty() ? step.excluded_by : step.lacks, ", "));
    const auto take_it = [&] { return take(step, stop); };
    Status applied = around_last && has_begun_last() ? around_last(take_it) : take_it();
    if (applied) applied = age(stop);
    must_reset_ = !applied;
    ERNSTFALL_CHECK(applied);
  }
  return {};
}

Cluster PlanTwin::cluster() const {
  Cluster cluster = plain_;
  for (const Step& step : steps_)
    if (step.fits()) cluster = cluster_after(step.remedy, cluster, variables_);
  return cluster;
}

std::string PlanTwin::identity() const {
  std::string all = identity_;
  for (const std::string& name : setting_variables()) all += variables_.at(name);
  for (const Step& step : steps_) {
    all += step.remedy.name + subject_.remedies.common;
    for (const RemedyPart& part : step.remedy.parts) all += join(part.on, " ") + part.text;
  }
  for (const std::string& name : node_variables())
    if (variables_.contains(name)) all += variables_.at(name);
  return sha256_hex(all).substr(0, 6);
}

}  // namespace ernstfall

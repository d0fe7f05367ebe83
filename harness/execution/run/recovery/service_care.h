// service_care: sees to it that users are served when a run or `heal` ends.
//
// It asks on its own, and more patiently than a probe: a slow service is not restarted, and `inject`
// and `heal` have no probes. A health page alone is no proof, because it may work while uploads fail.
#pragma once

#include "harness/execution/facts/read_users.h"
#include "harness/execution/inject/journal.h"
#include "harness/execution/run/recovery/emergency.h"
#include "harness/execution/run/recovery/runbook_steps.h"

namespace ernstfall {

UserNeeds needs_of(ServiceProof wanted, const std::string& run_id, const Cluster& cluster);
// Which of `wanted` works now. An upload goes into the run's folder at the service.
ServiceProof prove_service(const NodeSet& nodes, const std::string& run_id, ServiceProof wanted,
                           const std::stop_token& stop);

// What has been done for the users so far, so that nothing is tried for ever.
struct CareSoFar {
  bool has_repaired = false;  // by the cluster file's repair steps
  int first_aids = 0;
  // With every node there, nothing has helped. A person may be at work now, so nothing more is done.
  bool has_given_up = false;

  bool has_tried() const { return has_repaired || first_aids > 0; }
};

class ServiceCare {
 public:
  struct Helpers {
    StepReport report;
    Say say;
    Adviser advise = no_first_aid;
  };
  // `patience`: the longest that the service gets to recover by itself; scaled already.
  ServiceCare(NodeSet& nodes, Journal& journal, JournalState run, Nanos patience, Helpers helpers,
              CareSoFar& so_far)
      : nodes_(nodes),
        journal_(journal),
        run_(std::move(run)),
        patience_(patience),
        helpers_(std::move(helpers)),
        so_far_(so_far) {}

  // How long a broken service is left alone.
  Nanos grace() const;
  void repair_after(Nanos time) { repair_after_ = time; }
  void on_turned_away(std::function<void(const Sight&)> note) { on_turned_away_ = std::move(note); }
  // Waits until `left_alone`, and asks from the nodes too. If users are cut off, it takes the repair
  // steps once, and then each step that the outage advice calls safe.
  UsersOutcome ensure_served(Deadline left_alone, const std::stop_token& stop);
  // For any wait in which users are cut off; it looks only every few seconds. True if it moved a pod.
  bool rescue_pods(const std::stop_token& stop);

 private:
  UsersState wait_until_served(Deadline deadline, const std::stop_token& stop);
  UsersState ask_nodes_too(const UserNeeds& needs, const Sight& here, const std::stop_token& stop);
  // These return whether there is more to try.
  bool repair(const std::vector<RemoteAction>& steps, UsersOutcome& outcome,
              const std::stop_token& stop);
  bool give_first_aid(bool is_allowed, UsersOutcome& outcome, const std::stop_token& stop);
  Deadline until_started() const;

  NodeSet& nodes_;
  Journal& journal_;
  JournalState run_;
  Nanos patience_;
  Helpers helpers_;
  CareSoFar& so_far_;
  std::function<void(const Sight&)> on_turned_away_;
  Nanos repair_after_ = nodes_.cluster().repair_after();
  int rescues_left_ = 3;
  Deadline next_rescue_ = Deadline::after({});
};

// "borg is switched off; curie does not answer"
Text absence_text(const std::vector<AbsentNode>& nodes);

// Empty if there is no answer, or no web service.
std::string ask_status_page(const NodeSet& nodes, const std::stop_token& stop);
// The fields of kinds::kProduct; empty unless the service has a status page.
nlohmann::json ask_product(const NodeSet& nodes, const std::stop_token& stop);

}  // namespace ernstfall

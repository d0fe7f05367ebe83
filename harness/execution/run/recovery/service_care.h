// service_care: sees to it that users are served when a run or `heal` ends.
//
// It asks on its own, and more patiently than a probe: a slow service is not restarted, and `inject`
// and `heal` have no probes. A health page alone is no proof, because it may work while uploads fail.
#pragma once

#include "harness/execution/facts/read_users.h"
#include "harness/execution/inject/journal.h"
#include "harness/execution/run/recovery/runbook_steps.h"

namespace ernstfall {

UserNeeds needs_of(ServiceProof wanted, const std::string& run_id, const Cluster& cluster);
// Which of `wanted` works now. An upload goes into the run's folder at the service.
ServiceProof prove_service(const NodeSet& nodes, const std::string& run_id, ServiceProof wanted,
                           const std::stop_token& stop);

class ServiceCare {
 public:
  // `patience`: the longest that the service gets to recover by itself; scaled already.
  ServiceCare(NodeSet& nodes, Journal& journal, JournalState run, Nanos patience, StepReport report,
              Say say)
      : nodes_(nodes),
        journal_(journal),
        run_(std::move(run)),
        patience_(patience),
        report_(std::move(report)),
        say_(std::move(say)) {}

  // How long a broken service is left alone.
  Nanos grace() const;
  void repair_after(Nanos time) { repair_after_ = time; }
  void on_turned_away(std::function<void(const Sight&)> note) { on_turned_away_ = std::move(note); }
  // Why users are not seen to be served; empty if they are. Waits until `left_alone`, asks from the
  // nodes too, and takes the repair steps if users are cut off, which it does only once.
  Text ensure_served(Deadline left_alone, const std::stop_token& stop);
  // For any wait in which users are cut off; it looks only every few seconds. True if it moved a pod.
  bool rescue_pods(const std::stop_token& stop);
  bool has_repaired() const { return repaired_; }
  // The service has moved, and may need another repair.
  void allow_another_repair() { repaired_ = false; }
  void count_as_repaired() { repaired_ = true; }

 private:
  Text wait_until_served(Deadline deadline, const std::stop_token& stop);
  Text ask_nodes_too(const UserNeeds& needs, const Sight& here, const std::stop_token& stop);

  NodeSet& nodes_;
  Journal& journal_;
  JournalState run_;
  Nanos patience_;
  StepReport report_;
  Say say_;
  std::function<void(const Sight&)> on_turned_away_;
  Nanos repair_after_ = nodes_.cluster().repair_after();
  bool repaired_ = false;
  int rescues_left_ = 3;
  Deadline next_rescue_ = Deadline::after({});
};

// Nothing at all was seen of the service, so the run still owes that look.
bool needs_another_look(const Text& trouble);

// Empty if there is no answer, or no web service.
std::string ask_status_page(const NodeSet& nodes, const std::stop_token& stop);
// The fields of kinds::kProduct; empty unless the service has a status page.
nlohmann::json ask_product(const NodeSet& nodes, const std::stop_token& stop);

}  // namespace ernstfall

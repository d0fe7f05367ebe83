// traffic: the probes and the recorded load of a run, started and stopped together.
#pragma once

#include <memory>
#include <stop_token>
#include <string>
#include <vector>

#include "harness/execution/inject/executor.h"
#include "harness/execution/load/canary.h"
#include "harness/execution/load/ledger.h"
#include "harness/execution/load/versioned_file.h"
#include "harness/execution/run/traffic/live_board.h"
#include "harness/foundation/core/say.h"
#include "harness/foundation/http/engine.h"
#include "harness/input/scenario/scenario.h"
#include "probes/reach_engine.h"

namespace ernstfall {

// Every node on which the replicated volume of a canary may be mounted.
std::vector<CanaryNode> canary_nodes(const NodeSet& nodes);

// The distinct paths a scenario's canaries write to; `heal` needs them for cleanup.
std::vector<std::string> canary_paths(const Scenario& scenario);

// The source of the scenario's load number `index`: "ledger.webdav", "ledger.webdav-2".
std::string writer_name(const LoadSpec& spec, std::size_t index);

// Destroying it stops everything, without an audit.
class Traffic {
 public:
  static Result<std::unique_ptr<Traffic>> start(const NodeSet& nodes, const Scenario& scenario,
                                                const std::string& run_id, LiveBoard& board,
                                                const std::stop_token& stop, const Say& say = {});
  // See Ledger::upload_busily(); the first ledger does it.
  void upload_busily(std::size_t clients, const std::stop_token& stop);
  void stop_load();
  // Only those with LoadSpec::spares_service.
  void stop_sparing_loads();
  bool spares_service() const { return !sparing_.empty(); }
  void ease_probes(bool eased) { probes_->ease(eased); }
  // Suspends block canary writes until resume_canary(), while the volume is moved.
  void pause_canary();
  void resume_canary();
  // Reads the paused canaries' blocks at the volume's current location. Unlike the final audit,
  // this sees the replica that took over, before it hands the volume back.
  Status audit_canary(Deadline deadline, const std::stop_token& stop);
  // Reads every recorded write back. Probes keep running. Waits are reported to `say` from several
  // threads.
  Status audit(Deadline deadline, const std::stop_token& stop, const Say& say = {});
  void stop_probes();
  // See keep_service_folder().
  Status keep_as_evidence(Deadline deadline);
  // Removes what the run wrote into the service and onto the volume; best effort. Not stoppable:
  // leftovers would stay with the users and block the next run.
  Status cleanup(Deadline deadline);

 private:
  Traffic(const NodeSet& nodes, std::string run_id, LiveBoard& board)
      : nodes_(nodes), run_id_(std::move(run_id)), board_(board) {}
  Status begin(const Scenario& scenario, const std::stop_token& stop, const Say& say);
  Status begin_canary(const LoadSpec& spec, std::size_t index, const std::stop_token& stop);

  // Probes and loads end before the engines that they use, and the board outlives all of them, so an
  // engine's last answers are still recorded.
  const NodeSet& nodes_;
  const std::string run_id_;
  LiveBoard& board_;
  std::unique_ptr<HttpEngine> http_;
  std::unique_ptr<ReachEngine> reach_;
  std::unique_ptr<ProbeRunner> probes_;
  std::vector<std::unique_ptr<Ledger>> ledgers_;
  std::vector<std::unique_ptr<VersionedFile>> versioned_files_;
  std::vector<std::unique_ptr<BlockCanary>> canaries_;
  std::vector<std::size_t> sparing_;  // indices of ledgers, and of their versioned files
  Thread upload_watch_;
};

}  // namespace ernstfall

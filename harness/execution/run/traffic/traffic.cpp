// traffic: the engines, the probes that ask through them, and the ledgers that write through them.
#include "harness/execution/run/traffic/traffic.h"

#include <algorithm>
#include <vector>

#include "harness/execution/faults/fault.h"
#include "harness/execution/run/traffic/upload_watch.h"
#include "harness/foundation/core/lists.h"
#include "harness/foundation/core/parallel.h"
#include "harness/foundation/core/threads.h"
#include "probes/probe.h"
#include "probes/service_folder.h"
#include "probes/service_turns.h"

namespace ernstfall {
namespace {

// Time allowed for cleanup after a failed start; scaled.
constexpr Nanos kGiveUpCleanup = std::chrono::seconds(5);

bool freezes_a_process(const Scenario& scenario) {
  return std::ranges::any_of(scenario.faults, [](const auto& fault) {
    const FaultType* const type = find_fault(fault.fault);
    return type != nullptr && type->traits.has(FaultTrait::process_hangs);
  });
}

bool uploads_files(const Scenario& scenario) {
  return scenario.writes_to_service() ||
         std::ranges::any_of(scenario.probes, [](const ProbeSpec& probe) {
           return stores_files({0, "", probe.probe, "", 0, 0});
         });
}

}  // namespace

Status Traffic::begin(const Scenario& scenario, const std::stop_token& stop, const Say& say) {
  ERNSTFALL_TRY(http_, nodes_.world().http(board_.clock()));
  ERNSTFALL_TRY(reach_, nodes_.world().reach(board_.clock()));
  const auto turns = ServiceTurns::among(scenario.probes, freezes_a_process(scenario));
  const auto turn_every = [&turns](Nanos period) {
    return turns ? turns->join_load(period) : ServiceTurn();
  };
  const ProbeContext context{
      board_,  nodes_.cluster(),
      run_id_, *http_,
      *reach_, [&nodes = nodes_](std::string_view node) { return nodes.remote(node); },
      stop,    say,
      true,    turns};
  ERNSTFALL_TRY(probes_,
                ProbeRunner::start(context, with_direct_pages(scenario.probes, nodes_.cluster())));
  for (std::size_t i = 0; i < scenario.loads.size(); ++i) {
    const LoadSpec& spec = scenario.loads[i];
    if (spec.on_volume) {
      ERNSTFALL_CHECK(begin_canary(spec, i, stop));
      continue;
    }
    const Nanos period = spec.rate_hz > 0 ? period_of(spec.rate_hz) : Nanos();
    ERNSTFALL_TRY(auto ledger, Ledger::start(board_, *http_, nodes_.cluster(), run_id_,
                                             writer_name(spec, i), spec, stop, turn_every(period)));
    ledgers_.push_back(std::move(ledger));
    ERNSTFALL_TRY(auto file, VersionedFile::start(board_, *http_, *nodes_.cluster().service,
                                                  run_id_, writer_name(spec, i) + ".versions", spec,
                                                  VersionedFile::pause_for(spec),
                                                  turn_every(VersionedFile::kTurnPeriod)));
    if (spec.spares_service) sparing_.push_back(versioned_files_.size());
    versioned_files_.push_back(std::move(file));
  }
  if (!nodes_.cluster().has_web_service() || !watches_service(scenario) || !uploads_files(scenario))
    return {};
  ERNSTFALL_TRY(upload_watch_, watch_uploads(board_, *http_, nodes_.cluster(), run_id_,
                                             turn_every(kUploadWatchLook)));
  return {};
}

Status Traffic::begin_canary(const LoadSpec& spec, std::size_t index, const std::stop_token& stop) {
  const Cluster& cluster = nodes_.cluster();
  CanarySettings settings;
  for (Nanos* limit : {&settings.ask, &settings.begin, &settings.find})
    *limit = cluster.scaled(*limit);
  ERNSTFALL_TRY(auto canary, BlockCanary::start(board_, canary_nodes(nodes_), run_id_,
                                                writer_name(spec, index), spec, settings, stop));
  canaries_.push_back(std::move(canary));
  return {};
}

void Traffic::upload_busily(std::size_t clients, const std::stop_token& stop) {
  if (!ledgers_.empty()) ledgers_.front()->upload_busily(clients, stop);
}

void Traffic::stop_load() {
  for (const auto& file : versioned_files_) file->stop();
  for (const auto& ledger : ledgers_) ledger->stop();
  for (const auto& canary : canaries_) canary->stop();
}

void Traffic::stop_sparing_loads() {
  for (const std::size_t index : sparing_) {
    versioned_files_[index]->stop();
    ledgers_[index]->stop_writing();
  }
}

void Traffic::pause_canary() {
  for (const auto& canary : canaries_) canary->pause();
}

void Traffic::resume_canary() {
  for (const auto& canary : canaries_) canary->resume();
}

Status Traffic::audit_canary(Deadline deadline, const std::stop_token& stop) {
  for (const auto& canary : canaries_) ERNSTFALL_CHECK(canary->audit(deadline, stop));
  return {};
}

// In parallel, so one ledger's slowest file does not use up the others' time.
Status Traffic::audit(Deadline deadline, const std::stop_token& stop, const Say& say) {
  Task canaries([&] { return audit_canary(deadline, stop); });
  ERNSTFALL_CHECK(
      at_once(ledgers_, [&](const auto& ledger) { return ledger->audit(deadline, stop, say); }));
  // The ledgers have waited for the service to answer.
  for (const auto& file : versioned_files_) file->audit(deadline, stop);
  return canaries.get();
}

void Traffic::stop_probes() {
  upload_watch_.stop();
  if (probes_) probes_->stop();
}

Status Traffic::keep_as_evidence(Deadline deadline) {
  return keep_service_folder(*http_, *nodes_.cluster().service, run_id_, deadline);
}

// The probes write into the same folder, so it is removed even when there is no ledger.
Status Traffic::cleanup(Deadline deadline) {
  std::vector<std::string> left;
  const auto note = [&left](const Status& removed) {
    if (!removed) left.push_back(to_string(removed.error()));
  };
  for (const auto& canary : canaries_) note(canary->cleanup(deadline, {}));
  if (const auto& service = nodes_.cluster().service)
    note(remove_service_folder(*http_, *service, run_id_, deadline, {}));
  if (!left.empty()) return fail(Errc::io, "{}", join(left, "; "));
  return {};
}

std::string writer_name(const LoadSpec& spec, std::size_t index) {
  return index == 0 ? spec.load : fmt::format("{}-{}", spec.load, index + 1);
}

std::vector<CanaryNode> canary_nodes(const NodeSet& nodes) {
  std::vector<CanaryNode> all;
  if (const auto& drbd = nodes.cluster().drbd)
    for (const std::string& name : drbd->nodes)
      if (Remote* remote = nodes.remote(name)) all.push_back({name, remote});
  return all;
}

std::vector<std::string> canary_paths(const Scenario& scenario) {
  std::vector<std::string> paths;
  for (const LoadSpec& load : scenario.loads) {
    if (!load.on_volume) continue;
    const auto path = load.params.find("path");
    if (path == load.params.end()) continue;
    const std::string& text = path->second.text;
    add_once(paths, text);
  }
  return paths;
}

Result<std::unique_ptr<Traffic>> Traffic::start(const NodeSet& nodes, const Scenario& scenario,
                                                const std::string& run_id, LiveBoard& board,
                                                const std::stop_token& stop, const Say& say) {
  std::unique_ptr<Traffic> traffic(new Traffic(nodes, run_id, board));
  const Status begun = traffic->begin(scenario, stop, say);
  if (begun) return traffic;
  traffic->stop_load();
  traffic->stop_probes();
  if (traffic->http_ && begun.error().code != Errc::auth)
    (void)traffic->cleanup(Deadline::after(nodes.cluster().scaled(kGiveUpCleanup)));
  return tl::unexpected(begun.error());
}

}  // namespace ernstfall

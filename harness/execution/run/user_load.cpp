// user_load: a scenario's `household` or `capacity`, on the nodes and the service of a run.
#include "harness/execution/load/capacity.h"
#include "harness/execution/load/household.h"
#include "harness/execution/load/node_counters.h"
#include "harness/execution/run/phases.h"
#include "harness/foundation/core/lists.h"
#include "harness/foundation/core/units.h"
#include "harness/foundation/history/kinds.h"
#include "harness/foundation/lang/stored.h"

namespace ernstfall {
namespace {

constexpr Nanos kReadCountersMax = std::chrono::seconds(10);  // scaled

// A node that a fault has cut off may still have the volume mounted, so the others are asked first.
Result<MountedVolume> find_volume(const RunContext& run, const Argv& targets,
                                  const std::stop_token& stop) {
  const DrbdConfig& drbd = run.cluster.drbd.value();
  for (const bool is_target : {false, true})
    for (const std::string& node : drbd.nodes)
      if (contains(targets, node) == is_target)
        if (auto volume = volume_on(run.cluster, node, *run.nodes.remote(node), stop))
          return volume;
  return fail_with(Errc::unreachable, {Msg::lim_not_mounted, {drbd.mount}});
}

void measure_capacity(RunContext& run, UserFiles& files, const std::stop_token& stop) {
  Argv nodes = pluck(run.cluster.nodes, &Node::name);
  const auto counters = [&] {
    const Argv said = in_parallel(nodes, [&](const std::string& node) {
      return read_counters(*run.nodes.remote(node), run.within(kReadCountersMax), stop);
    });
    std::map<std::string, std::string> all;
    for (std::size_t i = 0; i < nodes.size(); ++i) all[nodes[i]] = said[i];
    return all;
  };
  // Waiting for a silent node in every step would make the others look idle.
  for (const auto& [node, said] : counters())
    if (said.empty()) std::erase(nodes, node);
  const auto record = [&run](const nlohmann::json& step) {
    run.event(kinds::kCapacityStep, step);
    run.progress.note(fmt::format("{}, {} at once: {} in {}",
                                  step.at("uploads") == true ? "uploads" : "downloads",
                                  step.value("clients", 0), format_bytes(step.value("bytes", 0ULL)),
                                  format_duration(Nanos(step.value("took_ns", 0LL)))));
  };
  // What the probes cost a busy node would be missing from its capacity.
  run.traffic->ease_probes(true);
  raise_load(files, run.scenario.capacity.value(), run.volume, counters, record, stop);
  run.traffic->ease_probes(false);
}

Status load_service(RunContext& run, const Argv& targets, Deadline until,
                    const std::stop_token& stop) {
  if (run.scenario.capacity) {
    if (!run.service_stable()) return fail_with(Errc::unreachable, Msg::cap_not_served);
    ERNSTFALL_TRY(run.volume, find_volume(run, targets, stop));
  }
  ERNSTFALL_TRY(const auto http, run.nodes.world().http(run.clock));
  ERNSTFALL_TRY(const auto files,
                UserFiles::of_run(*http, run.cluster, run.volume, run.id(), stop));
  run.touched = true;
  const auto record = [&run](const nlohmann::json& upload) {
    run.event(kinds::kHouseholdUpload, upload);
  };
  run.progress.note(run.scenario.household ? "uploading the workload profile's files"
                                           : "raising the load step by step");
  if (run.scenario.household)
    upload_like_household(*files, *run.scenario.household, run.volume.free_bytes, until, record,
                          stop);
  else
    measure_capacity(run, *files, stop);
  return {};
}

}  // namespace

bool prepare_user_load(RunContext& run) {
  const Result<MountedVolume> volume = find_volume(run, {}, run.stop);
  if (volume)
    run.volume = *volume;
  else if (!run.stopped())
    run.abort(message_of(volume.error()));
  return volume.has_value();
}

bool apply_user_load(RunContext& run, const Argv& targets, Deadline until,
                     const std::stop_token& stop) {
  if (stop.stop_requested()) return false;
  const std::uint64_t before = run.undo_requests();
  std::stop_source end;
  const std::stop_callback forward(stop, [&end] { end.request_stop(); });
  const Thread listener([&](const std::stop_token& done) {
    while (sleep_until(Deadline::after(kLookPeriod), done))
      if (run.undo_requests() != before) end.request_stop();
  });
  const Status loaded = load_service(run, targets, until, end.get_token());
  if (!loaded && !end.stop_requested()) run.abort(message_of(loaded.error()));
  return loaded && !end.stop_requested();
}

}  // namespace ernstfall

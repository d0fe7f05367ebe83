// night_heal: heals each earlier run, and hands what is still owed to a new supervisor.
#include "harness/commands/night/night_heal.h"

#include <fmt/core.h>

#include "harness/commands/check/first_aid.h"
#include "harness/commands/night/night_tell.h"
#include "harness/execution/inject/journal.h"
#include "harness/execution/run/guards/guards.h"
#include "harness/execution/run/recovery/heal.h"
#include "harness/execution/run/run_folder.h"
#include "harness/foundation/core/files.h"

namespace ernstfall {
namespace night_heal {
namespace {

namespace fs = std::filesystem;

constexpr Nanos kHandOverAfter = std::chrono::seconds(30);

void heal(const fs::path& run, const Cluster& cluster, const NightSettings& settings,
          EarlierRunsHealed& all, const std::stop_token& stop) {
  const HealOptions options{
      .by = Healer::night,
      .say = [](std::string_view text) { fmt::print(stderr, "   {}\n", text); },
      .todays_cluster = &cluster,
      .world = settings.world,
      .tell =
          [&](const OwnerNews& news, const fs::path& folder) {
            return Messenger(cluster, settings.output.language, *settings.world)
                .tell_emergency(folder, news);
          },
      .advise = ask_for_first_aid};
  const JournalState owed = read_journal(run).value_or(JournalState());
  if (owed.is_pending() && !check_window_now(cluster)) return;
  fmt::print(stderr, "-- finishing {}\n", run.string());
  const auto healed = heal_run(run, options, stop);
  if (!healed || !healed->clean())
    all.problems += (healed ? join(healed->problems, "\n") : to_string(healed.error())) + "\n";
  else if (!healed->was_clean)
    all.finished.push_back(run.filename().string());
  // A supervisor without a heartbeat goes on with the recovery.
  if (!stop.stop_requested() && needs_keeper(read_journal(run).value_or(JournalState())))
    warn_on(settings.world->keeper(own_image(), run, kHandOverAfter, cluster.time_scale));
}

}  // namespace
}  // namespace night_heal

Result<EarlierRunsHealed> heal_earlier_runs(const Cluster& cluster, const NightSettings& settings,
                                            const std::stop_token& stop) {
  EarlierRunsHealed all;
  ERNSTFALL_TRY(const auto lock, cluster_lock_path(cluster).and_then(FileLock::try_lock));
  if (!lock) return all;
  for (const std::filesystem::path& run : runs_to_look_after(settings.runs, cluster.name))
    night_heal::heal(run, cluster, settings, all, stop);
  return all;
}

}  // namespace ernstfall

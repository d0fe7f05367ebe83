// user_oracle: the user's files, a late cut, and the service in the end.
#include "tests/sim/user_oracle.h"

#include <gmock/gmock.h>

#include "harness/foundation/core/lists.h"

namespace ernstfall::sim {
namespace {

using ::testing::Contains;
using ::testing::IsEmpty;
using By = Model::Cut::By;

constexpr Nanos kOnAgainWithin = 30s;

bool found_user_served(const Model& model, const Model::Cut& cut) {
  return std::ranges::none_of(model.outages, [&cut](const Model::Outage& outage) {
    return outage.from < cut.at && outage.until > cut.at;
  });
}

void judge_files(Simulation& simulation) {
  Model& model = simulation.model;
  for (const Model::Cut& cut : model.cuts) {
    if (cut.by != By::order) continue;
    EXPECT_THAT(cut.dropped, IsEmpty()) << "an order within its time takes the user's files";
  }
  const Machine* const server = model.server();
  if (server == nullptr || model.is_split()) return;
  std::vector<std::string> missing = model.user_files_missing_on(*server);
  for (const Model::Cut& cut : model.cuts)
    std::erase_if(missing, [&cut](const std::string& file) { return contains(cut.dropped, file); });
  EXPECT_THAT(missing, IsEmpty()) << "the user's files were on a disk, and are gone";
}

void judge_late_cut(const Simulation& simulation, const Model::Cut& cut) {
  ASSERT_TRUE(cut.on_at);
  EXPECT_LE(cut.on_at.value_or(SteadyTime::max()) - cut.at, kOnAgainWithin);
  EXPECT_THAT(simulation.world.news_told, Contains(OwnerNews::Kind::late_cut));
  if (!cut.machine->has_drbd) return;
  EXPECT_TRUE(cut.dropped.empty() || (cut.was_flushing && cut.did_flushes_hang))
      << "nothing flushed while the order was overdue";
  EXPECT_TRUE(simulation.model.is_split() ||
              contains(simulation.world.news_told, OwnerNews::Kind::files_at_risk));
}

}  // namespace

bool has_failed_unseen(const Simulation& simulation) {
  // A run that has handed over to its supervisor looks at the nodes while it heals.
  const auto verify =
      simulation.phases.find(simulation.phases.contains("verify") ? "verify" : "collect");
  const bool has_touched = simulation.phases.contains("undo");
  return std::ranges::any_of(simulation.model.cuts, [&](const Model::Cut& cut) {
    return cut.by == By::failure &&
           (!has_touched || (verify != simulation.phases.end() && cut.at >= verify->second));
  });
}

bool had_free_hand(const Simulation& simulation) {
  const Mishaps& mishaps = simulation.world.mishaps;
  return mishaps.lost_answers + mishaps.late_answers == 0 &&
         mishaps.line_down_until == SteadyTime() && mishaps.power_down_until == SteadyTime() &&
         !simulation.world.has_refused_power && !simulation.was_paused;
}

void judge_user(Simulation& simulation, bool had_free_hand) {
  Model& model = simulation.model;
  const bool is_protected = !simulation.cluster.guards.lose_unflushed_writes;
  if (is_protected) judge_files(simulation);
  for (const Model::Cut& cut : model.cuts)
    if (is_protected && had_free_hand && cut.by == By::late_order && found_user_served(model, cut))
      judge_late_cut(simulation, cut);
  EXPECT_TRUE(model.server() != nullptr || model.is_split() || has_failed_unseen(simulation))
      << "the user is not served until somebody types a command";
}

}  // namespace ernstfall::sim

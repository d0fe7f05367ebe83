// seeds_test: whole runs on clusters and with mishaps that a seed chooses, held against the truth.
// ERNSTFALL_SEEDS=17 or 1000-5000 tries others; ERNSTFALL_TRACE=1 prints what happened.
#include <gmock/gmock.h>
#include <sys/mman.h>

#include <set>

#include "harness/analysis/table/load.h"
#include "harness/analysis/verdict/catalog.h"
#include "harness/commands/launch/catalogue.h"
#include "harness/foundation/core/lists.h"
#include "reports/render.h"
#include "tests/claims/screen.h"
#include "tests/sim/story.h"
#include "tests/sim/user_oracle.h"

namespace ernstfall::sim {
namespace {

using ::testing::IsEmpty;

// No guard can know what happened after its look.
bool could_be_known(const Simulation& simulation, std::optional<SteadyTime> since) {
  const Mishaps& mishaps = simulation.world.mishaps;
  const bool is_slow =
      mishaps.late_answers + mishaps.lost_answers > 0 || mishaps.line_down_until != SteadyTime();
  return since && steady_now() - *since > (is_slow ? 3 * SimWorld::kLatestAnswer : 4s);
}

void judge_order(Simulation& simulation, const Machine& machine, const std::string& order) {
  Model& model = simulation.model;
  const bool promotes = order.starts_with("drbdadm primary");
  const bool is_fault = order == "power off" || order.starts_with("apply");
  // Once the fault is undone, the recovery serves users from a standby that is Primary already.
  const bool is_recovery = machine.primary && simulation.phases.contains("undo");
  const bool takes_over = &machine == &model.mirror && !is_recovery &&
                          (promotes || starts_with_any(order, {"mount ", "systemctl start"}));
  const bool leaves_standby =
      &machine == &model.mirror &&
      starts_with_any(order, {"systemctl stop", "umount", "drbdadm secondary"});
  if (is_fault || promotes ||
      starts_with_any(order, {"power", "systemctl st", "systemctl re", "mount ", "umount", "undo ",
                              "drbdadm s"}))
    model.note("-> " + machine.name + ": " + order);
  EXPECT_FALSE(simulation.stopped_at && (is_fault || takes_over))
      << "begun after the stop: " << order;
  if (leaves_standby) simulation.phases.emplace("failback", steady_now());
  if (order == "power off" || (leaves_standby && machine.primary)) {
    EXPECT_FALSE(could_be_known(simulation, model.only_copy_since(machine)))
        << "takes the last good copy: " << order;
  }
  if (promotes && !machine.primary) {
    EXPECT_FALSE(could_be_known(simulation, model.bad_copy_since(machine)))
        << "promotes a bad copy on " << machine.name;
  }
}

// The harness's own line was down for all of it, but for the time that a request takes to fail.
bool is_hidden(const Model::Outage& outage, const Mishaps& mishaps, Nanos unseen) {
  return outage.from + unseen + 1s >= mishaps.line_down_from &&
         outage.until - unseen <= mishaps.line_down_until;
}

// The longest outage that began while the faults were tested. A pause shorter than `joins` does not end
// it, unless one side is shorter than `unseen`, so that requests can wait it out.
double true_outage_ms(const Simulation& simulation, Nanos joins, Nanos unseen,
                      const char* from = "inject") {
  const auto began = [&](const char* phase) {
    return simulation.phases.contains(phase) ? simulation.phases.at(phase) : SteadyTime::max();
  };
  std::vector<Model::Outage> joined;
  for (const Model::Outage& outage : simulation.model.outages) {
    if (outage.until < began("inject")) continue;
    if (unseen > 0s && is_hidden(outage, simulation.world.mishaps, unseen)) continue;
    const bool is_seen = outage.until - outage.from >= unseen;
    if (!joined.empty() && outage.from - joined.back().until < joins && is_seen &&
        joined.back().until - joined.back().from >= unseen)
      joined.back().until = outage.until;
    else if (outage.from < std::min(began("failback"), began("collect")))
      joined.push_back({std::max(outage.from, began(from)), outage.until});
  }
  Nanos longest{};
  for (const Model::Outage& outage : joined)
    longest = std::max(longest, std::min(outage.until, steady_now()) - outage.from);
  return to_ms(longest.count());
}

// The scenario's limit is not about the outage of a node that was lost, but the model counts it.
const OutageResult& longest_of_any_cause(const RunReport& report) {
  const OutageResult* longest = &report.longest_outage();
  if (!report.has_lost_node) return *longest;
  for (const OutageResult& outage : report.outages)
    if (outage.lower_ms > longest->lower_ms) longest = &outage;
  return *longest;
}

void judge_outage(const Simulation& simulation, const Scenario& scenario, const RunReport& report) {
  const OutageResult& own = report.longest_outage();
  const OutageResult& rto = longest_of_any_cause(report);
  // The model knows when users are cut off, and not which answers came too late.
  const Traits& traits = simulation.model.traits;
  if (!own.lower_ms || traits.slow || traits.resync == Traits::Resync::slows_writes) return;
  // Probes see a pause only as exactly as they ask, and a request may wait out a short outage.
  constexpr Nanos kProbeTimeout = 2s;
  constexpr double kModelTickMs = 100;
  // A real failure may cut users off before the fault does, from which the report counts.
  const char* const from =
      report.has_lost_node && simulation.phases.contains("hold") ? "hold" : "inject";
  const double least_ms =
      true_outage_ms(simulation, scenario.stable - kProbeTimeout, kProbeTimeout, from);
  const double most_ms = true_outage_ms(simulation, scenario.stable + kProbeTimeout, 0s);
  EXPECT_LE(*own.lower_ms, most_ms + kModelTickMs) << "the outage was shorter";
  if (!rto.upper_ms || (!rto.outage_observed && least_ms < to_ms(kProbeTimeout.count()) + 1000))
    return;
  EXPECT_GE(*rto.upper_ms, least_ms - kModelTickMs) << "the outage was longer";
}

// An outage that nobody could see has no length, and the report has to say that it could not see.
void judge_hidden_outages(const Simulation& simulation, const RunReport& report) {
  constexpr Nanos kLong = 10s;
  if (report.verdict != RunVerdict::pass) return;
  for (const Model::Outage& outage : simulation.model.outages) {
    if (outage.until - outage.from <= kLong || outage.from >= simulation.phases.at("undo"))
      continue;
    EXPECT_FALSE(is_hidden(outage, simulation.world.mishaps, 0s)) << "it passes a fault unseen";
  }
}

void judge_first_screen(const Simulation& simulation) {
  const LoadedRun run = load_run(simulation.last_run, catalogue()).value();
  // The oracle cannot tell our own lost link from an outage; judge_outage() covers those runs.
  if (!run.report.blind.empty()) return;
  // Nobody can tell a real loss of power from an order that is overdue.
  const bool had_late_cut = std::ranges::any_of(
      simulation.model.cuts, [](const Model::Cut& cut) { return cut.by != Model::Cut::By::order; });
  const claims::ScreenReview review =
      claims::review_first_screen(run.report, run.history, run.scenario, had_late_cut);
  EXPECT_THAT(review.problems, IsEmpty()) << render(run.report, {.one_screen = true});
}

// An order that arrives after its fault was given up finds users served again, and a manager or an
// operator may promote a standby that a neighbour has cut off.
bool promises_no_loss(const Simulation& simulation) {
  const bool is_planned = std::ranges::all_of(
      simulation.model.cuts, [](const Model::Cut& cut) { return cut.by == Model::Cut::By::order; });
  return !simulation.cluster.guards.lose_unflushed_writes && is_planned &&
         !simulation.model.is_split();
}

void judge_losses(Simulation& simulation, const RpoResult& rpo, bool has_gaps) {
  const Machine* const server = simulation.model.server();
  if (server == nullptr) return;
  std::set<std::string> kept;
  for (const auto& write : server->written)
    kept.insert(write->target + mocks::tus_file_name(*write));
  for (const auto& [at, write] : server->page_cache)
    kept.insert(write->target + mocks::tus_file_name(*write));
  std::uint64_t acknowledged = 0;
  std::uint64_t lost = 0;
  for (const std::string& file : simulation.world.acknowledged) {
    if (file.find("/ledger.webdav-") == std::string::npos) continue;
    ++acknowledged;
    lost += kept.contains(file) ? 0U : 1U;
  }
  EXPECT_LE(rpo.lost, lost) << "it reports writes as lost that are there";
  EXPECT_TRUE(lost == 0 || !promises_no_loss(simulation)) << "protected users lose writes";
  if (has_gaps) return;
  EXPECT_EQ(rpo.acknowledged, acknowledged);
  // A node that is lost during the read-back may take writes that were there when they were read.
  std::uint64_t taken_meanwhile = 0;
  for (const Model::Cut& cut : simulation.model.cuts)
    if (simulation.phases.contains("collect") && cut.at >= simulation.phases.at("collect"))
      taken_meanwhile += cut.unflushed_writes;
  EXPECT_GE(rpo.lost + rpo.unaudited + taken_meanwhile, lost) << "it misses lost writes";
}

void judge_heal(Simulation& simulation) {
  const bool was_free = had_free_hand(simulation);
  // The harness's line and the neighbours are calm again.
  const Mishaps was = std::exchange(simulation.world.mishaps, {});
  simulation.world.mishaps.power_down_until = was.power_down_until;
  simulation.world.mishaps.power_hangs = was.power_hangs;
  simulation.world.mishaps.failing_power_ons = was.failing_power_ons;
  simulation.model.line_down_until = {};
  simulation.wait_for_keepers();
  EXPECT_TRUE(simulation.model.prod.on && simulation.model.load.on)
      << "a node stays without power until somebody types a command";
  // The power control may refuse the supervisor too.
  judge_user(simulation, was_free && !simulation.world.has_refused_power);
  simulation.world.mishaps = {};
  simulation.fill_own_disk(false);
  if (simulation.last_run.empty()) return;
  simulation.model.other_resource_behind_since.reset();
  // `heal` is a new order: it finishes a failover that has left users without service.
  if (simulation.model.mirror.primary && !simulation.model.mirror.mounted)
    simulation.stopped_at.reset();
  auto healed = simulation.heal(simulation.last_run);
  // A manager leaves the service where it has moved it, and only the owner can call that fine.
  if (healed && healed->may_be_accepted && simulation.model.traits.takeover_after &&
      simulation.model.mirror.primary)
    healed = simulation.heal(simulation.last_run, "the manager has moved the service");
  ASSERT_TRUE(healed) << to_string(healed.error());
  if (simulation.model.is_split()) {
    EXPECT_FALSE(healed->clean()) << "it calls a split brain whole";
    return;
  }
  // That is the owner's to mend, with `check`.
  if (has_failed_unseen(simulation)) return;
  EXPECT_THAT(healed->problems, IsEmpty());
  // What a neighbour began is not ours to wait for.
  const Deadline resynced =
      Deadline::after(contains(healed->done, "redundancy restored") ? 0s : 4min);
  while (!simulation.model.is_redundant() && !resynced.expired()) pass(1s);
  EXPECT_THAT(simulation.model.leftovers(), IsEmpty());
}

// Written by the simulations' processes.
struct Totals {
  Nanos simulated{};
  std::uint64_t reports = 0;
  std::uint64_t outages = 0;
  std::uint64_t losses = 0;
  std::uint64_t protected_cuts = 0;
  std::size_t digest = 0;
};
Totals& totals() {
  static auto* const kShared = static_cast<Totals*>(
      ::mmap(nullptr, sizeof(Totals), PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0));
  return *kShared;
}

void tell_a_story() {
  const SteadyTime began = steady_now();
  const bool forces_promotion = one_in(3);
  Simulation simulation(random_traits(), "", forces_promotion);
  simulation.cluster.guards.lose_unflushed_writes = one_in(2);
  simulation.world.on_order = std::bind_front(judge_order, std::ref(simulation));
  const Scenario scenario = random_scenario(simulation);
  simulation.model.let_user_work();
  plan_neighbours(simulation);
  plan_mishaps(simulation, scenario);
  const std::optional<RunReport> report = simulation.run(scenario);
  if (report) {
    simulation.model.note(fmt::format("{}: {} {}", name_of(report->verdict), report->why.english(),
                                      report->aborted.english()));
    ++totals().reports;
    totals().outages += report->rto.upper_ms > 0 ? 1U : 0U;
    totals().losses += report->rpo.lost > 0 ? 1U : 0U;
    totals().protected_cuts += report->rpo.seen == LossSeen::nowhere ? 1U : 0U;
    const bool was_taken_over = report->aborted.id == Msg::end_taken_over;
    EXPECT_FALSE(was_taken_over &&
                 (report->verdict == RunVerdict::pass || report->verdict == RunVerdict::violated));
    // These runs have not seen, or could not record, all that happened.
    const bool has_gaps = simulation.was_paused || simulation.disk_was_full;
    if (!has_gaps) judge_outage(simulation, scenario, *report);
    if (!has_gaps) judge_first_screen(simulation);
    judge_hidden_outages(simulation, *report);
    EXPECT_TRUE(failed_check(*report, kSinglePrimary) == nullptr ||
                simulation.model.had_two_primaries)
        << "it reports two Primaries that never were";
    judge_losses(simulation, report->rpo, has_gaps);
    std::vector<std::string> left = simulation.model.leftovers();
    // A neighbour may take the second copy of a run that touched nothing, or has looked already.
    const auto lost_at =
        simulation.model.bad_copy_since(simulation.model.mirror)
            .value_or(
                simulation.model.bad_copy_since(simulation.model.prod).value_or(steady_now()));
    if (!simulation.phases.contains("undo") ||
        (simulation.phases.contains("verify") && lost_at > simulation.phases.at("verify")))
      std::erase(left, "there is no second copy");
    EXPECT_TRUE(report->verdict == RunVerdict::dirty || left.empty() ||
                has_failed_unseen(simulation))
        << "it calls this whole: " << join(left, ", ");
  }
  judge_heal(simulation);
  totals().simulated += steady_now() - began;
  std::erase_if(simulation.model.trace, [&](const std::string& line) {
    return line.find(simulation.home.path()) != std::string::npos ||
           line.find("(pid ") != std::string::npos;
  });
  totals().digest = std::hash<std::string>()(join(simulation.model.trace, "\n"));
}

bool try_seed(std::uint64_t seed) {
  totals();
  if (in_simulated_time(seed, tell_a_story)) return true;
  ADD_FAILURE() << "to repeat it: ERNSTFALL_SEEDS=" << seed
                << " build/test_sim --gtest_filter=Seeds.Runs*";
  return false;
}

TEST(Seeds, RunsAreSafeAndTheirFiguresTrue) {
  const char* const wanted = std::getenv("ERNSTFALL_SEEDS");
  const Argv range = split(wanted != nullptr ? wanted : "1-300", '-');
  const auto began = std::chrono::steady_clock::now();
  std::uint64_t seeds = 0;
  constexpr int kFailuresShown = 25;
  int failures = 0;
  for (auto seed = std::stoull(range.front()); seed <= std::stoull(range.back()); ++seed, ++seeds)
    if (!try_seed(seed) && ++failures == (wanted != nullptr ? kFailuresShown : 1)) return;
  const Totals& all = totals();
  fmt::print(
      "{} seeds, {} reports, {} with an outage, {} with losses, {} protected; {:.0f} simulated "
      "hours per minute\n",
      seeds, all.reports, all.outages, all.losses, all.protected_cuts,
      all.simulated / 1.0h / ((std::chrono::steady_clock::now() - began) / 1.0min));
  // Stories in which nothing happens would pass too.
  EXPECT_GE(all.outages, seeds / 5);
  EXPECT_GE(all.losses, seeds / 20);
  EXPECT_GE(all.protected_cuts, seeds / 20);
}

TEST(Seeds, TheSameSeedGivesTheSameRun) {
  std::set<std::size_t> digests;
  for (const std::uint64_t seed : {1U, 2U, 3U, 1U, 2U, 3U}) {
    ASSERT_TRUE(try_seed(seed));
    digests.insert(totals().digest);
  }
  EXPECT_EQ(digests.size(), 3U);
}

}  // namespace
}  // namespace ernstfall::sim

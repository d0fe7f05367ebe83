// story: the odds.
#include "tests/sim/story.h"

namespace ernstfall::sim {
namespace {

template <typename Item>
Item one_of(std::initializer_list<Item> items) {
  return items.begin()[random_bits() % items.size()];
}

// Steps lie milliseconds or minutes apart, so each order of magnitude is as likely.
Nanos some_moment() {
  return between(0s, one_of<Nanos>({30ms, 100ms, 300ms, 3s, 20s}));
}

const char* some_phase(const Scenario& scenario) {
  if (scenario.attended && !one_in(3)) return one_of({"operator", "restore"});
  return one_of({"preflight", "price", "baseline", "inject", "inject", "hold", "hold", "undo",
                 "settle", "verify", "collect"});
}

// The orders of a run are its steps, however close they lie in time.
void at_any_moment(Simulation& simulation, const Scenario& scenario, std::function<void()> event) {
  constexpr std::uint64_t kOrdersOfARun = 200;
  if (one_in(2))
    simulation.at(some_phase(scenario), some_moment(), std::move(event));
  else
    simulation.at_order(static_cast<int>(1 + (random_bits() % kOrdersOfARun)), std::move(event));
}

void plan_power_trouble(Simulation& simulation) {
  Mishaps& mishaps = simulation.world.mishaps;
  if (one_in(8)) mishaps.failing_power_ons = one_of({1, 3, 20});
  // A slow order is within its time, and a late one is not.
  if (one_in(5)) mishaps.power_off_late_by = between(1s, one_of<Nanos>({55s, 55s, 3min, 20min}));
  mishaps.power_hangs = one_in(2);
  if (one_in(8))
    simulation.at(one_of({"inject", "hold", "undo"}), some_moment(), [&] {
      simulation.model.note("the power controls fail");
      mishaps.power_down_until = steady_now() + between(10s, one_of<Nanos>({2min, 40min}));
    });
}

void plan_trouble_at_home(Simulation& simulation, const Scenario& scenario) {
  const auto sometimes = [&](std::function<void()> event) {
    if (one_in(10)) simulation.at(some_phase(scenario), some_moment(), std::move(event));
  };
  sometimes([&simulation] { simulation.pause(between(5s, 5min)); });
  sometimes([&simulation] { simulation.fill_own_disk(true); });
  sometimes([&simulation] {
    simulation.damage_journal(random_bits());
    if (one_in(2)) simulation.kill();
  });
}

}  // namespace

Traits random_traits() {
  Traits traits;
  traits.boot = between(4s, 70s);
  traits.service_start = between(500ms, 20s);
  traits.peer_timeout = between(3s, 12s);
  traits.writeback = one_in(3) ? 0s : between(1s, 35s);
  traits.crash_resync = one_in(12) ? between(10min, 20min) : between(1s, 40s);
  if (one_in(5)) traits.takeover_after = between(5s, 40s);
  traits.starts_at_boot = !one_in(8);
  traits.ingress_waits = one_in(2);
  if (one_in(2)) traits.boot_wait = between(30s, 3min);
  if (one_in(3) && traits.crash_resync < 1min)
    traits.resync = one_of({Traits::Resync::slows_writes, Traits::Resync::stops_writes});
  if (one_in(15)) traits.slow = SlowService{.hash = between(100ms, 400ms)};
  return traits;
}

Scenario random_scenario(const Simulation& simulation) {
  Scenario scenario = simulation.scenario(
      one_of({"kill-prod", "kill-prod", "kill-prod-attended", "kill-prod-attended",
              "kill-prod-attended", "power-cycle-prod", "kill-control", "partition-load",
              "isolate-prod", "block-drbd", "disconnect-drbd", "kill-service", "fill-disk-prod"}));
  scenario.outlast_page_cache = scenario.outlast_page_cache && one_in(4);  // it takes 35 s more
  if (!scenario.attended && one_in(4)) scenario.faults.front().repeat = 2;
  // A second probe can hide a defect of the first, for example by making a lost folder again.
  if (one_in(4))
    std::erase_if(scenario.probes, [](const ProbeSpec& one) { return one.probe == "webdav.read"; });
  return scenario;
}

void plan_neighbours(Simulation& simulation) {
  Model& model = simulation.model;
  for (Machine* machine : {&model.prod, &model.mirror, &model.load})
    machine->clock_ahead = between(-90s, 90s);
  const auto sometimes = [&](std::uint32_t once_in, const char* phase, const char* what,
                             std::function<void()> event) {
    if (!one_in(once_in)) return;
    simulation.at(phase, between(0s, 3s), [&model, what, own = std::move(event)] {
      model.note(std::string("a neighbour: ") + what);
      own();
      model.step();
    });
  };
  sometimes(4, "hold", "a backup begins", [&model] { model.prod.runs_backup = true; });
  sometimes(10, one_of({"baseline", "settle"}), "the standby is resynced",
            [&model] { model.invalidate_standby(between(30s, 3min)); });
  sometimes(8, one_of({"baseline", "hold", "settle", "restore"}), "the home line drops",
            [&model] { model.line_down_until = steady_now() + between(5s, 2min); });
  sometimes(12, "baseline", "another resource falls behind",
            [&model] { model.other_resource_behind_since = steady_now(); });
  sometimes(8, "hold", "the lone standby is outdated", [&model] {
    if (!model.prod.on && !model.mirror.primary && !model.traits.takeover_after)
      model.mirror.disk = "Outdated";
  });
}

void plan_mishaps(Simulation& simulation, const Scenario& scenario) {
  Mishaps& mishaps = simulation.world.mishaps;
  mishaps.round_trip = between(2ms, 80ms);
  if (one_in(4)) mishaps.lost_questions = mishaps.lost_answers = one_of({30U, 100U, 300U});
  if (one_in(6)) mishaps.late_answers = one_of({30U, 100U});
  if (one_in(8))
    simulation.at(some_phase(scenario), some_moment(), [&] {
      simulation.model.note("the harness's own line drops");
      mishaps.line_down_from = steady_now();
      mishaps.line_down_until = steady_now() + between(3s, 3min);
    });
  if (one_in(3)) at_any_moment(simulation, scenario, [&] { simulation.stop(); });
  if (one_in(4)) at_any_moment(simulation, scenario, [&] { simulation.kill(); });
  if (one_in(5))
    at_any_moment(simulation, scenario, [&] {
      simulation.lose(simulation.model.node(one_of({"prod", "mirror", "mirror", "load"})),
                      between(1s, one_of<Nanos>({1min, 10min})));
    });
  plan_power_trouble(simulation);
  plan_trouble_at_home(simulation, scenario);
}

}  // namespace ernstfall::sim

// simulation: the child process, the cluster file, and the harness's life and death.
#include "tests/sim/simulation.h"

#include <gtest/gtest.h>
#include <sys/resource.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cstdlib>
#include <fstream>
#include <iostream>

#include "harness/commands/check/first_aid.h"
#include "harness/commands/launch/catalogue.h"
#include "harness/foundation/core/files.h"
#include "harness/foundation/core/units.h"
#include "tests/sim/full_disk.h"

namespace ernstfall::sim {
namespace {

// Not by the clock, since a test in the background stands still while others use the processors.
constexpr rlim_t kProcessorSecondsMax = 1200;
constexpr Nanos kHarnessMax = 72h;

constexpr std::string_view kCluster = R"(cluster: home
nodes:
  prod: {{address: 192.0.2.11, roles: [drbd-primary, service], {0}}}
  mirror: {{address: 192.0.2.12, roles: [drbd-secondary]}}
  load: {{address: 192.0.2.13, roles: [ingress, control], {0}}}
drbd: {{resource: r0, nodes: [prod, mirror], mount: /srv/cloud}}
service:
  url: https://cloud.example.org/
  user: admin
  password: {{env: SIMULATED_PASSWORD}}
  units: [cloud.service]
runbook:
  steps:
    - {{name: promote, on: mirror, run: [drbdadm, primary, {1}r0], attempts: 15}}
    - {{name: mount, on: mirror, run: [mount, /srv/cloud]}}
    - {{name: start, on: mirror, run: [systemctl, start, cloud.service]}}
  restore:
    - {{name: stop, on: mirror, run: [systemctl, stop, cloud.service]}}
    - {{name: unmount, on: mirror, run: [umount, /srv/cloud]}}
    - {{name: demote, on: mirror, run: [drbdadm, secondary, r0]}}
    - {{name: promote, on: prod, run: [drbdadm, primary, r0], attempts: 15}}
    - {{name: mount, on: prod, run: [mount, /srv/cloud]}}
    - {{name: start, on: prod, run: [systemctl, start, cloud.service]}}
  repair:
    - {{name: restart, on: "{{service-node}}", run: [systemctl, restart, cloud.service]}}
{2}
)";

// A child inherits the failures of the seeds before it.
int failures_before = 0;
int failures() {
  return ::testing::UnitTest::GetInstance()->current_test_info()->result()->total_part_count();
}
bool has_failed() {
  return failures() > failures_before;
}

// A test that cannot be set up has nothing more to show.
template <typename Value>
Value needed(Result<Value> result) {
  if (!result) throw std::runtime_error(to_string(result.error()));
  return std::move(*result);
}

}  // namespace

bool in_simulated_time(std::uint64_t seed, const std::function<void()>& test) {
  (void)std::fflush(nullptr);
  const pid_t child = ::fork();
  if (child == 0) {
    failures_before = failures();
    const rlimit limit{kProcessorSecondsMax, kProcessorSecondsMax};
    EXPECT_EQ(::setrlimit(RLIMIT_CPU, &limit), 0);
    Scheduler time(seed);
    [&test]() noexcept { test(); }();  // no exception may lead the child into the next test
    (void)std::fflush(nullptr);
    ::_exit(has_failed() ? 1 : 0);
  }
  int status = -1;
  ::waitpid(child, &status, 0);
  EXPECT_EQ(status, 0) << "the simulation has failed";
  return status == 0;
}

// A heartbeat is a write to the disk, thousands of times a second.
std::filesystem::path Simulation::memory_or_disk() {
  constexpr std::uintmax_t kEnoughBytes = 1U << 30U;
  std::error_code missing;
  const bool has_room = std::filesystem::space("/dev/shm", missing).available > kEnoughBytes;
  return has_room && !missing ? "/dev/shm" : std::filesystem::temp_directory_path();
}

Simulation::Simulation(Traits traits, const std::string& more, bool forces_promotion)
    : model(std::move(traits)) {
  ::setenv("XDG_CACHE_HOME", home.path().c_str(), 1);
  ::setenv("TZ", "UTC", 1);
  ::setenv("SIMULATED_PASSWORD", mocks::FakeWebdav::kPassword, 1);
  cluster = needed(parse_cluster(
      fmt::format(kCluster, "power: {kind: command, on: [none], off: [none], status: [none]}",
                  forces_promotion ? "--force, " : "", more),
      home.path() / "cluster.yaml"));
  // The simulation makes no copies, so most tests need the fault's own loss.
  cluster.guards.lose_unflushed_writes = true;
  // Its nodes have no kernel to crash, and no uptime.
  cluster.guards.rely_on_power_control = true;
  cluster.guards.settle_before_cut = 0s;
  // With a key, nobody asks this machine's `ssh -G`.
  for (Node& node : cluster.nodes) node.ssh.identity_file = "/dev/null";
}

Simulation::~Simulation() {
  if (has_failed() || std::getenv("ERNSTFALL_TRACE") != nullptr)
    std::cout << join(model.trace, "\n") << "\nkept: " << home.keep().string() << '\n';
}

Scenario Simulation::scenario(const std::string& name, const std::string& text) const {
  const std::string file = "scenarios/" + name + ".yaml";
  Scenario made =
      needed(text.empty() ? load_scenario(file, catalogue())
                          : parse_scenario("title: " + name + "\n" + text, file, catalogue()));
  std::erase_if(made.loads, [](const LoadSpec& load) { return load.on_volume; });
  return needed(fit_scenario(made, cluster));
}

void Simulation::as_harness(const std::function<void()>& work) {
  harness_ = Scheduler::get().new_process();
  Scheduler::get().start_in(*harness_, [&] {
    work();
    harness_.reset();
    Scheduler::get().wake(&harness_);
  });
  Scheduler::get().wait(&harness_, steady_now() + kHarnessMax);
  EXPECT_FALSE(harness_) << "the harness never ends";
  kill();
}

std::optional<RunReport> Simulation::run(const Scenario& scenario) {
  std::optional<RunReport> report;
  RunOptions options{.world = &world, .runs_root = runs};
  options.on_emergency = world.owner();
  options.advise = ask_for_first_aid;
  as_harness([&] {
    const auto outcome = run_scenario(cluster, scenario, options, *this, stop_source.get_token());
    if (outcome)
      report = needed(load_report(outcome->folder, catalogue()));
    else
      model.note("refused: " + (refusal = to_string(outcome.error())));
  });
  events_.stop();
  return report;
}

Result<HealReport> Simulation::heal(const std::filesystem::path& run_folder,
                                    const std::string& accept) const {
  return heal_run(
      run_folder,
      {.say = [this](std::string_view text) { world.model.note("heal: " + std::string(text)); },
       .accept = accept,
       .world = &world,
       .advise = ask_for_first_aid},
      {});
}

void Simulation::wait_for_keepers() const {
  // A keeper waits a day for somebody to mend a split brain, and its first hour shows all it does.
  for (Nanos split_for{}; world.keepers_at_work + world.late_orders + nodes_away_ > 0; pass(1s)) {
    if (model.is_split()) split_for += 1s;
    if (split_for > 1h) world.end_keepers();
  }
}

void Simulation::at(std::string phase, Nanos after, std::function<void()> event) {
  events_.start([=, this](const std::stop_token& over) {
    const std::stop_callback on_end(over, [this] { Scheduler::get().wake(&phases); });
    while (!phases.contains(phase) && !over.stop_requested())
      Scheduler::get().wait(&phases, SteadyTime::max());
    if (sleep_until(Deadline::after(after), over)) event();
  });
}

void Simulation::at_order(int number, std::function<void()> event) {
  world.on_order = [this, number, own = std::move(event), earlier = world.on_order](
                       const Machine& machine, const std::string& order) mutable {
    earlier(machine, order);
    if (--number == 0) events_.start([own](const std::stop_token& /*over*/) { own(); });
  };
}

void Simulation::phase(std::string_view name, std::string_view text) {
  model.note(fmt::format("== {}: {}", name, text));
  phases.emplace(name, steady_now());
  Scheduler::get().wake(&phases);
}

void Simulation::stop() {
  model.note("the user stops the harness");
  stopped_at = steady_now();
  stop_source.request_stop();
}

void Simulation::lose(Machine& machine, Nanos lasts) {
  if (!machine.on) return;
  model.note(fmt::format("{} fails for {}", machine.name, format_duration(lasts)));
  model.power(machine, false);
  model.step();
  ++nodes_away_;
  Scheduler::get().start_in(Scheduler::kOutside, [this, &machine, lasts, boots = machine.boots] {
    pass(lasts);
    if (machine.boots == boots) model.power(machine, true);
    while (!machine.up) pass(1s);
    --nodes_away_;
  });
}

void Simulation::pause(Nanos time) {
  if (!harness_) return;
  model.note("the harness is paused for " + format_duration(time));
  was_paused = true;
  Scheduler::get().pause(*harness_, time);
}

void Simulation::damage_journal(std::size_t line) {
  if (last_run.empty()) return;
  const std::filesystem::path path = last_run / "journal.jsonl";
  const Argv lines = split(trim(needed(read_file(path))), '\n');
  std::size_t begin = 0;
  line %= lines.size();
  for (std::size_t i = 0; i < line; ++i) begin += lines[i].size() + 1;
  model.note(fmt::format("line {} of the journal is damaged", line + 1));
  std::fstream file(path, std::ios::in | std::ios::out);
  file.seekp(static_cast<std::streamoff>(begin + lines[line].size() / 4));
  file << std::string(lines[line].size() / 2, '\0');
}

void Simulation::fill_own_disk(bool is_full) {
  if (is_full) model.note("the harness's own disk is full");
  disk_was_full = disk_was_full || is_full;
  set_disk_full(is_full ? home.path() : "");
}

void Simulation::kill() {
  if (!harness_) return;
  model.note("the harness is killed");
  was_killed = true;
  Scheduler::get().kill(*std::exchange(harness_, std::nullopt));
  Scheduler::get().wake(&harness_);
}

}  // namespace ernstfall::sim

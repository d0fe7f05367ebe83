// sim_injection: the context in which a run injects its faults, on simulated nodes whose scripts
// begin when they are told to, by clocks of their own.
#pragma once

#include <nlohmann/json.hpp>

#include "harness/execution/rehearsal/rehearser.h"
#include "harness/execution/run/phases.h"
#include "harness/foundation/history/kinds.h"
#include "harness/foundation/lang/stored.h"
#include "tests/mocks/sim_nodes.h"
#include "tests/mocks/temp_folder.h"

namespace ernstfall::sim {

inline constexpr std::string_view kHealthyReplica =
    "== events2\n"
    "exists resource name:r0 role:Secondary suspended:no\n"
    "exists connection name:r0 peer-node-id:0 conn-name:peer connection:Connected role:Secondary\n"
    "exists device name:r0 volume:0 minor:0 disk:UpToDate size:262108 read:0 written:0 al-writes:0 "
    "bm-writes:0 upper-pending:0 lower-pending:0 al-suspended:no blocked:no\n"
    "exists peer-device name:r0 peer-node-id:0 conn-name:peer volume:0 replication:Established "
    "peer-disk:UpToDate resync-suspended:no received:0 sent:0 out-of-sync:0 pending:0 unacked:0\n"
    "exists -\n";

class QuietProgress final : public Progress {
 public:
  void folder(std::string_view) override {}
  void phase(std::string_view name, std::string_view) override {
    if (on_phase) on_phase(name);
  }
  void note(std::string_view) override {}
  void warn(std::string_view text) override {
    const std::lock_guard lock(mutex_);
    warnings_.emplace_back(text);
  }
  void advance(double /*share*/, std::string_view /*text*/) override {}
  void watch(const LiveBoard*) override {}
  std::vector<std::string> warnings() const {
    const std::lock_guard lock(mutex_);
    return warnings_;
  }

  std::function<void(std::string_view)> on_phase;

 private:
  mutable Mutex mutex_;  // benchmarks use real threads
  std::vector<std::string> warnings_;
};

class ArmedKeeper final : public Keeper {
 public:
  Status prove() override { return {}; }
  Status disarm(Deadline) override { return {}; }
};

// How one node keeps time, and how late it is.
struct SimClock {
  std::int64_t ahead_ns = 0;  // of our wall clock
  Nanos delay{};              // planted: from the moment it was told to the effect
  Nanos process_start{};      // what a command takes to start there
  // Where it writes when it truly began, by our clock.
  std::int64_t* truly_began_ns = nullptr;
  // From the clock that nobody sets: that of a virtual machine jumps when its host was busy.
  Nanos wall_at_boot = wall_now().time_since_epoch() - steady_now().time_since_epoch();
  std::int64_t now_ns() const {
    return (steady_now().time_since_epoch() + wall_at_boot).count() + ahead_ns;
  }
};

// What `date +%s.%N` prints.
inline std::string as_date(std::int64_t ns) {
  return fmt::format("{}.{:09}\n", ns / 1'000'000'000, ns % 1'000'000'000);
}

// `date`, and the scripts of ours: one that is told a moment waits for it and says when it began.
inline void keep_time(SimNode& node, const SimClock& clock) {
  const auto said = [](std::string out) {
    ExecResult result;
    result.exit_code = 0;
    result.out = std::move(out);
    return result;
  };
  node.answer = [clock, said](const RemoteCommand& command) {
    sim::pass(clock.process_start);
    return said(command.argv.front() == "date" ? as_date(clock.now_ns()) : "");
  };
  node.script = [clock, said](const RemoteCommand& command) {
    if (command.argv.size() < 5 || command.argv[3].rfind("at:", 0) != 0) return said("");
    sim::pass(clock.process_start);
    const std::int64_t at = std::stoll(command.argv[3].substr(3));
    sim::pass(Nanos(std::max<std::int64_t>(0, at - clock.now_ns())));
    sim::pass(clock.delay);
    const std::int64_t now = clock.now_ns();
    if (clock.truly_began_ns != nullptr) *clock.truly_began_ns = now - clock.ahead_ns;
    return said("ernstfall-" + command.argv[4] + " begun " + std::to_string(now) + "\n");
  };
}

class SimInjection {
 public:
  explicit SimInjection(SimCluster& sim) : sim_(sim) {}

  // Why the run would be inconclusive; in order.
  std::vector<std::string> run(Scenario scenario, std::uint64_t seed = 1,
                               const std::stop_token& stop = {}) {
    RunOptions options;
    options.rehearser = make_rehearser({});
    options.seed = seed;
    options.is_unattended = is_unattended;
    if (plan.faults.empty())
      for (const FaultStep& step : scenario.faults) plan.faults.push_back({step, {}});
    if (service) {
      scenario.probes.emplace_back().probe = kHttpGet.name;
      scenario.baseline = scenario.stable = {};
    }
    RunContext context{*sim_.set, scenario, options, progress, stop, plan};
    context.history = *HistoryWriter::create(folder_.path() / "history", "run", context.clock);
    board_ = &context.board.emplace(*context.history);
    context.source = *board_->define_source({0, "run", "run", "", 0, 0});
    context.journal = *Journal::open(folder_.path());
    context.nodes_lock.emplace(*sim_.set, "this run");
    context.injector.emplace(context.executor, *context.journal, *board_, context.source, keeper_,
                             context.dead_men);
    if (service) service_answers(*service);
    inject_faults(context);
    (void)board_->close();
    std::vector<std::string> aborted;
    for (const Event& event : history().events)
      if (event.kind == kinds::kAborted)
        aborted.push_back(message_at(nlohmann::json::parse(event.text), "why").english());
    return aborted;
  }

  // Only during run().
  void service_answers(Outcome outcome) {
    const SourceId probe =
        *board_->define_source({0, "http.get", "http.get", "", 0, 3600 * kNsPerSecond});
    const TimeNs now = board_->clock().now();
    (void)board_->append(Sample{probe, now, now, now, outcome, 0, ""});
  }

  History history() { return *read_history(folder_.path() / "history"); }

  // The service's only answer since the baseline, so that the baseline is repeated; none: not watched.
  std::optional<Outcome> service;
  bool is_unattended = false;
  PreflightResult plan;
  QuietProgress progress;

 private:
  SimCluster& sim_;
  const testing_support::TempFolder folder_;
  ArmedKeeper keeper_;
  LiveBoard* board_ = nullptr;
};

}  // namespace ernstfall::sim

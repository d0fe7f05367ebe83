// simulation: a simulated cluster with its cluster file, and the harness as a process that can be killed.
#pragma once

#include "harness/commands/run/one_run.h"
#include "harness/execution/run/recovery/heal.h"
#include "harness/foundation/core/parallel.h"
#include "tests/mocks/temp_folder.h"
#include "tests/sim/world.h"

namespace ernstfall::sim {

// Runs `test` in simulated time, in a child process: a simulated death leaks what the dead held.
// False, and a failure of the calling test, if it fails or crashes.
bool in_simulated_time(std::uint64_t seed, const std::function<void()>& test);

class Simulation : private Progress {
 public:
  // `more` is added to the cluster file.
  explicit Simulation(Traits traits = {}, const std::string& more = "",
                      bool forces_promotion = false);
  ~Simulation() override;  // prints the trace if the test has failed

  // A shipped one, or the text of a file. The block canary is left out: it is not simulated.
  Scenario scenario(const std::string& name, const std::string& text = "") const;
  template <typename Request = RunRequest>
  Request request() const {
    Request made;
    made.world = &world;
    made.runs = runs.string();
    return made;
  }

  // Returns when `work` has ended, or was killed.
  void as_harness(const std::function<void()>& work);
  // The report; none if the run was refused, or killed.
  std::optional<RunReport> run(const Scenario& scenario);
  Result<HealReport> heal(const std::filesystem::path& run_folder,
                          const std::string& accept = "") const;
  void wait_for_keepers() const;
  // Calls `event` once, so long after that phase of run() has begun.
  void at(std::string phase, Nanos after, std::function<void()> event);
  // Calls `event` once, as the harness sends its order with that number to a node or power control.
  void at_order(int number, std::function<void()> event);
  void stop();
  void kill();
  void pause(Nanos time);
  // A real failure, after which somebody switches the node on.
  void lose(Machine& machine, Nanos lasts);
  // Zeroes the middle of the journal's line with that number, counted round.
  void damage_journal(std::size_t line);
  // Nothing can be written any more, except into space that was reserved.
  void fill_own_disk(bool is_full);

  const testing_support::TempFolder home{memory_or_disk()};
  const std::filesystem::path runs = home.path() / "runs";
  Model model;
  SimWorld world{model};
  Cluster cluster;
  std::stop_source stop_source;
  std::optional<SteadyTime> stopped_at;
  bool was_killed = false;
  bool was_paused = false;
  bool disk_was_full = false;
  std::string refusal;
  std::filesystem::path last_run;
  std::map<std::string, SteadyTime, std::less<>> phases;  // when each first began

 private:
  static std::filesystem::path memory_or_disk();
  void folder(std::string_view path) override { last_run = path; }
  void phase(std::string_view name, std::string_view text) override;
  void note(std::string_view text) override { model.note("  " + std::string(text)); }
  void warn(std::string_view text) override { model.note("! " + std::string(text)); }
  void advance(double, std::string_view) override {}
  void watch(const LiveBoard*) override {}

  std::optional<Scheduler::Process> harness_;
  int nodes_away_ = 0;
  Threads events_;
};

}  // namespace ernstfall::sim

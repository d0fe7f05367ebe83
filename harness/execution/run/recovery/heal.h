// heal: the one routine of recovery, for a run that could not end whole, its keeper, `ernstfall heal`
// and the start of a nightly run. It works from the run folder alone, in rounds:
//
//   read the journal -> undo what is open -> redundancy -> failback -> users -> compare the nodes
//
// One process at a time takes a round, and the others wait for it. The keeper goes on for as long as
// users are not served.
#pragma once

#include <filesystem>
#include <functional>
#include <stop_token>
#include <string>
#include <string_view>
#include <vector>

#include "harness/execution/inject/executor.h"
#include "harness/execution/run/recovery/emergency.h"
#include "harness/foundation/core/enum_names.h"
#include "harness/foundation/core/result.h"
#include "harness/foundation/core/say.h"

namespace ernstfall {

struct HealReport {
  std::vector<std::string> done = {};      // what was undone, in words and in order
  std::vector<std::string> problems = {};  // what could not be proven; empty = clean
  std::vector<std::string> notes = {};     // changes that the run cannot have caused
  bool may_be_accepted = false;  // the only problems are differences that the owner can accept
  bool was_clean = false;        // there was nothing to do

  bool clean() const { return problems.empty(); }
};

enum class Healer { run, keeper, heal, night };
constexpr auto enum_names(Healer) {
  return std::array{"run", "keeper", "heal", "night"};
}

struct HealOptions {
  Healer by = Healer::heal;
  // For heal_cluster(): where to look for older runs of the cluster whose pending undo blocks the
  // next run. Empty: nowhere.
  std::filesystem::path runs_root = {};
  Deadline lock_deadline = Deadline::after(std::chrono::minutes(15));
  Say say = [](std::string_view) {};
  // The owner's reason for accepting what still differs, and for no longer awaiting an overdue power
  // order; empty: nothing is accepted.
  std::string accept = {};
  // Its windows limit the keeper and a nightly run. Null: those stored with the run.
  const Cluster* todays_cluster = nullptr;
  const World* world = &real_world();
  TellOwner tell = {};
  Adviser advise = no_first_aid;
  Journal* own_journal = nullptr;  // of a run that heals itself, and watches for late orders itself
  Nanos node_back_max = std::chrono::minutes(5);  // scaled; in each round
};

// Repeats while another round may help: the keeper for a day, the others up to three times.
// Errc::refused when the run is still in progress.
Result<HealReport> heal_run(const std::filesystem::path& run_folder, const HealOptions& options,
                            const std::stop_token& stop);

// Whether the run owes something that more time may bring about, so that its keeper has to stay.
bool needs_keeper(const JournalState& state);

// The keeper's whole life; see keep(). `options.by` need not be set.
Status keep_run(const std::filesystem::path& run_folder, Nanos timeout, HealOptions options);

// Without a journal: powers on every node that is off, undoes every fault whose marks are found on
// a node, and waits for redundancy. That proves the undo of every fault of the older runs below
// `runs_root`, and closes it in their journals. It proves neither a runbook's failback nor that the
// cluster is as it was before a run: those stay open, and are problems.
Result<HealReport> heal_cluster(const Cluster& cluster, const HealOptions& options,
                                const std::stop_token& stop);

}  // namespace ernstfall

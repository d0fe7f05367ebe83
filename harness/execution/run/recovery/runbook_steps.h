// runbook_steps: carries out the owner's steps, with guards. For runs and for `heal`.
//
// The steps are arbitrary commands, so the guards look at DRBD rather than at what a step says.
#pragma once

#include <filesystem>
#include <functional>
#include <set>

#include "harness/execution/inject/journal.h"
#include "harness/execution/run/state/cluster_state.h"

namespace ernstfall {

// `state` is "begin", "done" or "failed"; `detail` says why it failed.
using StepReport = std::function<void(const RemoteAction& step, std::string_view state,
                                      const std::string& detail)>;

Result<std::vector<RemoteAction>> runbook_actions(const std::vector<OperatorStep>& steps,
                                                  const Cluster& cluster);
UndoEntry failback_undo(const std::vector<RemoteAction>& steps);
// Journals the cluster file's failback, if it has one that fits.
void owe_failback(const Cluster& cluster, Journal& journal);
// The journal masks the failback's secrets, so this has to come before it is planned there.
Status store_whole_failback(const std::filesystem::path& run_folder,
                            std::vector<RemoteAction> steps);
// Ends at the first step that fails.
Status take_steps(const NodeSet& nodes, const std::vector<RemoteAction>& steps,
                  const StepReport& report, const std::stop_token& stop);

// Errc::refused unless the standbys on which the failover's `steps` run have good data. The nodes
// in `except` are not asked.
Status check_failover(const NodeSet& nodes, const std::vector<RemoteAction>& steps,
                      const std::set<std::string>& except, const std::stop_token& stop);

// Takes the failback that the run's journal owes, and records the outcome there. It begins only with
// full redundancy, and goes on only while the former Primary has current data; `patience` is how long
// that is waited for between two steps. Once begun it ignores `stop`: users are cut off until it ends.
Status take_failback(const NodeSet& nodes, Journal& journal, Nanos patience,
                     const StepReport& report, const std::stop_token& stop);

// The cluster file's repair steps, aimed at the node that is Primary now. Errc::refused if there is
// no such node with good data, or it lacks the volume that was mounted before the run. If the run's
// own failover ended between promotion and mount, the rest of the cluster file's failover instead.
Result<std::vector<RemoteAction>> plan_repair(const NodeSet& nodes, const JournalState& run,
                                              const std::stop_token& stop);

}  // namespace ernstfall

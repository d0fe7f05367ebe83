// cut_series: cuts the power on one copy after the other, until the answer is certain enough.
#include "harness/execution/facts/host_sections.h"
#include "harness/execution/rehearsal/rehearsal.h"
#include "harness/execution/run/phases.h"
#include "harness/foundation/core/files.h"
#include "harness/foundation/core/hash.h"
#include "harness/foundation/history/kinds.h"
#include "harness/foundation/lang/stored.h"

namespace ernstfall {
namespace cut_series {
namespace {

constexpr Nanos kCopyMax = std::chrono::minutes(15);  // scaled
constexpr int kMostFlushedCopies = 5;
// Scaled. A service that is only slow would otherwise take its whole time again and again.
constexpr Nanos kFlushedCopiesMax = std::chrono::seconds(90);
constexpr unsigned kOwnerOnly = 0600;

// The rehearsal's own step, or one like it on a standby that has the data.
Result<FaultStep> step_for_copy(const RunContext& run, const FaultStep& before) {
  if (rehearses(before)) return before;
  for (const DrbdFacts& one : run.plan.state.drbd)
    if (one.state->role == "Secondary" && one.state->up_to_date())
      return FaultStep{faults_with({FaultTrait::rehearsal}).front(), one.node, {}, kCopyMax};
  return fail_with(Errc::unsupported, Msg::cut_no_standby);
}

// The inventory lacks the volume's mount options, which decide what a cut leaves behind.
// Empty if they are unknown, so that such cuts add up with no others.
std::string cluster_state_of(const RunContext& run) {
  const Result<Argv> options = volume_options(run);
  if (!options) return {};
  return sha256_hex(inventory_text(run.plan.inventory) + join(*options, ",")).substr(0, 16);
}

class Series {
 public:
  Series(RunContext& run, FaultStep step, CutGoal::Asks asks, std::stop_token stop)
      : run_(run), step_(std::move(step)), asks_(asks), stop_(std::move(stop)) {}

  // An error: a copy is not proven to be gone.
  Status cut_until_certain() {
    const ParamValue cuts = param_of(*find_fault(step_.fault), step_, "cuts").value();
    const CutGoal goal{asks_, static_cast<std::uint64_t>(cuts.number)};
    const Deadline last_begin = run_.within(step_.hold);
    while (goal.wants_another(own_, earlier_) && may_go_on() && !last_begin.expired())
      record(cut_once());
    return removed_;
  }

 private:
  bool may_go_on() const { return removed_ && !stop_.stop_requested() && !run_.aborted; }
  std::uint64_t number() const { return own_.known() + own_.unknown + 1; }

  // Makes a copy that is not taken yet, and removes it after the work.
  template <typename Found, typename Work>
  Result<Found> with_copy(const std::string& purpose, const Work& work) {
    ERNSTFALL_TRY(PlannedStep planned, plan_step(run_.nodes, step_, run_.options.seed, stop_));
    if (!planned.keeps_replicating) return fail_with(Errc::unsupported, Msg::cut_needs_detach);
    Rehearsal rehearsal(run_, planned, std::nullopt, stop_);
    ERNSTFALL_CHECK(rehearsal.can_cut_power());
    run_.phase("copy", purpose);
    FaultPlan& plan = planned.plans.front();
    plan.is_in_history = false;
    plan.confirm.clear();
    std::get<ScriptAction>(plan.apply.front()).args.emplace_back("later");
    const int id = run_.next_aside_id++;
    InjectOutcome outcome = run_.injector->prepare(id, plan, stop_);
    if (outcome.problem.empty()) run_.injector->apply(id, plan, outcome, {}, stop_);
    if (outcome.touched) run_.has_cut_a_copy = true;
    Result<Found> found = fail_with(Errc::refused, outcome.problem);
    if (outcome.confirmed)
      while_guarded(run_, stop_,
                    [&](const std::stop_token& over) { found = work(rehearsal, over); });
    removed_ = undo_aside(run_, id, plan, run_.within(run_.scenario.node_back_max));
    if (!removed_) run_.touched = true;
    return found;
  }

  // Returns the fields of kinds::kCutOnCopy.
  Result<Json> cut_once() {
    const auto cut = [this](Rehearsal& rehearsal, const std::stop_token& over) {
      return rehearsal.cut_power(read_until_, own_, over);
    };
    const std::string purpose =
        fmt::format("trying power cut {} on a copy on {}", number(), step_.on);
    ERNSTFALL_TRY(CutCopy copy, with_copy<CutCopy>(purpose, cut));
    const CutEnd end = cut_end_of(copy.fields);
    if (end == CutEnd::whole || end == CutEnd::uploads_lost) read_until_ = copy.cut_at;
    keep_evidence(end, copy);
    if (end == CutEnd::does_not_start && own_.does_not_start == 0) return blame_the_cut(copy);
    return std::move(copy.fields);
  }

  // Uploads go on between the flush and the snapshot, and can leave the same damage as a cut.
  // Returns the first error in `failed_log` that a start on a flushed copy does not log.
  Result<std::string> start_on_a_flushed_copy(const std::string& failed_log) {
    const auto start = [&failed_log](Rehearsal& rehearsal, const std::stop_token& over) {
      return rehearsal.start_after_flush(failed_log, over);
    };
    const Deadline last_begin = run_.within(kFlushedCopiesMax);
    Result<std::string> first_error = fail(Errc::cancelled, "the run has ended");
    for (int tries = 0; tries < kMostFlushedCopies && may_go_on(); ++tries) {
      first_error = with_copy<std::string>("starting the service on a flushed copy", start);
      if (first_error || last_begin.expired()) break;
    }
    return first_error;
  }

  // Only a start on a flushed copy tells damage from a service that is slow or needs other machines.
  Result<Json> blame_the_cut(const CutCopy& copy) {
    const Text why = message_at(copy.fields, "no_start");
    const Result<std::string> first_error = start_on_a_flushed_copy(copy.log);
    if (!first_error)
      return fail_with(Errc::unsupported,
                       {Msg::cut_no_control, {inner(message_of(first_error.error()))}});
    if (why.english().find(*first_error) != std::string::npos) return copy.fields;
    return put_message("no_start", clauses(Text(*first_error), why), copy.fields);
  }

  void keep_evidence(CutEnd end, const CutCopy& copy) const {
    const auto keep = [&](std::string_view suffix, const std::string& text) {
      if (text.empty()) return;
      const auto file = run_.folder / fmt::format("power-cut-{}{}", name_of(end), suffix);
      if (const Status kept = write_file_atomic(file, text + "\n", kOwnerOnly); !kept)
        run_.progress.warn("evidence is lost: " + to_string(kept.error()));
    };
    keep(".log", copy.log);
    keep("-files.txt", copy.damaged_files);
  }

  void record(const Result<Json>& found) {
    Json fields = found ? *found : put_message("why", message_of(found.error()), {});
    const CutEnd end = cut_end_of(fields);
    if (!found)
      run_.progress.note("what a power cut would lose is unknown: " + to_string(found.error()));
    else if (end == CutEnd::does_not_start)
      run_.progress.note("the service does not start on the copy: " +
                         message_at(fields, "no_start").english());
    // A failure that was seen counts also after a stop.
    if (stop_.stop_requested() && end == CutEnd::unknown) return;
    fields["node"] = step_.on;
    fields["cluster_state"] = cluster_state_;
    fields["earlier"] = json_of(earlier_);
    run_.event(kinds::kCutOnCopy, fields);
    ++own_[end];
  }

  RunContext& run_;
  const FaultStep step_;
  const CutGoal::Asks asks_;
  const std::stop_token stop_;
  const std::string cluster_state_ = cluster_state_of(run_);
  const CutTally earlier_ = earlier_cuts(run_);
  CutTally own_;
  TimeNs read_until_ = 0;  // what was acknowledged until then has been read on a copy
  Status removed_;
};

}  // namespace
}  // namespace cut_series

Result<Argv> volume_options(const RunContext& run) {
  const NodeFacts* const primary = run.plan.state.find(run.plan.state.primary());
  if (primary == nullptr || !run.cluster.drbd) return fail(Errc::refused, "no node is Primary");
  ERNSTFALL_TRY(const std::vector<Mount> mounts, mounts_of(*primary));
  Argv options;
  for (const Mount& mount : mounts)
    if (mount.place == run.cluster.drbd->mount) options = mount.options;
  return options;
}

CutTally earlier_cuts(const RunContext& run) {
  const std::string cluster_state = cut_series::cluster_state_of(run);
  CutTally all;
  for (const CountedCuts& cuts : run.options.earlier.cuts)
    if (cuts.cluster_state == cluster_state) all = all + cuts.own;
  return all;
}

Status cut_power_on_standby(RunContext& run, const PlannedStep& before,
                            const std::stop_token& stop) {
  const auto asks = rehearses(before.step) ? CutGoal::Asks::worst_harm : CutGoal::Asks::any_harm;
  if (const auto step = cut_series::step_for_copy(run, before.step)) {
    ERNSTFALL_CHECK(cut_series::Series(run, *step, asks, stop).cut_until_certain());
  } else {
    run.event(kinds::kCutOnCopy, put_message("why", message_of(step.error()), {{"node", ""}}));
    run.progress.note("what a power cut would lose is unknown: " + to_string(step.error()));
  }
  if (stop.stop_requested() || run.aborted)
    return fail(Errc::cancelled, "the run ended while a power cut was tried on a copy");
  return {};
}

}  // namespace ernstfall

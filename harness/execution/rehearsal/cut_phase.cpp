// cut_phase: a power cut without an outage. A snapshot of the standby, taken without a flush, is a
// state that a cut of the Primary could leave. The service starts on it, and the ledger is read back.
#include "embedded/rehearsal.h"
#include "harness/execution/rehearsal/rehearsal.h"
#include "harness/execution/run/phases.h"
#include "harness/foundation/core/hash.h"
#include "harness/foundation/core/lists.h"
#include "harness/foundation/history/kinds.h"
#include "harness/foundation/lang/stored.h"
#include "probes/service_request.h"

namespace ernstfall {
namespace cut_phase {
namespace {

using nlohmann::json;

// Older files were flushed long ago, and the result has to fit into one event.
constexpr std::size_t kFilesMax = 2000;
constexpr Nanos kCopyMax = std::chrono::minutes(15);  // scaled
constexpr Nanos kAskAgainAfter = std::chrono::seconds(3);

// A proxy sends the others while the service is away or busy.
bool is_refusal(const std::string& status) {
  return starts_with_any(status, {"4", "5"}) &&
         !starts_with_any(status, {"429", "502", "503", "504"});
}

// From a line of read_files() in cut.sh. None: the service did not say.
std::optional<LedgerStep> found_as(const std::string& line, const std::string& sha256) {
  if (line == "200 " + sha256) return LedgerStep::found;
  if (line == "200 " + sha256_hex("")) return LedgerStep::empty;
  if (line.starts_with("200")) return LedgerStep::wrong;
  if (starts_with_any(line, {"404", "410"})) return LedgerStep::lost;
  if (line.starts_with("425")) return LedgerStep::stuck;
  if (line.starts_with('5') && is_refusal(line)) return LedgerStep::unreadable;
  return std::nullopt;
}

bool may_change(std::optional<LedgerStep> step) {
  return !step || step == LedgerStep::stuck || step == LedgerStep::unreadable;
}

// The rehearsal's own step, or one like it on a standby that has the data.
Result<FaultStep> step_for_copy(const RunContext& run, const FaultStep& before) {
  if (rehearses(before)) return before;
  for (const DrbdFacts& one : run.plan.state.drbd)
    if (one.state->role == "Secondary" && one.state->up_to_date())
      return FaultStep{faults_with({FaultTrait::rehearsal}).front(), one.node, {}, kCopyMax};
  return fail_with(Errc::unsupported, Msg::cut_no_standby);
}

// `removed` says whether the copy is gone again.
Result<json> measure(RunContext& run, const FaultStep& step, const std::stop_token& stop,
                     Status& removed) {
  ERNSTFALL_TRY(PlannedStep planned, plan_step(run.nodes, step, run.options.seed, stop));
  if (!planned.keeps_replicating) return fail_with(Errc::unsupported, Msg::cut_needs_detach);
  Rehearsal rehearsal(run, planned, std::nullopt, stop);
  ERNSTFALL_CHECK(rehearsal.can_cut_power());
  run.phase("copy", "trying a power cut on a copy on " + step.on);
  FaultPlan& plan = planned.plans.front();
  plan.is_in_history = false;
  plan.confirm.clear();
  std::get<ScriptAction>(plan.apply.front()).args.emplace_back("later");
  const int id = run.next_aside_id++;
  InjectOutcome outcome = run.injector->prepare(id, plan, stop);
  if (outcome.problem.empty()) run.injector->apply(id, plan, outcome, {}, stop);
  Result<json> found = fail_with(Errc::refused, outcome.problem);
  if (outcome.confirmed)
    while_guarded(run, stop,
                  [&](const std::stop_token& over) { found = rehearsal.cut_power(over); });
  removed = undo_aside(run, id, plan, run.within(run.scenario.node_back_max));
  if (!removed) run.touched = true;
  return found;
}

}  // namespace
}  // namespace cut_phase

Status cut_power_on_standby(RunContext& run, const PlannedStep& before,
                            const std::stop_token& stop) {
  Status removed;
  const auto step = cut_phase::step_for_copy(run, before.step);
  const Result<Json> found = step.and_then(
      [&](const FaultStep& one) { return cut_phase::measure(run, one, stop, removed); });
  Json fields = found ? *found : put_message("why", message_of(found.error()), {});
  fields["node"] = step ? step->on : "";
  if (!stop.stop_requested()) run.event(kinds::kCutOnCopy, fields);
  if (!found)
    run.progress.note("what a power cut would lose is unknown: " + to_string(found.error()));
  ERNSTFALL_CHECK(removed);
  if (stop.stop_requested() || run.aborted)
    return fail(Errc::cancelled, "the run ended while a power cut was tried on a copy");
  return {};
}

// Only the service can tell whether a file on its disk is of any use.
Status Rehearsal::can_cut_power() {
  if (!run_.cluster.has_web_service()) return fail_with(Errc::unsupported, Msg::reh_no_web_service);
  if (const Text why = why_no_service(); !why.empty())
    return fail_with(Errc::unsupported,
                     why.id == Msg::reh_only_first ? Text(Msg::cut_several_volumes) : why);
  volume_ = describe_volume();
  ERNSTFALL_CHECK(volume_);
  if (volume_->front() == "btrfs") return fail_with(Errc::unsupported, Msg::cut_btrfs);
  return {};
}

// Returns [source, seq, found as] of each file that is not whole; null where the service did not say.
Result<nlohmann::json> Rehearsal::read_back(const ServedFiles& served,
                                            std::vector<OwedFiles::File> files) const {
  const Deadline patience = Deadline::after(Nanos(kProcessingMaxNs));
  nlohmann::json bad = nlohmann::json::array();
  while (!files.empty()) {
    Argv paths;
    for (const OwedFiles::File& file : files) paths.push_back(served.folder + file.name);
    const bool is_last_try = patience.expired();
    ERNSTFALL_TRY(
        const Argv lines,
        on_copy(embedded::cut_sh, with_more({"read_files", served.host, served.login}, paths)));
    if (lines.size() != files.size()) return fail(Errc::protocol, "it did not read every file");
    std::vector<OwedFiles::File> again;
    for (std::size_t i = 0; i < files.size(); ++i) {
      const auto step = cut_phase::found_as(lines[i], files[i].sha256);
      if (cut_phase::may_change(step) && !is_last_try)
        again.push_back(files[i]);
      else if (step != LedgerStep::found)
        bad.push_back({files[i].source, files[i].seq,
                       step ? nlohmann::json(static_cast<int>(*step)) : nlohmann::json()});
    }
    files = std::move(again);
    if (!files.empty() && !sleep_until(Deadline::after(cut_phase::kAskAgainAfter), stop_))
      return fail(Errc::cancelled, "stopped");
  }
  return bad;
}

// Errc::unsupported if the service neither takes a new file nor refuses it.
Result<bool> Rehearsal::keeps_upload(const ServedFiles& fresh) const {
  const std::string content = "after a power cut in " + run_.id();
  const Deadline patience = Deadline::after(Nanos(kProcessingMaxNs));
  while (true) {
    ERNSTFALL_TRY(
        const Argv lines,
        on_copy(embedded::cut_sh, {"upload_file", fresh.host, fresh.login, fresh.folder, content}));
    const std::string status = join(lines, "");
    if (status.starts_with('2')) break;
    if (patience.expired()) {
      if (cut_phase::is_refusal(status)) return false;
      return fail_with(Errc::unsupported, Msg::cut_no_answer);
    }
    if (!sleep_until(Deadline::after(cut_phase::kAskAgainAfter), stop_))
      return fail(Errc::cancelled, "stopped");
  }
  ERNSTFALL_TRY(const nlohmann::json unread, read_back(fresh, {{"new", sha256_hex(content)}}));
  if (!unread.empty() && unread[0][2].is_null())
    return fail_with(Errc::unsupported, Msg::cut_no_answer);
  return unread.empty();
}

Result<nlohmann::json> Rehearsal::cut_power(const std::stop_token& stop) {
  stop_ = stop;
  ERNSTFALL_TRY(const ServedFiles served, served_files());
  // A service may flush just after it answers.
  run_.board->wait_for_acknowledgement(Deadline::after(kAcknowledgementMax), stop_);
  const TimeNs cut_at = run_.clock.now();
  ERNSTFALL_CHECK(on_copy(embedded::copy_sh, {"take_copy"}));
  ERNSTFALL_CHECK(mount_copy());
  ERNSTFALL_TRY(const History history, read_history(run_.folder / "history"));
  std::vector<OwedFiles::File> files = OwedFiles(history, run_.scenario, cut_at).all();
  if (files.empty()) return fail_with(Errc::unsupported, Msg::reh_no_files);
  files.erase(files.begin(),
              files.end() - std::min<std::ptrdiff_t>(std::ssize(files), cut_phase::kFilesMax));
  const std::size_t count = files.size();
  const TimeNs oldest_at = files.front().acknowledged_at;

  // The run's own folder may be among what is lost.
  const ServedFiles home{served.host, served.login, served.home() + "/"};
  const auto started = prepare_service().and_then([&](Nanos) { return start_prepared(home, {}); });
  if (!started)
    return fail_with(Errc::refused, Text(Msg::cut_no_start, {inner(message_of(started.error()))}));

  const ServedFiles fresh{served.host, served.login,
                          home.folder + run_folder(run_.id()) + "-after/"};
  ERNSTFALL_TRY(nlohmann::json bad, read_back(served, std::move(files)));
  ERNSTFALL_TRY(const bool takes_uploads, keeps_upload(fresh));
  // In a real failover it would have reached other machines, so an error then proves nothing.
  const bool has_errors = std::ranges::any_of(bad, [](const nlohmann::json& file) {
    return file[2] == static_cast<int>(LedgerStep::unreadable);
  });
  if (has_errors || !takes_uploads)
    ERNSTFALL_CHECK(on_copy(embedded::cut_sh, {"needs_no_other_machine"}));
  // Under protocol A the snapshot also holds what a cut would have caught on its way.
  if (bad.empty() && all_drbd_options(*run_.plan.state.find(primary_)).has("protocol", "A"))
    return fail_with(Errc::unsupported, Msg::cut_protocol_a);
  run_.progress.note(fmt::format(
      "{} of {} acknowledged uploads are missing or unusable on the copy", bad.size(), count));
  return nlohmann::json{{"from_ns", oldest_at},
                        {"cut_ns", cut_at},
                        {"bad", std::move(bad)},
                        {"takes_uploads", takes_uploads}};
}

}  // namespace ernstfall

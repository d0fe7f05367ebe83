// cut_phase: a power cut without an outage. A snapshot of the standby, taken without a flush, is a
// state that a cut of the Primary could leave. The service starts on it, and the ledger is read back.
#include "embedded/rehearsal.h"
#include "harness/execution/rehearsal/cut_timing.h"
#include "harness/execution/rehearsal/rehearsal.h"
#include "harness/foundation/core/hash.h"
#include "harness/foundation/core/lists.h"
#include "harness/foundation/lang/stored.h"
#include "probes/service_request.h"

namespace ernstfall {
namespace cut_phase {
namespace {

// Older files were flushed long ago, and the result has to fit into one event.
constexpr std::size_t kFilesMax = 2000;
constexpr std::size_t kFilesMin = 10;
// Once a copy has proven a loss, later ones only add to its share, which is not worth a minute each.
constexpr Nanos kPatienceAfterLoss = std::chrono::seconds(9);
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

// The newest ones, without most of those that were read on an earlier copy.
std::vector<OwedFiles::File> files_to_read(std::vector<OwedFiles::File> files, TimeNs read_until) {
  const auto is_new = [&](const OwedFiles::File& one) { return one.acknowledged_at > read_until; };
  const auto fresh = static_cast<std::size_t>(std::ranges::count_if(files, is_new));
  const std::size_t kept = std::min(files.size(), std::clamp(fresh, kFilesMin, kFilesMax));
  files.erase(files.begin(), files.end() - static_cast<std::ptrdiff_t>(kept));
  return files;
}

// The run's own folder may be among what is lost.
ServedFiles home_of(const ServedFiles& served) {
  return {served.host, served.login, served.home() + "/"};
}

}  // namespace
}  // namespace cut_phase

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
                                            std::vector<OwedFiles::File> files,
                                            Nanos wait_max) const {
  const Deadline patience = Deadline::after(wait_max);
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
Result<bool> Rehearsal::keeps_upload(const ServedFiles& served) const {
  const ServedFiles fresh{served.host, served.login,
                          cut_phase::home_of(served).folder + run_folder(run_.id()) + "-after/"};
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
  ERNSTFALL_TRY(const nlohmann::json unread,
                read_back(fresh, {{"new", sha256_hex(content)}}, Nanos(kProcessingMaxNs)));
  if (!unread.empty() && unread[0][2].is_null())
    return fail_with(Errc::unsupported, Msg::cut_no_answer);
  return unread.empty();
}

// Returns the time until which the copy has to hold all that was acknowledged.
Result<TimeNs> Rehearsal::take_copy_amid_uploads() const {
  const auto clients = static_cast<std::size_t>(param("clients").number);
  const Thread busy(
      [&](const std::stop_token& taken) { run_.traffic->upload_busily(clients, taken); });
  if (!sleep_until(Deadline::after(time_until_cut()), stop_))
    return fail(Errc::cancelled, "stopped");
  // A service may flush just after it answers.
  run_.board->wait_for_acknowledgement(Deadline::after(kAcknowledgementMax), stop_);
  const TimeNs cut_at = run_.clock.now();
  ERNSTFALL_CHECK(on_copy(embedded::copy_sh, {"take_copy"}));
  return cut_at;
}

// Errc::corrupt: the service does not start, or ends while it is asked.
Result<nlohmann::json> Rehearsal::ask_after_cut(const std::vector<OwedFiles::File>& files) const {
  ERNSTFALL_TRY(const ServedFiles served, served_files());
  ERNSTFALL_CHECK(
      on_copy(embedded::cut_sh,
              with_more({"start_service"}, start_arguments(cut_phase::home_of(served), {}))));
  ERNSTFALL_TRY(nlohmann::json bad, read_back(served, files, read_patience_));
  ERNSTFALL_TRY(const bool takes_uploads, keeps_upload(served));
  // In a real failover it would have reached other machines, so an error then proves nothing.
  const bool has_errors = std::ranges::any_of(bad, [](const nlohmann::json& file) {
    return file[2] == static_cast<int>(LedgerStep::unreadable);
  });
  if (has_errors || !takes_uploads)
    ERNSTFALL_CHECK(on_copy(embedded::cut_sh, {"needs_no_other_machine"}));
  // Under protocol A the snapshot also holds what a cut would have caught on its way.
  if (bad.empty() && takes_uploads &&
      all_drbd_options(*run_.plan.state.find(primary_)).has("protocol", "A"))
    return fail_with(Errc::unsupported, Msg::cut_protocol_a);
  run_.progress.note(
      fmt::format("{} of {} acknowledged uploads are missing or unusable on the copy", bad.size(),
                  files.size()));
  return nlohmann::json{{"from_ns", files.front().acknowledged_at},
                        {"bad", std::move(bad)},
                        {"takes_uploads", takes_uploads}};
}

// Errc::corrupt: the copy does not mount, or the service does not come up on it.
Result<nlohmann::json> Rehearsal::examine_cut(const std::vector<OwedFiles::File>& files) const {
  ERNSTFALL_CHECK(mount_copy());
  ERNSTFALL_CHECK(prepare_service());
  for (int start = 1;; ++start) {
    Result<nlohmann::json> found = ask_after_cut(files);
    if (found || found.error().code != Errc::corrupt || start == kStartsAfterCut) return found;
  }
}

// What cannot be read is replaced by the reason, since the copy's end is known without it.
std::string Rehearsal::evidence(const std::string& function) const {
  const Result<Argv> lines = on_copy(embedded::cut_sh, {function});
  std::string text = lines ? join(*lines, "\n") : "unknown: " + to_string(lines.error());
  for (const std::string& secret : secrets_) text = mask_secret(std::move(text), secret);
  return text;
}

Result<CutCopy> Rehearsal::cut_power(TimeNs read_until, CutTally so_far,
                                     const std::stop_token& stop) {
  stop_ = stop;
  if (so_far.uploads_lost > 0) read_patience_ = cut_phase::kPatienceAfterLoss;
  CutCopy copy;
  ERNSTFALL_TRY(copy.cut_at, take_copy_amid_uploads());
  ERNSTFALL_TRY(const History history, read_history(run_.folder / "history"));
  const OwedFiles owed(history, run_.scenario, copy.cut_at);
  if (owed.all().empty()) return fail_with(Errc::unsupported, Msg::reh_no_files);
  const auto found = examine_cut(cut_phase::files_to_read(owed.all(), read_until));
  if (!found && found.error().code != Errc::corrupt) return tl::unexpected(found.error());
  copy.fields = found ? *found : put_message("no_start", message_of(found.error()), {});
  copy.fields["cut_ns"] = copy.cut_at;
  // The search for damaged files is slow on a large volume, so one example of each harm has to do.
  if (const CutEnd end = cut_end_of(copy.fields); end > CutEnd::unknown && so_far[end] == 0) {
    copy.log = evidence("whole_log");
    copy.damaged_files = evidence("damaged_files");
  }
  return copy;
}

Result<std::string> Rehearsal::start_after_flush(const std::string& failed_log,
                                                 const std::stop_token& stop) {
  stop_ = stop;
  ERNSTFALL_TRY(const ServedFiles served, served_files());
  flush_primary();
  ERNSTFALL_CHECK(flushed_);
  ERNSTFALL_CHECK(on_copy(embedded::copy_sh, {"take_copy"}));
  ERNSTFALL_CHECK(mount_copy());
  ERNSTFALL_CHECK(prepare_service());
  ERNSTFALL_CHECK(start_prepared(cut_phase::home_of(served), {}));
  // A service that ends at its first upload on any copy says nothing about the cut.
  if (const Result<bool> kept = keeps_upload(served); !kept && kept.error().code == Errc::corrupt)
    return tl::unexpected(kept.error());
  const Result<Argv> quoted = on_copy(embedded::cut_sh, {"first_new_error", failed_log});
  return elide(trim(join(quoted.value_or(Argv()), " ")), kMaxReasonBytes);
}

}  // namespace ernstfall

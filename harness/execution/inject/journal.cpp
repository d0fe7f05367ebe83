// journal: appends flushed JSON lines, and folds them into what is still open.
#include "harness/execution/inject/journal.h"

#include <fcntl.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <tuple>

#include "harness/foundation/core/clock.h"
#include "harness/foundation/core/json.h"
#include "harness/foundation/lang/stored.h"
#include "harness/input/cluster/stored_cluster.h"

namespace ernstfall {

using nlohmann::json;

namespace {

std::filesystem::path journal_path(const std::filesystem::path& run_folder) {
  return run_folder / "journal.jsonl";
}

std::filesystem::path copy_path(const std::filesystem::path& run_folder) {
  return run_folder / "journal.copy";
}

// Enough for the records of a recovery, which must not wait for space on a full disk.
constexpr off_t kReserveBytes = 512 << 10;

// A crash may leave half a line. It is cut off before more is appended, so that the next record
// does not run into it.
Status drop_cut_line(const std::filesystem::path& path, int fd) {
  auto content = read_file(path);
  if (!content) return tl::unexpected(content.error());
  if (content->empty() || content->back() == '\n') return {};
  const std::size_t end = content->rfind('\n');
  const auto keep = end == std::string::npos ? 0 : static_cast<off_t>(end + 1);
  if (::ftruncate(fd, keep) != 0 || ::fsync(fd) != 0)
    return tl::unexpected(errno_error(path, "cannot cut the incomplete last line"));
  return {};
}

// A file system without reservations has to do without.
void reserve_space(const Fd& fd) {
  (void)::fallocate(fd.get(), FALLOC_FL_KEEP_SIZE, ::lseek(fd.get(), 0, SEEK_END), kReserveBytes);
}

Result<Fd> open_for_appending(const std::filesystem::path& path, int flags, unsigned mode) {
  Fd fd(::open(path.c_str(), O_WRONLY | O_APPEND | O_CLOEXEC | flags, mode));
  if (!fd.valid()) return tl::unexpected(errno_error(path, "cannot open the journal"));
  ERNSTFALL_CHECK(drop_cut_line(path, fd.get()));
  return fd;
}

Status append_line(const Fd& fd, const std::filesystem::path& path, const std::string& line) {
  Status written = write_durably(fd, path, line);
  if (!written) (void)drop_cut_line(path, fd.get());
  return written;
}

// `what` is only shown, so an undo that has lost it can still be done.
void undo_fields(JsonFields& fields, UndoEntry& entry) {
  fields("id", entry.id);
  fields("stage", entry.stage);
  fields("what", std::as_const(entry.what));
  fields("node", entry.node);
  fields("undo", entry.undo);
  fields("undone", entry.undone);
  if (fields.input() != nullptr ? !entry.has_dead_man : entry.disarm.empty()) return;
  fields("disarm", entry.disarm);
  fields("disarmed", entry.disarmed);
}

// The older form, "canary_path" with one of them, is in run folders that are still to be healed.
std::vector<std::string> planned_canaries(const json& line) {
  if (line.contains("canary_path")) return {line.at("canary_path").get<std::string>()};
  return line.value("canary_paths", std::vector<std::string>{});
}

// The entry stays even if its steps cannot be read: it is owed all the same.
Status take_planned_undo(JournalState& state, const json& line) {
  const int id = line.at("id").get<int>();
  std::erase_if(state.undos, [id](const UndoEntry& old) { return old.id == id; });
  UndoEntry& entry = state.undos.emplace_back();
  entry.id = id;
  entry.last_kind = "undo-planned";
  entry.what = json_text_at(line, {"what"});
  entry.applied = json_text_at(line, {"stage"}) != name_of(UndoEntry::Stage::fault);
  entry.has_dead_man = line.contains("disarm");
  entry.steps_are_lost = !read_into(line, entry, undo_fields);
  if (!entry.steps_are_lost) return {};
  // A step that was only read in part must never be taken.
  entry.undo = entry.disarm = {};
  entry.undone = entry.disarmed = {};
  return fail(Errc::corrupt, "the steps of this undo cannot be read");
}

// A record of an undo whose planning cannot be read still says that something is owed.
UndoEntry& entry_with(JournalState& state, int id) {
  const auto known = std::ranges::find(state.undos, id, &UndoEntry::id);
  if (known != state.undos.end()) return *known;
  UndoEntry& entry = state.undos.emplace_back();
  entry.id = id;
  entry.applied = entry.steps_are_lost = true;
  if (id == kRunbookUndoId) entry.stage = UndoEntry::Stage::restore;
  if (id == kResidueUndoId || id == kServiceUndoId) entry.stage = UndoEntry::Stage::residue;
  return entry;
}

void take_progress(UndoEntry& entry, const std::string& kind, const json& line) {
  entry.last_kind = kind;
  entry.pending = line.value("pending", false);
  if (kind == "applying" || kind == "applied" || kind == "confirmed") entry.applied = true;
  if (kind == "confirmed") entry.confirmed = true;
  if (kind == "undoing") ++entry.tries;
  if (kind == "dirty") entry.problem = message_at(line, "why");
  if (kind != "clean") return;
  entry.clean = true;
  entry.problem = {};
  entry.watched_until_s = line.value("watched_until_s", std::time_t{0});
}

Status apply_line(JournalState& state, const json& line) {
  const auto kind = line.at("kind").get<std::string>();
  state.last_at = json_text_at(line, {"at"});
  if (kind == "run-begin") {
    state.cluster_file = json_text_at(line, {"cluster_file"});
    state.run_id = line.at("run_id").get<std::string>();
    state.cluster = line.at("cluster").get<std::string>();
  } else if (kind == "initial-state") {
    state.initial_state = line.at("state").get<std::string>();
    state.found = line.value("found", FoundLevels());
  } else if (kind == "service-answered") {
    state.service = {line.value("health", false), line.value("uploads", false)};
  } else if (kind == "run-end") {
    state.ended = true;
  } else if (kind == "lock-planned" || kind == "lock-released") {
    state.lock_owner = kind == "lock-planned" ? line.at("owner").get<std::string>() : "";
    state.reboots_locked = line.value("reboots", false);
  } else if (kind == "files-planned" || kind == "files-removed") {
    state.files_left = kind == "files-planned";
    state.canary_paths = state.files_left ? planned_canaries(line) : std::vector<std::string>{};
  } else if (kind == "undo-planned") {
    return take_planned_undo(state, line);
  } else if (kind == "accepted") {
    state.accepted = {line.value("at", ""), line.value("reason", ""),
                      line.value("differences", std::vector<std::string>{})};
  } else if (kind == "owner-told") {
    state.owner_is_told = line.value("emergency", false);
  } else if (line.contains("id")) {
    take_progress(entry_with(state, line.at("id").get<int>()), kind, line);
  }
  return {};
}

Status apply_text(JournalState& state, const std::string& text) {
  try {
    return apply_line(state, json::parse(text));
  } catch (const json::exception& error) {
    return fail(Errc::corrupt, "this line cannot be read: {}", error.what());
  }
}

struct FoldedFile {
  JournalState state;
  std::size_t good_lines = 0;
};

Result<FoldedFile> fold_file(const std::filesystem::path& path) {
  FoldedFile file;
  if (std::error_code ec; !std::filesystem::exists(path, ec)) return file;
  ERNSTFALL_TRY(const std::string content, read_file(path));
  const std::vector<std::string> lines = split(content, '\n');
  file.state.cut_line = !content.empty() && !content.ends_with('\n');
  for (std::size_t i = 0; i + 1 < lines.size(); ++i)
    if (apply_text(file.state, lines[i]))
      ++file.good_lines;
    else
      file.state.damaged_lines.push_back(i + 1);
  return file;
}

bool is_better(const Result<FoldedFile>& copy, const Result<FoldedFile>& original) {
  return copy && copy->good_lines > (original ? original->good_lines : 0);
}

}  // namespace

Result<Journal> Journal::open(const std::filesystem::path& run_folder) {
  const std::filesystem::path path = journal_path(run_folder);
  ERNSTFALL_TRY(Fd fd, open_for_appending(path, O_CREAT, 0644));
  const bool is_new = ::lseek(fd.get(), 0, SEEK_END) == 0;
  Fd copy = open_for_appending(copy_path(run_folder), is_new ? O_CREAT : 0, 0644).value_or(Fd());
  reserve_space(fd);
  if (copy.valid()) reserve_space(copy);
  ERNSTFALL_CHECK(fsync_directory(run_folder));
  return Journal(path, std::move(fd), std::move(copy));
}

Status Journal::record(std::string_view kind, const json& fields) {
  if (!allowed_()) return fail(Errc::cancelled, "the supervisor has taken this run over");
  json line = fields;
  line["kind"] = kind;
  line["at"] = format_utc(wall_now());
  const std::string text = dump_json(line) + "\n";
  ERNSTFALL_CHECK(append_line(fd_, path_, text));
  if (copy_.valid()) (void)append_line(copy_, copy_path(run_folder()), text);
  return {};
}

void Journal::retire() {
  const std::filesystem::path copy = copy_path(run_folder());
  std::error_code ec;
  if (is_better(fold_file(copy), fold_file(path_))) {
    std::filesystem::rename(copy, path_, ec);
    if (!ec) fd_ = std::move(copy_);
  } else {
    std::filesystem::remove(copy, ec);
  }
  copy_.reset();
  remove_private_twins(run_folder());
  std::ignore = ::ftruncate(fd_.get(), ::lseek(fd_.get(), 0, SEEK_END));
}

UndoEntry residue_undo() {
  UndoEntry entry;
  entry.id = kResidueUndoId;
  entry.stage = UndoEntry::Stage::residue;
  entry.what = "residue";
  return entry;
}

UndoEntry service_undo() {
  UndoEntry entry = residue_undo();
  entry.id = kServiceUndoId;
  entry.what = "service";
  return entry;
}

Status Journal::leave_open(const UndoEntry& entry, const Text& why, bool pending) {
  if (entry.stage == UndoEntry::Stage::residue)
    ERNSTFALL_CHECK(record("undo-planned", undo_to_json(entry)));
  return record("dirty", put_message("why", why, {{"id", entry.id}, {"pending", pending}}));
}

const UndoEntry* JournalState::open(UndoEntry::Stage stage) const {
  const auto owed = std::ranges::find_if(
      undos, [stage](const UndoEntry& entry) { return !entry.clean && entry.stage == stage; });
  return owed == undos.end() ? nullptr : &*owed;
}

bool JournalState::is_pending() const {
  return has_open_undo() && std::ranges::all_of(undos, [](const UndoEntry& entry) {
           return entry.clean || entry.pending;
         });
}

json JournalState::before() const {
  const json state = json::parse(initial_state, nullptr, false);
  return state.is_object() ? state : json::object();
}

bool JournalState::has_open_undo() const {
  return std::any_of(undos.begin(), undos.end(), [](const UndoEntry& e) { return !e.clean; });
}

bool JournalState::is_watched() const {
  return std::ranges::any_of(undos, [](const UndoEntry& e) { return e.watched_until_s != 0; });
}

bool JournalState::owes_nothing() const {
  return !has_open_undo() && !is_watched() && !files_left && lock_owner.empty();
}

std::string journal_stamp(const std::filesystem::path& run_folder) {
  return file_stamp(journal_path(run_folder)) + " " + file_stamp(copy_path(run_folder));
}

Result<JournalState> read_journal(const std::filesystem::path& run_folder) {
  Result<FoldedFile> original = fold_file(journal_path(run_folder));
  Result<FoldedFile> copy = fold_file(copy_path(run_folder));
  if (is_better(copy, original)) return std::move(copy->state);
  ERNSTFALL_CHECK(original);
  return std::move(original->state);
}

json undo_to_json(const UndoEntry& entry) {
  return json_of(entry, undo_fields);
}

}  // namespace ernstfall

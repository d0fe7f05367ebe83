// journal: appends flushed JSON lines, and reads them back.
#include "harness/execution/inject/journal.h"

#include <fcntl.h>
#include <unistd.h>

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

std::string line_of(Record kind, json fields) {
  fields["kind"] = name_of(kind);
  fields["at"] = format_utc(wall_now());
  return dump_json(fields) + "\n";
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
    if (file.state.take_line(lines[i]))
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

// The copy only stands in for a damaged original, so a line that it lacks is no failure.
Status Journal::append(const std::string& line) {
  if (!allowed_()) return fail(Errc::cancelled, "the supervisor has taken this run over");
  ERNSTFALL_CHECK(append_line(fd_, path_, line));
  if (copy_.valid() && !append_line(copy_, copy_path(run_folder()), line)) copy_.reset();
  return {};
}

Status Journal::write_notes() {
  for (; !unwritten_.empty(); unwritten_.pop_front()) ERNSTFALL_CHECK(append(unwritten_.front()));
  return {};
}

Status Journal::record(Record kind, const json& fields) {
  const std::lock_guard lock(*mutex_);
  const std::string line = line_of(kind, fields);
  ERNSTFALL_CHECK(write_notes());
  ERNSTFALL_CHECK(append(line));
  std::ignore = state_.take_line(line);
  return {};
}

void Journal::note(Record kind, const json& fields) {
  const std::lock_guard lock(*mutex_);
  if (!allowed_()) return;
  std::ignore = state_.take_line(unwritten_.emplace_back(line_of(kind, fields)));
  std::ignore = write_notes();  // catch_up() tells
}

void Journal::note(Record kind) {
  note(kind, json::object());
}

void Journal::leave_open(const UndoEntry& entry, Open state, const Text& why) {
  if (entry.stage == UndoEntry::Stage::residue) note(Record::undo_planned, undo_to_json(entry));
  note(Record::dirty, put_message("why", why, {{"id", entry.id}, {"state", name_of(state)}}));
}

Status Journal::catch_up() {
  const std::lock_guard lock(*mutex_);
  return write_notes();
}

JournalState Journal::state() {
  const std::lock_guard lock(*mutex_);
  std::string stamp = journal_stamp(run_folder());
  if (stamp == state_stamp_) return state_;
  if (Result<JournalState> written = read_journal(run_folder())) {
    state_ = std::move(*written);
    state_stamp_ = std::move(stamp);
    for (const std::string& line : unwritten_) std::ignore = state_.take_line(line);
  }
  return state_;
}

void Journal::retire() {
  const std::lock_guard lock(*mutex_);
  if (!write_notes()) return;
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

}  // namespace ernstfall

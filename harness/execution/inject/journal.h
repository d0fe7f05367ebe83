// journal: what may have to be undone, flushed to disk before anything is touched.
//
// `RUN/journal.jsonl`, one JSON object a line, fsync after each; journal_state.h has their kinds. A
// last line that was cut by a crash is dropped; nothing was touched before its flush.
//
// Until the run owes nothing, the journal has disk space in reserve, and `journal.copy` beside it
// holds every line again. Readers take whichever of the two has more lines that can be read.
#pragma once

#include <deque>
#include <filesystem>
#include <functional>
#include <memory>

#include "harness/execution/inject/journal_state.h"
#include "harness/foundation/core/files.h"
#include "harness/foundation/core/threads.h"

namespace ernstfall {

// Several threads may use one.
class Journal {
 public:
  // Creates the file, or opens it for appending.
  static Result<Journal> open(const std::filesystem::path& run_folder);

  // For what must be on disk before the work may go on. Adds "at" (UTC) and "kind".
  Status record(Record kind, const nlohmann::json& fields);
  // For a recovery, which must not wait for a disk of ours. A line that cannot be written counts in
  // state(), and is tried again before any later one. So the file always reads as if its writer had
  // died at some point, and whoever heals it takes up from there.
  void note(Record kind, const nlohmann::json& fields);
  void note(Record kind);
  // Notes how an undo stands, and why; a residue is planned by this.
  void leave_open(const UndoEntry& entry, Open state, const Text& why);
  // Writes the notes that are left. An error: the file lacks some.
  Status catch_up();

  // With what other processes have written, as far as the file can be read.
  JournalState state();

  // For a run that owes nothing: gives the reserve back, keeps only the better of the two files,
  // and removes the private twins, which hold the secrets of steps.
  void retire();
  // Records are refused once `allowed` is false, because another process has taken over.
  void only_while(std::function<bool()> allowed) { allowed_ = std::move(allowed); }
  std::filesystem::path run_folder() const { return path_.parent_path(); }

 private:
  Journal(std::filesystem::path path, Fd fd, Fd copy)
      : path_(std::move(path)), fd_(std::move(fd)), copy_(std::move(copy)) {}
  Status append(const std::string& line);
  Status write_notes();

  std::filesystem::path path_;
  Fd fd_;
  Fd copy_;  // not valid: there is none
  std::function<bool()> allowed_ = [] { return true; };
  std::unique_ptr<Mutex> mutex_ = std::make_unique<Mutex>();
  std::deque<std::string> unwritten_;
  JournalState state_;
  std::string state_stamp_;
};

// No journal is an empty one. Damaged lines are skipped, because the others may switch a node on.
Result<JournalState> read_journal(const std::filesystem::path& run_folder);
// It changes whenever what read_journal() reads does.
std::string journal_stamp(const std::filesystem::path& run_folder);

}  // namespace ernstfall

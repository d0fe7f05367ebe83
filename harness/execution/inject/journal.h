// journal: what may have to be undone, flushed to disk before anything is touched.
//
// `RUN/journal.jsonl`, one JSON object a line, fsync after each. Life of one undo:
//   undo-planned -> armed -> applying -> applied -> confirmed -> undoing -> clean
// or, at any point, dirty (undo tried and not proven). Everything planned and not clean is open:
// `heal` finishes it. Beside these: files-planned before the first write into the service
// or, with "canary_paths", onto replicated volumes, and files-removed; lock-planned before the
// cluster's lock is taken (with "reboots", kured's too), and lock-released; service-answered
// before the fault; accepted when the owner has accepted a residue; owner-told when an emergency
// was sent, or called off. A last line that was cut by a crash is dropped; nothing was touched
// before its flush.
//
// Until the run owes nothing, the journal has disk space in reserve, and `journal.copy` beside it
// holds every line again. Readers take whichever of the two has more lines that can be read.
#pragma once

#include <filesystem>
#include <functional>
#include <limits>
#include <nlohmann/json_fwd.hpp>
#include <optional>
#include <string>
#include <vector>

#include "harness/execution/faults/plan.h"
#include "harness/foundation/core/enum_names.h"
#include "harness/foundation/core/files.h"
#include "harness/foundation/core/result.h"
#include "harness/input/kubernetes/as_found.h"

namespace ernstfall {

struct UndoEntry;

class Journal {
 public:
  // Creates the file, or opens it for appending.
  static Result<Journal> open(const std::filesystem::path& run_folder);
  // Adds "at" (UTC) and "kind", writes one line, flushes it to disk.
  Status record(std::string_view kind, const nlohmann::json& fields);
  // Records why an undo stays open; a residue is planned by this. `pending`: it only waits for a
  // resync, so a night may finish it.
  Status leave_open(const UndoEntry& entry, const Text& why, bool pending);
  // For a run that owes nothing: gives the reserve back, keeps only the better of the two files,
  // and removes the private twins, which hold the secrets of steps.
  void retire();
  // Records are refused once `allowed` is false, because another process has taken over.
  void only_while(std::function<bool()> allowed) { allowed_ = std::move(allowed); }
  std::filesystem::path run_folder() const { return path_.parent_path(); }

 private:
  Journal(std::filesystem::path path, Fd fd, Fd copy)
      : path_(std::move(path)), fd_(std::move(fd)), copy_(std::move(copy)) {}
  std::filesystem::path path_;
  Fd fd_;
  Fd copy_;  // not valid: there is none
  std::function<bool()> allowed_ = [] { return true; };
};

// One undo as the journal knows it.
struct UndoEntry {
  // fault: undone at once. restore: a runbook's failback; only after redundancy is restored.
  // residue: the cluster differs from its state before the run; clean when it no longer does.
  enum class Stage { fault, restore, residue };
  int id = 0;
  Stage stage = Stage::fault;
  std::string what;  // "node.power-off on prod", "runbook"
  std::string node;  // empty for the runbook
  std::vector<Action> undo;
  std::vector<Observation> undone;
  std::vector<Action> disarm;
  std::vector<Observation> disarmed;
  std::string last_kind;   // how far it got
  bool confirmed = false;  // its effect was seen
  bool clean = false;
  bool has_dead_man = false;
  bool applied = false;         // until then, only its dead-man has touched the node
  Text problem = {};            // of the last `dirty` record
  bool pending = false;         // see Journal::leave_open()
  int tries = 0;                // how often its undo was begun
  bool steps_are_lost = false;  // the line that planned it is damaged
  // It is clean, but an order to switch its node off may arrive until then. 0: none is expected.
  std::time_t watched_until_s = 0;
};

// Fault ids count up from 0 and never reach these.
inline constexpr int kResidueUndoId = std::numeric_limits<int>::max();
inline constexpr int kRunbookUndoId = kResidueUndoId - 1;
inline constexpr int kServiceUndoId = kResidueUndoId - 2;
inline constexpr int kSteeringUndoId = kResidueUndoId - 3;
inline constexpr int kResumeUndoId = kResidueUndoId - 4;
// These have no steps: they are clean once the nodes are as before, or users are served.
UndoEntry residue_undo();
UndoEntry service_undo();

// What worked for users before the fault, and so has to work afterwards.
struct ServiceProof {
  bool health = false;
  bool uploads = false;
};

// Differences that the owner has accepted with `heal --accept`.
struct AcceptedResidue {
  std::string utc;
  std::string reason;
  std::vector<std::string> differences;
};

struct JournalState {
  std::string run_id;
  std::string cluster;
  std::string cluster_file;  // the owner's, which says whom to notify
  std::vector<UndoEntry> undos;
  std::string initial_state;    // comparison key of the cluster's state before the first fault
  FoundLevels found;            // of what the runbook resumes, scales up or uncordons
  bool ended = false;           // run-end seen
  std::string lock_owner;       // the cluster's lock is still held in this name; empty: released
  bool reboots_locked = false;  // kured's lock too, same name
  bool files_left = false;      // the run wrote files into the service and did not remove them
  // And a block canary's folder below each of these mounts.
  std::vector<std::string> canary_paths;
  bool cut_line = false;                   // the last line was incomplete and was dropped
  std::vector<std::size_t> damaged_lines;  // skipped; counted from 1
  std::string last_at;                     // UTC of the last record
  bool owner_is_told = false;              // of an emergency that is not over
  ServiceProof service;
  std::optional<AcceptedResidue> accepted;

  bool has_open_undo() const;
  const UndoEntry* open(UndoEntry::Stage stage) const;  // nullptr: none of that stage is open
  bool is_watched() const;                              // see UndoEntry::watched_until_s
  bool owes_nothing() const;                            // no undo, watch, file or lock
  bool is_pending() const;        // something is open, and all of it only waits for a resync
  nlohmann::json before() const;  // `initial_state`; empty if it is missing or damaged
};

// No journal is an empty one. Damaged lines are skipped, because the others may switch a node on.
Result<JournalState> read_journal(const std::filesystem::path& run_folder);
// It changes whenever what read_journal() reads does.
std::string journal_stamp(const std::filesystem::path& run_folder);

constexpr auto enum_names(UndoEntry::Stage) {
  return std::array{"fault", "restore", "residue"};
}
nlohmann::json undo_to_json(const UndoEntry& entry);

}  // namespace ernstfall

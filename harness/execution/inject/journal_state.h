// journal_state: what the records of a journal say is still owed. Pure; journal.h keeps the file.
//
// Life of one undo:
//   undo-planned -> armed -> applying -> [ordered] -> applied -> confirmed -> undoing -> clean
// or, at any point, dirty (undo tried and not proven). Everything planned and not clean is open:
// `heal` finishes it.
#pragma once

#include <ctime>
#include <limits>
#include <nlohmann/json_fwd.hpp>
#include <optional>
#include <string>
#include <vector>

#include "harness/execution/faults/plan.h"
#include "harness/foundation/core/enum_names.h"
#include "harness/foundation/core/result.h"
#include "harness/foundation/lang/language.h"
#include "harness/input/kubernetes/as_found.h"

namespace ernstfall {

enum class Record : std::uint8_t {
  // Of one undo, with its "id".
  undo_planned,
  armed,
  applying,
  ordered,  // PowerOrders: before an order to cut the power, and once more after it
  kept,     // KeptUntil
  applied,
  confirmed,
  undoing,
  clean,
  dirty,
  // Of the run.
  run_begin,
  initial_state,
  lock_planned,  // before the cluster's lock is taken; with "reboots", kured's too
  lock_released,
  files_planned,  // before the first write into the service or, with "canary_paths", onto volumes
  files_removed,
  service_answered,  // before the fault
  late_cut,          // LateCut, whenever more is known of it
  owner_told,        // an emergency was sent, or called off
  accepted,          // the owner has accepted a residue
  healed,
  run_end,
};
constexpr auto enum_names(Record /*record*/) {
  return std::array{"undo-planned",
                    "armed",
                    "applying",
                    "ordered",
                    "kept",
                    "applied",
                    "confirmed",
                    "undoing",
                    "clean",
                    "dirty",
                    "run-begin",
                    "initial-state",
                    "lock-planned",
                    "lock-released",
                    "files-planned",
                    "files-removed",
                    "service-answered",
                    "late-cut",
                    "owner-told",
                    "accepted",
                    "healed",
                    "run-end"};
}

// How an undo stands while it is open.
enum class Open : std::uint8_t {
  owed,
  begun,
  failed,
  waits_for_redundancy,
  waits_for_resync,  // one that makes progress
  waits_for_hours,   // those of `guards.windows`
  users_harmed,
  users_out_of_sight,  // nothing answers this machine
  users_unknown,       // for any other reason
};
constexpr auto enum_names(Open /*open*/) {
  return std::array{"owed",
                    "begun",
                    "failed",
                    "waits-for-redundancy",
                    "waits-for-resync",
                    "waits-for-hours",
                    "users-harmed",
                    "users-out-of-sight",
                    "users-unknown"};
}

// The orders to cut a node's power that have left this machine. Each may cut it once.
struct PowerOrders {
  int sent = 0;
  bool has_cut = false;
  std::time_t due_s = 0;  // the last one is within its time until then

  int open() const { return std::max(0, sent - (has_cut ? 1 : 0)); }
};
void json_fields(JsonFields& fields, PowerOrders& orders);

// Orders that are overdue, and may arrive all the same.
struct OrdersAwaited {
  std::time_t until_s = 0;
  int orders = 1;
  std::string boot_id = {};  // of the node when the watch began; empty: not known
};

// A hold must not be undone while its node may still be reset.
struct KeptUntil {
  std::time_t until_s = 0;
  std::int64_t at_most_s = 0;  // in case the clock is set back
};
void json_fields(JsonFields& fields, KeptUntil& kept);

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
  Open state = Open::owed;
  bool confirmed = false;  // its effect was seen
  bool clean = false;
  bool has_dead_man = false;
  bool applied = false;         // until then, only its dead-man has touched the node
  Text problem = {};            // of the last `dirty` record
  int tries = 0;                // how often its undo was begun
  bool steps_are_lost = false;  // the line that planned it is damaged
  PowerOrders orders = {};
  KeptUntil kept = {};
  std::optional<OrdersAwaited> watch = {};  // only while it is clean

  // Nothing is wrong with it, and a later night may finish it.
  bool is_pending() const {
    return state == Open::waits_for_resync || state == Open::waits_for_hours;
  }
  bool switches_on() const;
};
constexpr auto enum_names(UndoEntry::Stage) {
  return std::array{"fault", "restore", "residue"};
}
nlohmann::json undo_to_json(const UndoEntry& entry);
// The fields of Record::clean.
nlohmann::json clean_record(int id, const std::string& by,
                            const std::optional<OrdersAwaited>& watch = {});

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

// Real files that a cut without protection may have damaged. A file of the run has them all.
inline constexpr const char* kFilesAtRiskFile = "files-at-risk.txt";
struct FilesAtRisk {
  std::uint64_t count = 0;
  std::vector<std::string> first;
  Text problem;  // why some may be missing
};
void json_fields(JsonFields& fields, FilesAtRisk& files);

// An overdue order has cut a node's power while users were not protected.
struct LateCut {
  std::string node;
  std::time_t after_s = 0;  // it came between these two
  std::time_t by_s = 0;
  bool had_data = true;                   // users' writes may have been in its memory
  std::optional<FilesAtRisk> files = {};  // none: the volume has not been searched yet
};
void json_fields(JsonFields& fields, LateCut& cut);
Text late_cut_text(const LateCut& cut);

struct JournalState {
  std::string run_id;
  std::string cluster;
  std::string cluster_file;               // the owner's, which says whom to notify
  Language language = Language::english;  // of messages to the owner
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
  std::optional<LateCut> late_cut;

  // Errc::corrupt: the line cannot be read, or only in part.
  Status take_line(const std::string& line);

  bool has_open_undo() const;
  const UndoEntry* open(UndoEntry::Stage stage) const;  // nullptr: none of that stage is open
  const UndoEntry* open(int id) const;
  bool is_watched() const;        // see UndoEntry::watch
  bool is_watched_now() const;    // and its time is not over
  bool owes_nothing() const;      // no undo, watch, file or lock
  bool is_pending() const;        // something is open, and all of it is pending
  nlohmann::json before() const;  // `initial_state`; empty if it is missing or damaged
  std::string former_primary() const;
};

}  // namespace ernstfall

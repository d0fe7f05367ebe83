// ledger_book: the steps of a ledger's entries; each is in the history before anything follows
// from it. Thread-safe, and outlives its ledger as long as answers may come.
#pragma once

#include <string>
#include <vector>

#include "harness/execution/load/group_sync.h"
#include "harness/foundation/core/threads.h"
#include "harness/foundation/history/history.h"
#include "harness/foundation/http/engine.h"
#include "probes/restraint.h"

namespace ernstfall {

// What the answer to a PUT says about its file. Pure.
LedgerStep step_of_answer(const HttpResponse& response);

class LedgerBook {
 public:
  LedgerBook(HistoryWriter& history, SourceId source, std::size_t max_in_flight)
      : history_(history), source_(source), open_(max_in_flight), sync_(history) {}

  Status start() { return sync_.start(); }

  // The next number, with `invoked` in the history. Errc::refused: too many are in flight;
  // Errc::io: the history takes no more, and a write that is not recorded must not be sent.
  Result<std::uint64_t> begin();
  void end(std::uint64_t seq, LedgerStep step, TimeNs at, std::int32_t code, std::string detail);

  // False when the deadline passed first.
  bool wait_until_idle(Deadline deadline) { return open_.wait_for_all(deadline.time()); }
  // Flushes, and ends the flushing. The first error that a record met.
  Status close();

  // Neither refused nor without hope: what the audit has to read.
  struct Entry {
    std::uint64_t seq = 0;
    bool acknowledged = false;
    TimeNs answered_at = 0;
  };
  std::vector<Entry> entries_to_audit() const;  // acknowledged ones first

 private:
  Status append(const LedgerRecord& record);

  HistoryWriter& history_;
  const SourceId source_;
  OpenRequests open_;
  GroupSync sync_;
  mutable Mutex mutex_;
  std::vector<LedgerStep> steps_;    // index = seq
  std::vector<TimeNs> answered_at_;  // likewise
  Status recorded_;                  // the first failure
};

}  // namespace ernstfall

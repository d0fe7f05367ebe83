// ledger: unique files written through WebDAV at a fixed rate; every acknowledgement is in the
// history, outside the cluster, before anything else happens; all are read back and hashed at the
// end.
//
//   <user's files>/ernstfall-<run id>/<writer>-<seq>   the body follows from (run id, writer, seq)
//
// They go by TUS where the service offers that, because its clients then take it, and else by PUT.
// Open loop like a probe: a write that hangs delays no other. A timeout, a reset or a 5xx is
// indeterminate: the file may be there. Only an acknowledged file that is gone or differs is lost.
//
// Durability of the ledger itself: a step survives SIGKILL of this process as soon as it is
// appended, which is within microseconds of the answer; a power cut of this machine can take the
// steps of the last GroupSync::kWindow (100 ms) and one flush.
#pragma once

#include <memory>
#include <stop_token>
#include <string>

#include "harness/foundation/history/history.h"
#include "harness/foundation/http/engine.h"
#include "harness/input/cluster/cluster.h"
#include "harness/input/scenario/scenario.h"
#include "probes/ask_until.h"
#include "probes/service_turns.h"

namespace ernstfall {

extern const CatalogueEntry kLedgerWebdav;

// The body of one entry: header line with run, writer and seq, then padding that follows from them;
// exactly `size_bytes` long (at least 128). Pure.
std::string ledger_body(const std::string& run_id, const std::string& writer, std::uint64_t seq,
                        std::uint64_t size_bytes);

class Ledger {
 public:
  // Makes the folder; Errc::unreachable when the service does not let us. `writer` is the name of
  // the source, unique in the run. `history` must outlive `http`: an answer that comes after this
  // ledger is gone is still recorded.
  static Result<std::unique_ptr<Ledger>> start(HistoryWriter& history, HttpEngine& http,
                                               const Cluster& cluster, const std::string& run_id,
                                               const std::string& writer, const LoadSpec& spec,
                                               const std::stop_token& stop, ServiceTurn turn = {});
  virtual ~Ledger() = default;  // stops writing; no audit

  // Adds that many clients who upload with hardly a pause, until `stop`. They take turns at a slow
  // service, give way to a strained one, and give up for the run once an upload of theirs has failed.
  virtual void upload_busily(std::size_t clients, const std::stop_token& stop) = 0;
  // No write is begun after this.
  virtual void stop_writing() = 0;
  // Likewise, and waits for those in flight (at most their timeout).
  virtual void stop() = 0;
  // Reads back every entry that was acknowledged or may be there, and records what it found. 5xx,
  // 425 and no answer are asked again, at most until the deadline; what nothing is known about by
  // then stays unaudited (nothing is recorded), so that the verdict is unknown and not pass;
  // Errc::timeout says how many those are. `say` hears what it waits for.
  virtual Status audit(Deadline deadline, const std::stop_token& stop, const Say& say = {}) = 0;
};

}  // namespace ernstfall

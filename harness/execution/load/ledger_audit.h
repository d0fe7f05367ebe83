// ledger_audit: reads the entries of a ledger back, and records what it finds.
//
//   200, same bytes        found         asked no more
//   200, other bytes       wrong         once another file was read, and it is the same again
//   200, no bytes          empty         likewise
//   404, 410               lost          likewise
//   425                    asked again; stuck at the deadline, or a minute after its upload if a
//                          later one can be read
//   429, a ban             says nothing; asked again after a pause
//   500 and its like       asked again; unreadable at the deadline, after kMinBrokenAnswers of them,
//                          when another file was read between them
//   no answer, 502-504,    either the service is away, or it cannot give this file. A file that can
//   401 and anything else  be read is asked between them: when it is read each time, the others are
//                          unreadable (audit_evidence.h); when it is not, nothing is known about
//                          any file, and one is asked now and then until the service is back
//
// The file that can be read is one of the ledger, or one that is stored for this when there is
// none.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "harness/execution/load/audit_evidence.h"
#include "harness/execution/load/ledger_book.h"
#include "harness/foundation/core/say.h"
#include "harness/foundation/history/history.h"
#include "harness/foundation/http/engine.h"

namespace ernstfall {

struct LedgerAudit {
  // Few: users and probes still want their answers meanwhile.
  static constexpr std::size_t kMaxInFlight = 2;
  static constexpr int kMinBrokenAnswers = 3;
  // So many files may be refused before it is looked whether others can be read.
  static constexpr std::size_t kMaxRefusals = 8;
  static constexpr Nanos kPatience = std::chrono::seconds(30);

  HistoryWriter& history;
  HttpEngine& http;
  SourceId source = 0;
  Nanos timeout{};
  std::function<HttpRequest(std::uint64_t seq)> request;
  std::function<std::string(std::uint64_t seq)> body;

  // Between two questions. An entry that is not readable yet is asked less and less often.
  Nanos second_look = std::chrono::seconds(1);
  Nanos away_pause = std::chrono::milliseconds(500);
  Nanos first_pause = std::chrono::milliseconds(250);
  Nanos longest_pause = std::chrono::seconds(4);
  // A file that is refused while others are read may still come back within this time.
  Nanos patience = kPatience;
  std::size_t in_flight_max = kMaxInFlight;
  // While this holds, files are read one at a time.
  std::function<bool()> is_strained = [] { return false; };
  // What it waits for, when it takes long.
  Say say = {};
  Nanos first_word = std::chrono::seconds(5);
  Nanos next_word = std::chrono::seconds(30);

  // Errc::timeout when acknowledged entries are left without a word on them.
  Status run(const std::vector<LedgerBook::Entry>& entries, Deadline deadline,
             const std::stop_token& stop) const;
};

}  // namespace ernstfall

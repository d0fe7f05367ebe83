// history: everything observed in a run, appended while it happens, on one monotonic axis.
//
// A history is a folder of files `NNNNNN.efh`: a header, then records framed as
//   u32 length of body | u32 CRC-32C of body | body (kind byte, fields, little-endian)
// written through a shared file mapping that is grown by allocation in advance: a record that
// append() returned from survives SIGKILL of this process, and a full disk is an error, never a
// crash. sync() also survives a power cut of this machine. Reading stops at the last whole record.
#pragma once

#include <algorithm>
#include <cstdint>
#include <filesystem>
#include <map>
#include <memory>
#include <nlohmann/json_fwd.hpp>
#include <string>
#include <string_view>
#include <vector>

#include "harness/foundation/core/clock.h"
#include "harness/foundation/core/enum_names.h"
#include "harness/foundation/core/result.h"

namespace ernstfall {

using SourceId = std::uint32_t;

// A producer: a probe, a load, a node's stream, or the run itself.
struct Source {
  SourceId id = 0;
  std::string name;      // unique: "webdav.write", "node.reach@prod", "drbd.state@mirror", "run"
  std::string kind;      // catalogue name: "webdav.write"; "run" for the run itself
  std::string node;      // node it is about; empty for the service as a whole
  TimeNs period_ns = 0;  // schedule; 0: not periodic
  TimeNs timeout_ns = 0;
};

enum class Outcome : std::uint8_t {
  ok,
  degraded,       // answered, but not as it should (slow, 425)
  failed,         // answered wrongly, or refused
  timeout,        // no answer within the timeout
  missed,         // the harness missed the slot: not evidence of anything
  indeterminate,  // a write that may or may not have happened
  held_back,      // not sent: earlier requests were still unanswered (probes/restraint.h)
};
constexpr auto enum_names(Outcome) {
  return std::array{"ok", "degraded", "failed", "timeout", "missed", "indeterminate", "held-back"};
}
// ok and degraded count as available; missed counts as nothing.
constexpr bool is_available(Outcome o) {
  return o == Outcome::ok || o == Outcome::degraded;
}
// Whether a request was sent, so the outcome says something about the other side.
constexpr bool was_asked(Outcome o) {
  return o != Outcome::missed && o != Outcome::held_back;
}

// Size limit of a sample's detail; longer text is elided.
constexpr std::size_t kMaxDetailBytes = 200;

struct Sample {
  SourceId source = 0;
  TimeNs scheduled = 0;  // latency counts from here
  TimeNs started = 0;
  TimeNs ended = 0;
  Outcome outcome = Outcome::missed;
  std::int32_t code = 0;  // HTTP status, curl error as negative number, 0 when it has none
  std::string detail;     // short, no secrets
};

// Something that happened at one moment. `kind` is one of kinds.h.
struct Event {
  SourceId source = 0;
  TimeNs at = 0;  // when we learnt of it
  std::string kind;
  std::string text;  // raw line or JSON object, as kinds.h says

  nlohmann::json fields() const;  // an empty object if the text is none
};

// One step in the life of a ledger entry. Body and name follow from (run id, writer, seq).
enum class LedgerStep : std::uint8_t {
  invoked,        // about to be sent
  acknowledged,   // 201/204 received
  refused,        // surely not stored (connection refused before sending, 4xx)
  indeterminate,  // timeout, reset, 5xx: may be stored
  // audit at the end:
  found,       // body matches
  lost,        // 404
  unreadable,  // repeated 5xx
  stuck,       // 425 until the audit's deadline
  wrong,       // body differs (hash)
  empty,       // no body at all; older runs call that wrong
};
constexpr auto enum_names(LedgerStep) {
  return std::array{"invoked", "acknowledged", "refused", "indeterminate", "found",
                    "lost",    "unreadable",   "stuck",   "wrong",         "empty"};
}
// The file is there, but the service does not give it back as it was written.
constexpr bool is_broken_file(LedgerStep step) {
  return step == LedgerStep::unreadable || step == LedgerStep::stuck || step == LedgerStep::wrong ||
         step == LedgerStep::empty;
}

// Fewer answers than this say nothing about a part of a run.
constexpr std::size_t kFewestAnswers = 10;

// Fewer acknowledgements before a fault say nothing about what it destroys. Only the writes of the
// last half minute or so are at risk, so a slow ledger gains nothing by reaching back further.
constexpr std::uint64_t fewest_acknowledged_writes(double rate_hz) {
  constexpr double kMost = 20;
  constexpr double kFewest = 8;
  constexpr double kAtRiskS = 40;
  return static_cast<std::uint64_t>(rate_hz > 0 ? std::clamp(rate_hz * kAtRiskS, kFewest, kMost)
                                                : kMost);
}

// OpenCloud processes an upload within seconds.
constexpr TimeNs kProcessingMaxNs = 60 * kNsPerSecond;

struct LedgerRecord {
  SourceId source = 0;
  std::uint64_t seq = 0;
  LedgerStep step = LedgerStep::invoked;
  TimeNs at = 0;
  std::int32_t code = 0;
  std::string detail;
};

struct HistoryHeader {
  std::string run_id;
  std::int64_t wall_base_unix_ns = 0;  // wall clock at the base of the axis
  std::uint32_t format_version = 1;
};

// Thread-safe. append() costs well under a microsecond; see tests/bench.
class HistoryWriter {
 public:
  static Result<std::unique_ptr<HistoryWriter>> create(const std::filesystem::path& folder,
                                                       const std::string& run_id,
                                                       const RunClock& clock);
  virtual ~HistoryWriter() = default;

  virtual const RunClock& clock() const = 0;
  virtual Result<SourceId> define_source(Source source) = 0;  // id is assigned; same name: same id
  virtual Status append(const Sample& sample) = 0;
  virtual Status append(const Event& event) = 0;
  virtual Status append(const LedgerRecord& record) = 0;
  virtual Status sync() = 0;   // msync: to the disk
  virtual Status close() = 0;  // sync, and cut the file to its length

  // Appends an event that happens now.
  Status record(SourceId source, std::string_view kind, const nlohmann::json& fields);
};

// A time in which failed requests say nothing about the service; see harness/analysis/verdict/observer.h.
struct BlindStretch {
  TimeNs from = 0;
  TimeNs until = 0;
  std::vector<std::string> silent_nodes = {};  // that no fault had touched
  int status = 0;                              // instead: how the service turned Ernstfall away
  std::string client_defect = {};              // instead: what was wrong with `service.client`
};

// A whole history in memory. Vectors are in order of append.
struct History {
  HistoryHeader header;
  std::vector<Source> sources;  // index = id
  std::vector<Sample> samples;
  std::vector<Event> events;
  std::vector<LedgerRecord> ledger;
  bool truncated = false;  // the last file ended inside a record
  std::string damage;      // what was wrong and where; empty when nothing was
  // These two are concluded after reading.
  bool unfinished = false;  // the run had not ended
  std::vector<BlindStretch> blind;

  const Source* find_source(std::string_view name) const;
};

// Errc::corrupt only when not even the header can be read; a cut tail sets `truncated`. A bad
// record in the middle ends the reading there, and `damage` says so.
Result<History> read_history(const std::filesystem::path& folder);

}  // namespace ernstfall

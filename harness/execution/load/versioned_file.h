// versioned_file: one file that is overwritten and read in turn, with a version in its content, so
// that an old copy can be told from a current one. See kinds::kVersionsSource for what is recorded.
//
//   PUT, GET <user's files>/ernstfall-<run id>/<name>   body: ledger_body(run id, name, version)
#pragma once

#include <map>

#include "harness/execution/load/ledger.h"
#include "harness/foundation/core/threads.h"

namespace ernstfall {

class VersionedFile {
 public:
  // How soon it tries again when it is not its turn.
  static constexpr Nanos kTurnPeriod = std::chrono::milliseconds(500);
  // Between two requests. A small node has little to spare, and may keep every revision.
  static Nanos pause_for(const LoadSpec& spec);
  // Call it after Ledger::start(), which checks `spec` and makes the folder.
  static Result<std::unique_ptr<VersionedFile>> start(HistoryWriter& history, HttpEngine& http,
                                                      const ServiceConfig& service,
                                                      const std::string& run_id,
                                                      const std::string& name, const LoadSpec& spec,
                                                      Nanos pause, ServiceTurn turn = {});

  // Does not wait for a write in flight, which stays indeterminate.
  void stop() { thread_ = {}; }
  // Stops, and reads the file once more.
  void audit(Deadline deadline, const std::stop_token& stop);

 private:
  VersionedFile(HistoryWriter& history, HttpEngine& http) : history_(history), http_(http) {}

  // False: stopped.
  bool wait_for_turn(const std::stop_token& stop);
  Result<HttpResponse> perform(HttpRequest request, const std::stop_token& stop);
  void write(const std::stop_token& stop);
  // False: the service did not say what the file holds.
  bool read(const std::stop_token& stop);
  Status record(std::uint64_t version, LedgerStep step, std::int32_t code);

  HistoryWriter& history_;
  HttpEngine& http_;
  SourceId source_ = 0;
  HttpRequest get_;
  ServiceTurn turn_;
  TimeNs turn_at_ = 0;
  std::function<std::string(std::uint64_t version)> body_of_;
  std::map<std::string, std::uint64_t> version_by_hash_;
  Thread thread_;  // last: it uses everything above
};

}  // namespace ernstfall

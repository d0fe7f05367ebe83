// versioned_file: one thread and one request at a time, so the history has them in their true order.
#include "harness/execution/load/versioned_file.h"

#include <cmath>

#include "harness/execution/load/ledger_book.h"
#include "harness/foundation/core/hash.h"
#include "harness/foundation/core/threads.h"
#include "harness/foundation/history/kinds.h"
#include "probes/http_judgement.h"
#include "probes/service_request.h"

namespace ernstfall {

Nanos VersionedFile::pause_for(const LoadSpec& spec) {
  constexpr double kLedgerWritesPerRequest = 5;
  return Nanos(std::llround(1e9 * std::max(1.0, kLedgerWritesPerRequest / spec.rate_hz)));
}

Result<std::unique_ptr<VersionedFile>> VersionedFile::start(
    HistoryWriter& history, HttpEngine& http, const ServiceConfig& service,
    const std::string& run_id, const std::string& name, const LoadSpec& spec, Nanos pause,
    ServiceTurn turn) {
  std::unique_ptr<VersionedFile> file(new VersionedFile(history, http));
  ERNSTFALL_TRY(file->get_, webdav_request(service, "GET", run_folder(run_id) + "/" + name));
  file->turn_ = std::move(turn);
  file->get_.timeout = spec.timeout;
  file->get_.max_body_bytes += spec.size_bytes;
  file->body_of_ = [run_id, name, size_bytes = spec.size_bytes](std::uint64_t version) {
    return ledger_body(run_id, name, version, size_bytes);
  };
  ERNSTFALL_TRY(file->source_, history.define_source({0, name, std::string(kinds::kVersionsSource),
                                                      "", 0, spec.timeout.count()}));
  file->thread_ = Thread([self = file.get(), pause](const std::stop_token& stop) {
    do {
      if (self->wait_for_turn(stop)) self->write(stop);
      // Writing before a read has succeeded would hide what an outage did to the file.
      while (sleep_until(Deadline::after(pause), stop))
        if (self->wait_for_turn(stop) && self->read(stop)) break;
    } while (sleep_until(Deadline::after(pause), stop));
  });
  return file;
}

void VersionedFile::audit(Deadline deadline, const std::stop_token& stop) {
  this->stop();
  turn_ = {};  // the last read comes after the ledger's, and waits for nobody
  get_.timeout = std::min(get_.timeout, deadline.remaining());
  if (!deadline.expired() && !stop.stop_requested()) read(stop);
}

bool VersionedFile::wait_for_turn(const std::stop_token& stop) {
  do {
    turn_at_ = history_.clock().now();
    if (turn_.take(turn_at_)) return true;
  } while (sleep_until(Deadline::after(kTurnPeriod), stop));
  return false;
}

Result<HttpResponse> VersionedFile::perform(HttpRequest request, const std::stop_token& stop) {
  Result<HttpResponse> answer = http_.perform(std::move(request), stop);
  turn_.forget(turn_at_);
  return answer;
}

void VersionedFile::write(const std::stop_token& stop) {
  const std::uint64_t version = version_by_hash_.size();
  if (!record(version, LedgerStep::invoked, 0)) return turn_.forget(turn_at_);
  HttpRequest put = get_;
  put.method = "PUT";
  put.body = body_of_(version);
  version_by_hash_[sha256_hex(put.body)] = version;
  const auto answer = perform(std::move(put), stop);
  (void)record(version, answer ? step_of_answer(*answer) : LedgerStep::indeterminate,
               answer ? code_of(*answer) : 0);
}

bool VersionedFile::read(const std::stop_token& stop) {
  const auto answer = perform(get_, stop);
  if (!answer || !answer->completed()) return false;
  if (answer->status == kUnauthorized || is_turned_away(*answer))
    sleep_until(Deadline::after(get_.timeout), stop);
  // A 404 or a foreign page may come from an ingress that is starting, so neither is evidence.
  if (answer->status != 200) return answer->status == 404;
  const auto known = version_by_hash_.find(sha256_hex(answer->body));
  if (known != version_by_hash_.end()) (void)record(known->second, LedgerStep::found, 200);
  return true;
}

// A history that takes no more records is reported by the ledger.
Status VersionedFile::record(std::uint64_t version, LedgerStep step, std::int32_t code) {
  return history_.append(LedgerRecord{source_, version, step, history_.clock().now(), code, {}});
}

}  // namespace ernstfall

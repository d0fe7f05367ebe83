// ledger: a schedule that sends writes, a book that records them, and the audit that reads them back.
#include "harness/execution/load/ledger.h"

#include <atomic>

#include "harness/execution/load/ledger_audit.h"
#include "harness/execution/load/ledger_book.h"
#include "probes/http_judgement.h"
#include "probes/probe.h"
#include "probes/restraint.h"
#include "probes/schedule.h"
#include "probes/service_folder.h"
#include "probes/service_request.h"
#include "probes/upload.h"

namespace ernstfall {
namespace {

constexpr double kMaxWritesHz = 1000;
// A service that is written to so seldom cannot take two reads beside the probes.
constexpr double kSlowWritesHz = 0.5;
constexpr std::uint64_t kMaxFileBytes = 16U << 20U;
constexpr Nanos kLastWriteMargin = std::chrono::seconds(2);
// A quarter of the engine: the probes must find room while this load hangs.
constexpr std::size_t kMaxWritesInFlight = HttpEngine::kMaxInFlight / 4;
constexpr Nanos kBusyPeriod = std::chrono::milliseconds(250);
constexpr std::uint64_t kBusyBytesMax = 2U << 20U;  // each time; they stay until the run ends
// After an upload that took over a quarter of its timeout, several at once might run into it.
constexpr int kSlowPartOfTimeout = 4;

Status check_spec(const LoadSpec& spec) {
  if (!(spec.rate_hz > 0) || spec.rate_hz > kMaxWritesHz)
    return fail(Errc::usage, "{}: the rate must be above 0 and at most {} Hz", spec.load,
                kMaxWritesHz);
  if (spec.timeout <= Nanos::zero())
    return fail(Errc::usage, "{}: the timeout must be above 0", spec.load);
  if (spec.size_bytes > kMaxFileBytes)
    return fail(Errc::usage, "{}: entries are at most 16 MiB", spec.load);
  return {};
}

// One entry on its way. Its answers keep it alive, also when the ledger is gone.
struct OpenWrite {
  HttpEngine& http;
  Upload upload;
  TimeNs ends = 0;
  std::function<void(LedgerStep, Outcome, const HttpResponse& last)> end;
};

LedgerStep step_of_upload(const Upload& upload, Outcome outcome, const HttpResponse& last) {
  if (outcome == Outcome::ok) return LedgerStep::acknowledged;
  if (!upload.has_sent_all()) return LedgerStep::refused;
  const LedgerStep step = step_of_answer(last);
  // Under TUS, a success without the full offset promises nothing.
  return step == LedgerStep::acknowledged ? LedgerStep::indeterminate : step;
}

bool send_write(const std::shared_ptr<OpenWrite>& write, HttpRequest request) {
  return write->http.submit(std::move(request), [write](const HttpResponse& response) {
    NextStep step = write->upload(response);
    if (const auto* const judgement = std::get_if<Judgement>(&step))
      return write->end(step_of_upload(write->upload, judgement->outcome, response),
                        judgement->outcome, response);
    HttpRequest& next = std::get<HttpRequest>(step);
    next.timeout = Nanos(std::max(write->ends - response.ended, kNsPerMs));
    if (!send_write(write, std::move(next)))
      write->end(LedgerStep::refused, Outcome::missed, response);
  });
}

struct BusyClients {
  std::atomic<std::size_t> uploading = 0;
  std::atomic<bool> have_failed = false;
  std::atomic<bool> is_service_slow = false;  // by the latest upload, also an ordinary one
};

class WebdavLedger final : public Ledger {
 public:
  WebdavLedger(HistoryWriter& history, HttpEngine& http, const Cluster& cluster, std::string run_id,
               std::string writer, const LoadSpec& spec, SourceId source, HttpRequest request,
               UploadWay way, ServiceTurn turn)
      : history_(history),
        http_(http),
        service_(*cluster.service),
        run_id_(std::move(run_id)),
        writer_(std::move(writer)),
        spec_(spec),
        source_(source),
        request_(std::move(request)),
        way_(way),
        read_max_(*retry_limits(cluster, spec.timeout).request),
        patience_(cluster.scaled(LedgerAudit::kPatience)),
        book_(std::make_shared<LedgerBook>(
            history, source, most_in_flight(spec.timeout, spec.rate_hz, kMaxWritesInFlight))),
        restraint_(std::make_shared<Restraint>(period_of(spec.rate_hz), spec.timeout)),
        turn_(std::move(turn)) {}
  ~WebdavLedger() override {
    schedule_.stop();
    (void)book_->close();
  }

  Status begin() {
    ERNSTFALL_CHECK(book_->start());
    const ScheduledTask writes{
        period_of(spec_.rate_hz), [this](TimeNs slot) { write(slot); },
        [this](TimeNs slot, TimeNs) { miss(slot, "this machine was late by more than a period"); }};
    ERNSTFALL_TRY(schedule_, start_schedule(history_.clock(), {writes}));
    return {};
  }

  void upload_busily(std::size_t clients, const std::stop_token& stop) override {
    std::uint64_t files_left = kBusyBytesMax / body_of(0).size();
    const auto end = [busy = busy_](Outcome outcome, const HttpResponse& /*last*/) {
      if (outcome != Outcome::ok) busy->have_failed = true;
      --busy->uploading;
    };
    while (sleep_until(Deadline::after(kBusyPeriod), stop) && !busy_->have_failed) {
      if (turn_.is_strained(history_.clock().now())) continue;
      const std::size_t most = busy_->is_service_slow ? std::min<std::size_t>(clients, 1) : clients;
      for (std::size_t client = busy_->uploading; client < most && files_left > 0; ++client) {
        --files_left;
        ++busy_->uploading;
        if (!send(end)) end(Outcome::missed, {});
      }
    }
  }

  void stop_writing() override { schedule_.stop(); }

  void stop() override {
    stop_writing();
    (void)book_->wait_until_idle(Deadline::after(spec_.timeout + kLastWriteMargin));
  }

  Status audit(Deadline deadline, const std::stop_token& stop, const Say& say) override {
    const auto request = [this](std::uint64_t seq) {
      HttpRequest get = request_for("GET", seq);
      get.fresh_connection = false;  // the audit is about files, not about what users meet
      get.max_body_bytes = spec_.size_bytes + (64U << 10U);  // an error page in its place, too
      return get;
    };
    LedgerAudit audit{history_,  http_,   source_,
                      read_max_, request, [this](std::uint64_t seq) { return body_of(seq); }};
    audit.patience = patience_;
    audit.say = say;
    if (spec_.spares_service || spec_.rate_hz < kSlowWritesHz) audit.in_flight_max = 1;
    audit.is_strained = [this] { return turn_.is_strained(history_.clock().now()); };
    const Status read_back = audit.run(book_->entries_to_audit(), deadline, stop);
    // A record of a write that the history could not take is as bad as one that was not audited.
    const Status recorded = book_->close();
    return recorded ? read_back : recorded;
  }

 private:
  std::string body_of(std::uint64_t seq) const {
    return ledger_body(run_id_, writer_, seq, spec_.size_bytes);
  }

  HttpRequest request_for(std::string_view method, std::uint64_t seq) const {
    HttpRequest request = request_;
    request.method = method;
    request.url = webdav_url(service_, fmt::format("{}/{}-{}", run_folder(run_id_), writer_, seq));
    return request;
  }

  void miss(TimeNs slot, std::string_view why) {
    restraint_->forget(slot);
    turn_.forget(slot);
    record_unsent(history_, source_, slot, Outcome::missed, why);
  }

  void write(TimeNs slot) {
    if (!turn_.take(slot)) return;
    if (!restraint_->may_ask(slot, turn_.longest_pause())) return turn_.forget(slot);
    const auto end = [restraint = restraint_, turn = turn_, slot](Outcome outcome,
                                                                  const HttpResponse& last) {
      restraint->take(slot, last);
      turn.end(slot, outcome, last);
    };
    if (const Status sent = send(end); !sent) miss(slot, sent.error().what);
  }

  // Uploads the next entry. After an error, `on_end` is not called.
  Status send(std::function<void(Outcome, const HttpResponse& last)> on_end) {
    ERNSTFALL_TRY(const std::uint64_t seq, book_->begin());
    HttpRequest put = request_for("PUT", seq);
    put.body = body_of(seq);
    put.timeout = spec_.timeout;
    const TimeNs slow_after = history_.clock().now() + spec_.timeout.count() / kSlowPartOfTimeout;
    const auto end = [book = book_, busy = busy_, tell = std::move(on_end), seq, slow_after,
                      by_tus = way_ != UploadWay::put](LedgerStep step, Outcome outcome,
                                                       const HttpResponse& last) {
      busy->is_service_slow = last.ended > slow_after;
      tell(outcome, last);
      book->end(seq, step, last.ended, code_of(last),
                by_tus && last.completed() ? "TUS" : elide(last.error, kMaxDetailBytes));
    };
    const auto open = std::make_shared<OpenWrite>(
        OpenWrite{http_, {put, way_}, history_.clock().now() + spec_.timeout.count(), end});
    if (send_write(open, open->upload.first())) return {};
    constexpr std::string_view kFull = "too many HTTP requests are in flight";
    book_->end(seq, LedgerStep::refused, history_.clock().now(), 0, std::string(kFull));
    return fail(Errc::refused, "{}", kFull);
  }

  HistoryWriter& history_;
  HttpEngine& http_;
  const ServiceConfig& service_;
  const std::string run_id_;
  const std::string writer_;
  const LoadSpec spec_;
  const SourceId source_;
  const HttpRequest request_;  // with credentials
  const UploadWay way_;
  // Of the audit, which measures nothing: for one answer, and with a file that is refused.
  const Nanos read_max_;
  const Nanos patience_;
  const std::shared_ptr<LedgerBook> book_;
  const std::shared_ptr<Restraint> restraint_;
  const ServiceTurn turn_;
  const std::shared_ptr<BusyClients> busy_ = std::make_shared<BusyClients>();
  Thread schedule_;
};

}  // namespace

const CatalogueEntry kLedgerWebdav{
    "ledger.webdav",
    "unique files of the user; each acknowledged one is read back at the end",
    {},
    false};

Result<std::unique_ptr<Ledger>> Ledger::start(HistoryWriter& history, HttpEngine& http,
                                              const Cluster& cluster, const std::string& run_id,
                                              const std::string& writer, const LoadSpec& spec,
                                              const std::stop_token& stop, ServiceTurn turn) {
  if (!cluster.service)
    return fail(Errc::usage, "{} needs a `service:` in the cluster file", spec.load);
  ERNSTFALL_CHECK(check_spec(spec));
  ERNSTFALL_TRY(HttpRequest request, webdav_request(*cluster.service, "PUT", ""));
  ERNSTFALL_CHECK(make_service_folder(http, *cluster.service, run_id,
                                      retry_limits(cluster, spec.timeout), stop));
  ERNSTFALL_TRY(const UploadWay way,
                ask_upload_way(http, *cluster.service, retry_limits(cluster, spec.timeout), stop));
  ERNSTFALL_TRY(const SourceId source,
                history.define_source({0, writer, std::string(kLedgerWebdav.name), "",
                                       period_of(spec.rate_hz).count(), spec.timeout.count()}));
  auto ledger = std::make_unique<WebdavLedger>(history, http, cluster, run_id, writer, spec, source,
                                               std::move(request), way, std::move(turn));
  ERNSTFALL_CHECK(ledger->begin());
  return ledger;
}

}  // namespace ernstfall

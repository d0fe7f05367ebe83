// http_probe: slots in flight, counted in state that late responses can still write to.
#include "probes/http_probe.h"

#include <algorithm>
#include <optional>

#include "probes/between_slots.h"
#include "probes/restraint.h"
#include "probes/service_folder.h"
#include "probes/service_request.h"
#include "probes/service_turns.h"

namespace ernstfall {
namespace http_probe {
namespace {

constexpr Nanos kDrainMargin = std::chrono::seconds(2);
// For a request that starts after the deadline: it times out at once.
constexpr Nanos kShortestTimeout = std::chrono::milliseconds(1);

// What all slots of a probe share. Late responses keep it alive.
struct Shared {
  Shared(const ProbeContext& context, const ProbeSpec& spec)
      : history(context.history),
        http(context.http),
        restraint(period_of(spec.rate_hz), spec.timeout),
        turn(context.turns ? context.turns->join_probe(spec) : ServiceTurn()),
        open(most_in_flight(spec.timeout, spec.rate_hz, HttpEngine::kMaxInFlight)) {}

  HistoryWriter& history;
  HttpEngine& http;
  Restraint restraint;
  const ServiceTurn turn;
  OpenRequests open;
};

// Lives as long as one of its requests is in flight.
struct Slot {
  std::shared_ptr<Shared> probe;
  SourceId source = 0;
  TimeNs scheduled = 0;
  TimeNs ends = 0;  // when its time is over
  std::function<NextStep(const HttpResponse&)> next;
  std::optional<TimeNs> started = {};

  void miss(std::string_view why) const {
    probe->restraint.forget(scheduled);
    probe->turn.forget(scheduled);
    record_unsent(probe->history, source, scheduled, Outcome::missed, why);
  }

  void end(const Judgement& judgement, const HttpResponse& last) const {
    probe->restraint.take(scheduled, last);
    probe->turn.end(scheduled, judgement.outcome, last);
    (void)probe->history.append(Sample{source, scheduled, started.value_or(last.started),
                                       last.ended, judgement.outcome, code_of(last),
                                       elide(judgement.detail, kMaxDetailBytes)});
    probe->open.end();
  }
};

void send_in_slot(const std::shared_ptr<Slot>& slot, HttpRequest request) {
  const auto go_on = [slot](const HttpResponse& response) {
    NextStep step = slot->next(response);
    auto* const next = std::get_if<HttpRequest>(&step);
    if (next == nullptr) return slot->end(std::get<Judgement>(step), response);
    if (!slot->started) slot->started = response.started;
    next->timeout = std::max<Nanos>(Nanos(slot->ends - response.ended), kShortestTimeout);
    send_in_slot(slot, std::move(*next));
  };
  if (slot->probe->http.submit(std::move(request), go_on)) return;
  slot->miss("too many HTTP requests are in flight");
  slot->probe->open.end();
}

class HttpProbe final : public Probe {
 public:
  HttpProbe(const ProbeContext& context, SourceId source, const ProbeSpec& spec, HttpProbePlan plan)
      : context_(context),
        source_(source),
        spec_(spec),
        plan_(std::move(plan)),
        shared_(std::make_shared<Shared>(context, spec)) {}

  SourceId source() const override { return source_; }

  Status start() override {
    const auto retries = [this] { return retry_limits(context_.cluster, spec_.timeout); };
    if (plan_.needs_folder)
      ERNSTFALL_CHECK(make_service_folder(context_.http, *context_.cluster.service, context_.run_id,
                                          retries(), context_.stop, context_.say));
    for (const Question& question : plan_.at_start)
      ERNSTFALL_CHECK(
          ask_until_good(context_.http, question, retries(), context_.stop, context_.say));
    return {};
  }

  void fire(TimeNs scheduled) override {
    if (!ask(source_, scheduled, shared_->turn.take(scheduled)))
      record_unsent(context_.history, source_, scheduled, Outcome::held_back);
  }

  void fire_between_slots(TimeNs at) override {
    if (!shared_->turn.is_strained(at)) return;
    if (!between_) {
      const Result<SourceId> defined = context_.history.define_source(
          between_slots_source({0, spec_.id, spec_.probe, "", 0, spec_.timeout.count()}));
      if (!defined) return;
      between_ = *defined;
    }
    if (shared_->turn.take_between_slots(at)) ask(*between_, at, true);
  }

  void stop() override { shared_->open.wait_for_all(steady_now() + spec_.timeout + kDrainMargin); }

 private:
  // False: the request was held back, to spare the service.
  bool ask(SourceId source, TimeNs scheduled, bool has_turn) {
    SlotRequests requests = plan_.slot();
    const bool may_ask =
        has_turn && shared_->restraint.may_ask(scheduled, shared_->turn.longest_pause());
    if (!may_ask && context_.spare_service) {
      shared_->turn.forget(scheduled);
      return false;
    }
    const TimeNs ends = context_.history.clock().now() + spec_.timeout.count();
    const auto slot =
        std::make_shared<Slot>(Slot{shared_, source, scheduled, ends, std::move(requests.next)});
    requests.first.timeout = spec_.timeout;
    if (shared_->open.begin())
      send_in_slot(slot, std::move(requests.first));
    else
      slot->miss("too many requests of this probe are in flight");
    return true;
  }

  const ProbeContext context_;
  const SourceId source_;
  const ProbeSpec spec_;
  const HttpProbePlan plan_;
  const std::shared_ptr<Shared> shared_;
  std::optional<SourceId> between_;  // defined at the first outage, by the schedule's thread
};

}  // namespace
}  // namespace http_probe

std::unique_ptr<Probe> make_http_probe(const ProbeContext& context, SourceId source,
                                       const ProbeSpec& spec, HttpProbePlan plan) {
  return std::make_unique<http_probe::HttpProbe>(context, source, spec, std::move(plan));
}

HttpRequest folder_request(HttpRequest like, std::string url) {
  like.method = "MKCOL";
  like.url = std::move(url);
  like.headers.clear();
  like.body.clear();
  return like;
}

SlotRequests mending_folder(const std::string& folder_url, const SlotRequests& upload) {
  const int no_folder = upload.first.method == "POST" ? 412 : 409;  // as OpenCloud answers
  const auto mending = [folder_url, upload, no_folder, answers = 0,
                        makes_folder = false](const HttpResponse& response) mutable -> NextStep {
    if (std::exchange(makes_folder, false)) return upload.first;
    if (++answers > 1 || response.status != no_folder) return upload.next(response);
    makes_folder = true;
    return folder_request(upload.first, folder_url);
  };
  return {upload.first, mending};
}

Result<const ServiceConfig*> service_of(const Cluster& cluster, std::string_view name) {
  if (!cluster.service) return fail(Errc::usage, "{} needs a `service:` in the cluster file", name);
  return &*cluster.service;
}

Result<std::size_t> body_size_of(std::span<const ParamSpec> specs, const Params& params) {
  ERNSTFALL_TRY(const ParamValue size, param_or_default(specs, params, "size"));
  if (size.number < 64 || size.number > (1U << 20U))
    return fail(Errc::usage, "size: {} is not between 64 B and 1 MiB", size.text);
  return static_cast<std::size_t>(size.number);
}

std::string probe_body(std::string_view tag, std::size_t size) {
  const std::string line = fmt::format("ernstfall {}\n", tag);
  std::string body;
  body.reserve(size + line.size());
  while (body.size() < size) body += line;
  body.resize(size);
  return body;
}

}  // namespace ernstfall

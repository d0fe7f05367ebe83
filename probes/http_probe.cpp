// http_probe: slots in flight, counted in state that late responses can still write to.
#include "probes/http_probe.h"

#include <algorithm>
#include <optional>

#include "harness/foundation/core/threads.h"
#include "probes/between_slots.h"
#include "probes/restraint.h"
#include "probes/service_folder.h"
#include "probes/service_request.h"
#include "probes/service_turns.h"

namespace ernstfall {
namespace {

using std::chrono::seconds;

constexpr Nanos kDrainMargin = seconds(2);
// For a request that starts after the deadline: it times out at once.
constexpr Nanos kShortestTimeout = std::chrono::milliseconds(1);
constexpr std::size_t kMinBodyBytes = 64;
constexpr std::size_t kMaxBodyBytes = 1U << 20U;

}  // namespace

struct HttpProbe::State {
  State(const ProbeContext& context, const ProbeSpec& spec)
      : history(context.history),
        restraint(period_of(spec), spec.timeout),
        turn(context.turns ? context.turns->join_probe(spec) : ServiceTurn()),
        open(most_in_flight(spec.timeout, spec.rate_hz, HttpEngine::kMaxInFlight)) {}

  void forget(TimeNs scheduled) {
    restraint.forget(scheduled);
    turn.forget(scheduled);
  }
  void pass_over(SourceId source, TimeNs scheduled, Outcome outcome, std::string_view why = {}) {
    const TimeNs now = history.clock().now();
    (void)history.append(Sample{source, scheduled, now, now, outcome, 0, std::string(why)});
  }

  HistoryWriter& history;
  Restraint restraint;
  const ServiceTurn turn;
  OpenRequests open;
};

// The requests of one slot. Lives as long as one of them is in flight.
struct HttpProbe::Slot {
  const std::shared_ptr<State> state;
  HttpEngine& http;
  const SourceId source;
  const TimeNs scheduled;
  const TimeNs ends;  // when its time is over
  const Next next;
  std::optional<TimeNs> started = {};

  static void submit(const std::shared_ptr<Slot>& slot, HttpRequest request) {
    const bool accepted = slot->http.submit(
        std::move(request), [slot](const HttpResponse& response) { go_on(slot, response); });
    if (accepted) return;
    slot->state->forget(slot->scheduled);
    slot->state->pass_over(slot->source, slot->scheduled, Outcome::missed,
                           "too many HTTP requests are in flight");
    slot->state->open.end();
  }

 private:
  static void go_on(const std::shared_ptr<Slot>& slot, const HttpResponse& response) {
    if (!slot->started) slot->started = response.started;
    std::variant<HttpRequest, Judgement> next = slot->next(response);
    if (auto* const request = std::get_if<HttpRequest>(&next)) {
      request->timeout = std::max<Nanos>(Nanos(slot->ends - response.ended), kShortestTimeout);
      submit(slot, std::move(*request));
      return;
    }
    slot->state->restraint.take(slot->scheduled, response);
    const Judgement& judgement = std::get<Judgement>(next);
    slot->state->turn.end(slot->scheduled, judgement.outcome, response);
    (void)slot->state->history.append(Sample{slot->source, slot->scheduled, *slot->started,
                                             response.ended, judgement.outcome, code_of(response),
                                             elide(judgement.detail, kMaxDetailBytes)});
    slot->state->open.end();
  }
};

HttpProbe::HttpProbe(const ProbeContext& context, SourceId source, const ProbeSpec& spec)
    : context_(context),
      service_(*context.cluster.service),
      source_(source),
      timeout_(spec.timeout),
      state_(std::make_shared<State>(context, spec)),
      between_(between_slots_source({0, spec.id, spec.probe, "", 0, spec.timeout.count()})) {}

void HttpProbe::fire_between_slots(TimeNs at) {
  if (!state_->turn.is_strained(at)) return;
  if (!between_source_) {
    const Result<SourceId> defined = state_->history.define_source(between_);
    if (!defined) return;
    between_source_ = *defined;
  }
  if (!state_->turn.take_between_slots(at)) return;
  is_between_slots_ = true;
  fire(at);
  is_between_slots_ = false;
}

void HttpProbe::ask(TimeNs scheduled, HttpRequest request, Judge judge) {
  ask_in_turn(scheduled, std::move(request),
              [judge = std::move(judge)](const HttpResponse& response)
                  -> std::variant<HttpRequest, Judgement> { return judge(response); });
}

void HttpProbe::ask_in_turn(TimeNs scheduled, HttpRequest first, Next next) {
  const SourceId source = is_between_slots_ ? *between_source_ : source_;
  const bool may_ask = (is_between_slots_ || state_->turn.take(scheduled)) &&
                       state_->restraint.may_ask(scheduled, state_->turn.longest_pause());
  if (!may_ask && context_.spare_service) {
    state_->turn.forget(scheduled);
    if (!is_between_slots_) state_->pass_over(source, scheduled, Outcome::held_back);
    return;
  }
  if (!state_->open.begin()) {
    state_->forget(scheduled);
    return state_->pass_over(source, scheduled, Outcome::missed,
                             "too many requests of this probe are in flight");
  }
  first.timeout = timeout_;
  const auto slot = std::make_shared<Slot>(Slot{state_, context_.http, source, scheduled,
                                                state_->history.clock().now() + timeout_.count(),
                                                std::move(next)});
  Slot::submit(slot, std::move(first));
}

HttpRequest folder_request(HttpRequest like, std::string url) {
  like.method = "MKCOL";
  like.url = std::move(url);
  like.body.clear();
  return like;
}

std::string HttpProbe::folder_url() const {
  return webdav_url(service_, run_folder(context_.run_id) + "/");
}

void HttpProbe::upload_in_turn(TimeNs scheduled, HttpRequest first, Next next) {
  constexpr int kNoFolder = 409;
  Next mending = [first, folder = folder_url(), then = std::move(next), answers = 0,
                  makes_folder = false](
                     const HttpResponse& response) mutable -> std::variant<HttpRequest, Judgement> {
    if (std::exchange(makes_folder, false)) return first;
    if (++answers > 1 || response.status != kNoFolder) return then(response);
    makes_folder = true;
    return folder_request(first, folder);
  };
  ask_in_turn(scheduled, std::move(first), std::move(mending));
}

Status HttpProbe::make_folder() const {
  return make_service_folder(context_.http, service_, context_.run_id, retries(), context_.stop,
                             context_.say);
}

Status HttpProbe::ask_at_start(HttpRequest request, Judge judge, std::string_view what) const {
  return ask_until_good(context_.http, {service_, std::move(request), std::move(judge), what},
                        retries(), context_.stop, context_.say);
}

void HttpProbe::stop() {
  state_->open.wait_for_all(steady_now() + timeout_ + kDrainMargin);
}

Result<const ServiceConfig*> service_of(const Cluster& cluster, std::string_view name) {
  if (!cluster.service) return fail(Errc::usage, "{} needs a `service:` in the cluster file", name);
  return &*cluster.service;
}

Result<std::size_t> body_size_of(std::span<const ParamSpec> specs, const Params& params) {
  ERNSTFALL_TRY(const ParamValue size, param_or_default(specs, params, "size"));
  if (size.number < static_cast<double>(kMinBodyBytes) ||
      size.number > static_cast<double>(kMaxBodyBytes))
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

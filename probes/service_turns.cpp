// service_turns: the state follows from the latest requests of the lead and the page.
#include "probes/service_turns.h"

#include <algorithm>

#include "probes/probe.h"
#include "probes/restraint.h"

namespace ernstfall {
namespace service_turns {
namespace {

using std::chrono::milliseconds;
using std::chrono::seconds;

// Probes that ask so often and give up so soon see the end of an outage closely by themselves.
constexpr Nanos kShortPeriod = milliseconds(200);
constexpr Nanos kShortTimeout = seconds(2);
constexpr Nanos kPageSilence = milliseconds(1500);
constexpr Nanos kLongestPagePause = milliseconds(400);
constexpr std::size_t kMostPagesKept = 1024;
// After a failure the lead pauses for as long as that took, within these limits.
constexpr Nanos kShortestAfterFailure = milliseconds(200);
constexpr Nanos kLongestAfterFailure = seconds(2);
// Requests that only confirm an outage add at most one part in so many to it.
constexpr int kOutagePerWork = 30;
constexpr std::size_t kMostOpenOfLead = 2;

std::string id_of(const ProbeSpec& spec) {
  return spec.id.empty() ? spec.probe : spec.id;
}

bool is_plain_page(const ProbeSpec& spec) {
  const auto login = spec.params.find("login");
  return spec.probe == kHttpGet.name && (login == spec.params.end() || login->second.number == 0);
}

bool is_unanswered(const HttpResponse& response) {
  return response.timed_out || response.status == kGatewayTimeout;
}

}  // namespace
}  // namespace service_turns

bool ServiceTurn::take(TimeNs at) const {
  return !turns_ || turns_->take(asker_, at, true);
}

bool ServiceTurn::take_between_slots(TimeNs at) const {
  return turns_ && turns_->take(asker_, at, false);
}

void ServiceTurn::end(TimeNs at, Outcome outcome, const HttpResponse& last) const {
  if (!was_asked(outcome)) return forget(at);
  if (turns_) turns_->end(asker_, at, is_available(outcome), last);
}

void ServiceTurn::forget(TimeNs at) const {
  if (!turns_) return;
  const std::lock_guard lock(turns_->mutex_);
  ServiceTurns::Asker& asker = turns_->askers_[asker_];
  asker.requests.erase(at);
  if (asker.role == ServiceTurns::Role::page) turns_->page_unanswered_.erase(at);
}

std::optional<Nanos> ServiceTurn::longest_pause() const {
  if (!turns_) return std::nullopt;
  const std::lock_guard lock(turns_->mutex_);
  if (!turns_->is_slow()) return std::nullopt;
  if (turns_->askers_[asker_].role == ServiceTurns::Role::page)
    return turns_->may_freeze_ ? std::nullopt : std::optional(service_turns::kLongestPagePause);
  return turns_->is_recovering_ ? std::optional(Nanos()) : std::nullopt;
}

bool ServiceTurn::is_strained(TimeNs now) const {
  if (!turns_) return false;
  const std::lock_guard lock(turns_->mutex_);
  return turns_->is_slow() && (turns_->is_recovering_ || turns_->is_down(now));
}

std::shared_ptr<ServiceTurns> ServiceTurns::among(const std::vector<ProbeSpec>& probes,
                                                  bool may_freeze) {
  using namespace service_turns;
  const ProbeSpec* lead = nullptr;
  int rank = kHttpGet.service_rank;
  for (const ProbeSpec& spec : probes) {
    const ProbeType* const type = find_probe(spec.probe);
    if (type == nullptr || type->service_rank <= rank) continue;
    lead = &spec;
    rank = type->service_rank;
  }
  if (lead == nullptr) return nullptr;
  const bool asks_seldom = lead->rate_hz > 0 && period_of(lead->rate_hz) > kShortPeriod;
  if (!asks_seldom && lead->timeout <= kShortTimeout) return nullptr;
  auto turns = std::make_shared<ServiceTurns>();
  turns->lead_id_ = id_of(*lead);
  turns->may_freeze_ = may_freeze;
  if (const auto page = std::ranges::find_if(probes, is_plain_page); page != probes.end())
    turns->page_id_ = id_of(*page);
  return turns;
}

ServiceTurn ServiceTurns::join_probe(const ProbeSpec& spec) {
  if (spec.id == page_id_) return join(Role::page, period_of(spec.rate_hz));
  if (spec.probe == kHttpDirect.name || spec.probe == kLoginProvider.name ||
      service_turns::is_plain_page(spec))
    return {};
  if (!is_lead(spec.id)) return join(Role::probe, period_of(spec.rate_hz));
  ServiceTurn turn = join(Role::lead, period_of(spec.rate_hz));
  const std::lock_guard lock(mutex_);
  lead_ = turn.asker_;
  timeout_ = spec.timeout;
  return turn;
}

ServiceTurn ServiceTurns::join_load(Nanos period) {
  return join(Role::load, period);
}

ServiceTurn ServiceTurns::join(Role role, Nanos period) {
  const std::lock_guard lock(mutex_);
  askers_.push_back({role, period});
  return {shared_from_this(), askers_.size() - 1};
}

bool ServiceTurns::take(std::size_t index, TimeNs at, bool in_slot) {
  const std::lock_guard lock(mutex_);
  Asker& asker = askers_[index];
  if (asker.role == Role::page) {
    if (page_unanswered_.size() < service_turns::kMostPagesKept) page_unanswered_.insert(at);
    return true;
  }
  const bool down = is_slow() && is_down(at);
  bool allowed = in_slot;
  if (down)
    allowed = asker.role == Role::lead ? lead_may_ask_while_down(at, in_slot)
                                       : other_may_ask_while_down(asker, at);
  else if (asker.role == Role::load && is_slow() && load_must_rest(asker, at))
    allowed = false;
  else if (in_slot && is_slow() && is_recovering_)
    allowed = may_ask_while_recovering(asker, at);
  // A service that was slowed to one long request at a time is tipped over by a third one.
  else if (asker.role == Role::load && is_slow() && *work_ >= timeout_ / 10 &&
           askers_[*lead_].period >= *work_)
    allowed = open_of(askers_[*lead_]) + open_beside_lead() < 2;
  if (allowed) {
    asker.requests[at] = {.in_slot = in_slot, .while_down = down};
    asker.waits_since.reset();
  } else if (in_slot) {
    asker.waits_since = asker.waits_since.value_or(at);
    asker.denied_at = at;
  }
  return allowed;
}

void ServiceTurns::end(std::size_t index, TimeNs at, bool good, const HttpResponse& last) {
  const std::lock_guard lock(mutex_);
  Asker& asker = askers_[index];
  if (asker.role == Role::page) return end_page(at, good, last);
  Request& request = asker.requests[at];
  request.ended = last.ended;
  request.state = good ? Request::State::good : Request::State::failed;
  // A request that found no connection has left no work behind.
  if (service_turns::is_unanswered(last) && (last.connected || last.completed()))
    request.state = Request::State::unanswered;
  std::erase_if(asker.requests, [at, in_slot = request.in_slot](const auto& one) {
    return one.first < at && one.second.state != Request::State::open &&
           (in_slot || !one.second.in_slot);
  });
  if (asker.role != Role::lead || at < worked_at_) return;
  if (!good) {
    is_recovering_ = true;
    return;
  }
  worked_at_ = at;
  lost_until_ = std::max(lost_until_, at - 1);
  last_took_ = Nanos(last.ended - at);
  work_ = std::min(work_.value_or(last_took_), last_took_);
  // Four such requests at once would still be answered in time, or it is as fast as it ever was.
  if (last_took_ <= std::max(timeout_ / 4, *work_ * 3 / 2)) is_recovering_ = false;
}

void ServiceTurns::end_page(TimeNs at, bool good, const HttpResponse& last) {
  if (at < page_answered_at_ || service_turns::is_unanswered(last)) return;
  const bool overtakes = is_page_silent(last.ended) && *page_unanswered_.begin() < at;
  if (!good) page_refused_since_ = page_refused_since_.value_or(at);
  if ((!good || overtakes) && is_page_down(last.ended)) {
    lost_until_ = std::max(lost_until_, at);
    is_recovering_ = true;
  }
  page_answered_at_ = at;
  page_unanswered_.erase(page_unanswered_.begin(), page_unanswered_.upper_bound(at));
  if (!good) return;
  page_refused_since_.reset();
  const Nanos took(last.ended - at);
  page_work_ = std::min(page_work_.value_or(took), took);
  if (took <= *page_work_ * 5 / 4) page_prompt_at_ = at;
}

bool ServiceTurns::Asker::is_failing() const {
  const auto latest = std::find_if(requests.rbegin(), requests.rend(), [](const auto& one) {
    return one.second.state != Request::State::open;
  });
  return latest != requests.rend() && latest->second.is_bad();
}

bool ServiceTurns::is_slow() const {
  return work_ && (*work_ >= kCostlyRequest || timeout_ > service_turns::kShortTimeout);
}

bool ServiceTurns::is_down(TimeNs now) const {
  const Asker& lead = askers_[*lead_];
  return lead.is_failing() || is_page_down(now) ||
         (!lead.requests.empty() && is_lost(*lead.requests.rbegin()));
}

bool ServiceTurns::is_page_silent(TimeNs now) const {
  return !page_unanswered_.empty() &&
         Nanos(now - *page_unanswered_.begin()) > service_turns::kPageSilence;
}

// A page that fails while the lead succeeds says nothing about the service.
bool ServiceTurns::is_page_down(TimeNs now) const {
  if (page_refused_since_) return *page_refused_since_ > worked_at_;
  return is_page_silent(now) && *page_unanswered_.begin() > worked_at_;
}

bool ServiceTurns::is_lost(const std::pair<const TimeNs, Request>& request) const {
  return request.second.state == Request::State::open && request.first <= lost_until_;
}

std::size_t ServiceTurns::open_of(const Asker& asker) const {
  return static_cast<std::size_t>(std::ranges::count_if(asker.requests, [this](const auto& one) {
    return one.second.state == Request::State::open && !is_lost(one);
  }));
}

std::size_t ServiceTurns::open_beside_lead() const {
  std::size_t open = 0;
  for (const Asker& asker : askers_)
    if (asker.role != Role::lead) open += open_of(asker);
  return open;
}

Nanos ServiceTurns::long_pause() const {
  return std::max(2 * timeout_, service_turns::kOutagePerWork * *work_);
}

bool ServiceTurns::lead_may_ask_while_down(TimeNs at, bool in_slot) const {
  using namespace service_turns;
  const Asker& lead = askers_[*lead_];
  if (lead.requests.empty()) return in_slot;
  const auto sent_while_down = std::ranges::count_if(lead.requests, [](const auto& one) {
    return one.second.state == Request::State::open && one.second.while_down;
  });
  if (open_of(lead) > 0 || static_cast<std::size_t>(sent_while_down) >= kMostOpenOfLead)
    return false;
  const auto& [asked_at, latest] = *lead.requests.rbegin();
  const bool was_lost = asked_at <= lost_until_;
  if (latest.state == Request::State::unanswered && !was_lost) {
    // The service may still be working on it, unless its page is as quick as on an idle one.
    const Nanos pause = is_page_silent(at) ? long_pause() : 2 * timeout_;
    if (page_prompt_at_ < latest.ended && Nanos(at - asked_at) < pause) return false;
  }
  if (in_slot) return true;
  // The run waits for the slots' answers, so they must have shown the outage before others compete.
  const auto slot = std::find_if(lead.requests.rbegin(), lead.requests.rend(),
                                 [](const auto& one) { return one.second.in_slot; });
  if (slot == lead.requests.rend() || !(slot->second.is_bad() || is_lost(*slot))) return false;
  if (latest.state != Request::State::failed) return latest.state != Request::State::good;
  const Nanos took = was_lost ? Nanos() : Nanos(latest.ended - asked_at);
  return Nanos(at - latest.ended) >= std::clamp(took, kShortestAfterFailure, kLongestAfterFailure);
}

// A probe that has not failed yet must see the outage for itself, or see that it is spared.
bool ServiceTurns::other_may_ask_while_down(const Asker& asker, TimeNs at) const {
  if (asker.role == Role::load || open_beside_lead() > 0) return false;
  return !asker.is_failing() || Nanos(at - asker.requests.rbegin()->first) >= long_pause();
}

// OpenCloud goes on working after its answers, so even requests that never overlap can pile up until
// the lead times out. A load still writes now and then, because a fault may be what slows the service.
bool ServiceTurns::load_must_rest(const Asker& load, TimeNs at) const {
  const Nanos work = work_.value_or(Nanos());
  return work >= kCostlyRequest && last_took_ > std::max(timeout_ / 3, 3 * work) &&
         !load.requests.empty() && Nanos(at - load.requests.rbegin()->first) < 2 * timeout_;
}

bool ServiceTurns::may_ask_while_recovering(const Asker& asker, TimeNs at) const {
  const bool has_room_for_two = last_took_ <= timeout_ / 3;
  const bool leads = asker.role == Role::lead;
  if (open_of(askers_[*lead_]) > 0 && (leads || !has_room_for_two)) return false;
  if (leads && has_room_for_two) return true;
  if (open_beside_lead() > 0) return false;
  // The lead lets only one other go first, because a longer silence would hide a relapse.
  if (leads && asker.waits_since) return true;
  return std::ranges::none_of(askers_, [&](const Asker& other) {
    const bool comes_back = Nanos(at - other.denied_at) <= other.period;
    return other.waits_since && comes_back && *other.waits_since < asker.waits_since.value_or(at);
  });
}

}  // namespace ernstfall

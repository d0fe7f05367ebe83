// restraint: pause = 2 sqrt(owed since x work). Four probes that each ask so leave the service, after
// a hang, about one pause of work.
#include "probes/restraint.h"

#include <algorithm>
#include <cmath>

#include "probes/http_judgement.h"

namespace ernstfall {
namespace {

constexpr Nanos kWorkUnknown = std::chrono::milliseconds(50);
constexpr Nanos kLongestUnwelcomePause = std::chrono::seconds(30);
constexpr int kFirstError = 400;
constexpr int kFirstServerError = 500;
constexpr std::size_t kInFlightMargin = 8;

Nanos pause_after(Nanos owed_for, Nanos work) {
  if (owed_for <= Nanos::zero()) return {};
  return Nanos(std::llround(
      2 * std::sqrt(static_cast<double>(owed_for.count()) * static_cast<double>(work.count()))));
}

}  // namespace

std::size_t most_in_flight(Nanos timeout, double rate_hz, std::size_t at_most) {
  const double expected = std::ceil(std::chrono::duration<double>(timeout).count() * rate_hz);
  return static_cast<std::size_t>(std::clamp(expected, 1.0, static_cast<double>(at_most))) +
         kInFlightMargin;
}

bool Restraint::may_ask(TimeNs slot, std::optional<Nanos> longest_pause) {
  const std::lock_guard lock(mutex_);
  const Nanos work = work_.value_or(kWorkUnknown);
  // Normal request time if the service keeps up.
  const Nanos usual = std::max(period_, 2 * work);
  const Nanos owed_for = owed_.empty() ? Nanos() : Nanos(slot - *owed_.begin()) - usual;
  Nanos pause = std::min(std::max(pause_after(owed_for, work), pace_), timeout_);
  // A service that has just started works on all its requests at once. Costly ones then never end.
  if (is_failing_ && !owed_.empty() && work >= kCostlyRequest)
    pause = std::clamp(owed_for / 2, timeout_, 2 * timeout_);
  if (longest_pause) pause = std::min(pause, std::max(*longest_pause, pace_));
  if (slot < not_before_ || (asked_ && slot - *asked_ < pause.count())) return false;
  asked_ = slot;
  owed_.insert(slot);
  return true;
}

void Restraint::take(TimeNs slot, const HttpResponse& last) {
  if (last.our_fault) return forget(slot);
  const std::lock_guard lock(mutex_);
  is_failing_ = !last.completed() || last.status >= kFirstServerError;
  // The probe or an ingress has given up on the answer, but the service does not know.
  if ((last.timed_out && last.connected) || last.status == kGatewayTimeout) return;
  take_welcome(slot, last);
  // An answer also settles all earlier requests: the service took them in turn, or lost them all.
  owed_.erase(owed_.begin(), owed_.upper_bound(slot));
  // An error may be the ingress's own, which takes no time.
  if (!last.completed() || last.status >= kFirstError) return;
  const Nanos took(last.ended - slot);
  work_ = std::min(work_.value_or(took), took);
}

// The pause grows with the time, so the end of a short refusal is still seen closely.
void Restraint::take_welcome(TimeNs slot, const HttpResponse& last) {
  const bool turned_away = is_turned_away(last);
  if (!turned_away && last.status != kUnauthorized) return unwelcome_since_.reset();
  unwelcome_since_ = unwelcome_since_.value_or(last.ended);
  Nanos pause = std::min(Nanos(last.ended - *unwelcome_since_) / 4, kLongestUnwelcomePause);
  if (turned_away) {
    pause = std::max(pause, retry_after(last));
    // Requests that were in flight already have met the same limit.
    if (slot >= not_before_) pace_ = std::min(2 * std::max(pace_, period_), timeout_);
  }
  not_before_ = last.ended + pause.count();
}

void Restraint::forget(TimeNs slot) {
  const std::lock_guard lock(mutex_);
  owed_.erase(slot);
}

}  // namespace ernstfall

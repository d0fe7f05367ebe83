// shape: turns the parameters of a fault into the arguments of shape.sh.
#include "harness/execution/faults/net/shape.h"

#include <algorithm>
#include <cmath>

#include "harness/execution/faults/node_script.h"

namespace ernstfall::faults::net {

namespace {

// One queue per packet.
std::vector<Claim> claims_of(const Scope& scope) {
  const auto words_of = [](const std::string& list, char separator) {
    return list == "any" ? std::vector<std::string>{"*"} : split(list, separator);
  };
  std::vector<Claim> claims;
  for (const std::string& peer : words_of(scope.peers, ' '))
    for (const std::string& ports : words_of(scope.ports, ','))
      claims.push_back({"the packets " + scope.words,
                        {"queue", scope.direction == "both" ? "*" : scope.direction, peer, ports},
                        "net.link does delay, jitter, loss and rate in one, and others can follow "
                        "each other"});
  return claims;
}

}  // namespace

int packets_to_show(double share) {
  return std::clamp(static_cast<int>(500 / share) + 1, 20, 400);
}

Result<FaultPlan> plan_shape(const FaultRequest& fault, const Shape& shape) {
  ERNSTFALL_TRY(const Scope scope, scope_of(fault));
  std::string effects;
  for (const Effect& effect : shape.effects) {
    // No peer can be made to send them.
    if (effect.measure.reads_packets && scope.ports != "any" && scope.direction == "in")
      return fail(Errc::usage,
                  "{}: what comes in from some ports cannot be seen; direction out or both, or all "
                  "ports",
                  fault.type.name);
    effects += fmt::format("{}{}:{:.0f}:{}:{}", effects.empty() ? "" : " ", effect.measure.function,
                           effect.at_least, effect.packets, effect.patience_s);
  }
  Argv args = scope.args();
  args.insert(args.end(), {effects, shape.inner_queue, shape.queue});
  FaultPlan plan =
      plan_scripts(fault, {embedded::net_shape_sh}, args, shape.words + " packets " + scope.words,
                   "packets pass through the queue that does it, and show it");
  plan.claims = claims_of(scope);
  return plan;
}

Result<ShapePart> lateness(const FaultRequest& fault, const ParamValue& delay,
                           const ParamValue& jitter, double lost_percent) {
  constexpr double kLeastNs = 1e6;
  constexpr double kMostNs = 5e9;  // the confirmation has to wait for it, twice
  if (delay.number < kLeastNs || delay.number > kMostNs)
    return fail(Errc::usage, "{}: delay is {}; expected 1ms to 5s", fault.type.name, delay.text);
  if (jitter.number > delay.number)
    return fail(Errc::usage, "{}: jitter is at most the delay; a packet cannot be early",
                fault.type.name);
  const double delay_us = std::floor(delay.number / 1e3);
  const double jitter_us = std::floor(jitter.number / 1e3);
  const bool varies = jitter_us > 0;
  const double answered = (100 - lost_percent) * (100 - lost_percent) / 10'000;
  return ShapePart{
      fmt::format("delay {:.0f}us{}", delay_us, varies ? fmt::format(" {:.0f}us", jitter_us) : ""),
      "delay by " + delay.text + (varies ? " +- " + jitter.text : ""),
      {.measure = varies ? kLaterOnAverage : kLater,
       // With room for the scatter of an average.
       .at_least = std::floor(0.8 * delay_us - 0.3 * jitter_us),
       .packets = lost_percent > 0 ? static_cast<int>(std::ceil(10 / answered)) : 5,
       .patience_s = 3 + static_cast<int>(delay_us / 250'000)}};
}

Result<ShapePart> slowness(const FaultRequest& fault, const ParamValue& rate,
                           const ParamValue& queue) {
  if (rate.number < 8e3 || rate.number > 10e9)
    return fail(Errc::usage, "{}: rate is {}; expected 8kbit to 10Gbit", fault.type.name,
                rate.text);
  if (queue.number < 1e6 || queue.number > 60e9)
    return fail(Errc::usage, "{}: queue is {}; expected 1ms to 1min", fault.type.name, queue.text);
  // What may pass at once: 2.5 ms of the rate, and never less than a few packets.
  const double burst = std::max(6000.0, rate.number / 8 / 400);
  return ShapePart{
      fmt::format("tbf rate {:.0f}bit burst {:.0f}b latency {:.0f}us", rate.number, burst,
                  queue.number / 1e3),
      "pass at " + rate.text,
      // More than may pass at once.
      {.measure = kHeldBack,
       .packets = std::min(2000, 64 + static_cast<int>(rate.number / 400 * 3 / 11'000))}};
}

Result<double> share_of(const FaultRequest& fault, double most, double least) {
  const ParamValue& share = fault.param("share");
  if (share.number <= 0 || share.number > most || share.number < least)
    return fail(Errc::usage, "{}: share is {}; expected {} {:g}% and at most {:g}%",
                fault.type.name, share.text, least > 0 ? "at least" : "more than", least, most);
  return share.number;
}

}  // namespace ernstfall::faults::net

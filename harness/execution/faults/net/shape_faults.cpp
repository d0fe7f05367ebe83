// shape_faults: packets that are late, lost, duplicated or damaged (shape.h).
#include "harness/execution/faults/net/filter.h"
#include "harness/execution/faults/net/shape.h"
#include "harness/execution/faults/shortages.h"

namespace ernstfall::faults {
namespace net {
namespace {

// net.burst-loss: packets vanish in bursts, as on bad radio links and full buffers.
Result<FaultPlan> plan_burst_loss(const FaultRequest& fault) {
  constexpr double kMostPercent = 90;
  ERNSTFALL_TRY(const double share, share_of(fault, kMostPercent));
  const ParamValue& burst = fault.param("burst");
  // Gilbert: from good to bad with probability p, back with r. A burst lasts 1/r packets, and
  // p / (p + r) of all packets are in one.
  const double r = 100 / burst.number;
  const double p = share * r / (100 - share);
  if (p > 100)
    return fail(Errc::usage, "net.burst-loss: {:g}% lost needs bursts longer than {}", share,
                burst.text);
  return plan_shape(fault,
                    {.queue = fmt::format("{} loss gemodel {:.4f}% {:.4f}%", kNetem, p, r),
                     .words = fmt::format("lose, in bursts of {}, {:g}% of the", burst.text, share),
                     .effects = {{.measure = kLost, .packets = packets_to_show(share)}}});
}

// netem does `option` to a share of the packets, each independently of the others.
Planner to_a_share(const char* option, const char* verb, Measure measure, double most_percent = 100,
                   double least_percent = 0) {
  return [=](const FaultRequest& fault) -> Result<FaultPlan> {
    ERNSTFALL_TRY(const double share, share_of(fault, most_percent, least_percent));
    return plan_shape(fault,
                      {.queue = fmt::format("{} {} {:g}%", kNetem, option, share),
                       .words = fmt::format("{} {:g}% of the", verb, share),
                       .effects = {{.measure = measure, .packets = packets_to_show(share)}}});
  };
}

// net.delay: packets arrive later, in the given directions.
Result<FaultPlan> plan_delay(const FaultRequest& fault) {
  const ParamValue& delay = fault.param("delay");
  const ParamValue& jitter = fault.param("jitter");
  ERNSTFALL_TRY(const ShapePart late, lateness(fault, delay, jitter));
  return plan_shape(fault, {.queue = fmt::format("{} {}", kNetem, late.queue),
                            .words = late.words,
                            .effects = {late.effect}});
}

// net.link: a bad link: delay, loss and limited bandwidth at once.
Result<FaultPlan> plan_link(const FaultRequest& fault) {
  // With more, so few packets come back that nothing else could be seen.
  constexpr double kMostLost = 50;
  // How long a packet waits at most where the rate holds it back, as for net.throttle.
  constexpr const char* kQueue = "200ms";
  const auto given = [&fault](const char* name) {
    const auto found = fault.step.params.find(name);
    return found == fault.step.params.end() ? nullptr : &found->second;
  };
  const ParamValue* const jitter = given("jitter");
  // Jitter alone: from not at all to twice as late.
  const ParamValue* const delay = given("delay") != nullptr ? given("delay") : jitter;
  const ParamValue* const loss = given("loss");
  const ParamValue* const rate = given("rate");
  if (delay == nullptr && loss == nullptr && rate == nullptr)
    return fail(Errc::usage, "net.link: give at least one of delay, jitter, loss and rate");
  if (loss != nullptr && (loss->number <= 0 || loss->number > kMostLost))
    return fail(Errc::usage, "net.link: loss is {}; expected more than 0% and at most {:g}%",
                loss->text, kMostLost);
  Shape shape;
  std::vector<std::string> words;
  std::string late_or_lost;
  if (delay != nullptr) {
    const ParamValue none{Kind::duration, "0ms", 0};
    ERNSTFALL_TRY(const ShapePart late, lateness(fault, *delay, jitter != nullptr ? *jitter : none,
                                                 loss != nullptr ? loss->number : 0));
    late_or_lost += " " + late.queue;
    words.push_back(late.words);
    shape.effects.push_back(late.effect);
  }
  if (loss != nullptr) {
    late_or_lost += fmt::format(" loss random {:g}%", loss->number);
    words.push_back(fmt::format("lose {:g}%", loss->number));
    shape.effects.push_back({.measure = kLost, .packets = packets_to_show(loss->number)});
  }
  if (!late_or_lost.empty()) shape.queue = std::string(kNetem) + late_or_lost;
  if (rate != nullptr) {
    ERNSTFALL_TRY(const ParamValue queue, parse_param(Kind::duration, kQueue));
    ERNSTFALL_TRY(const ShapePart slow, slowness(fault, *rate, queue));
    // Behind the other one: netem's own rate would let packets wait for minutes.
    (shape.queue.empty() ? shape.queue : shape.inner_queue) = slow.queue;
    words.push_back(slow.words);
    shape.effects.push_back(slow.effect);
    // They come to it late.
    if (delay != nullptr) shape.effects.back().patience_s = shape.effects.front().patience_s;
  }
  shape.words = join(words, ", ") + " of the";
  return plan_shape(fault, shape);
}

// net.reorder: some packets overtake others.
Result<FaultPlan> plan_reorder(const FaultRequest& fault) {
  constexpr double kMostPercent = 99;
  constexpr double kLeastPercent = 1;  // less would be undetectable
  ERNSTFALL_TRY(const double share, share_of(fault, kMostPercent, kLeastPercent));
  const ParamValue& delay = fault.param("delay");
  const double delay_us = delay.number / 1e3;
  return plan_shape(
      fault,
      // netem sends that share at once, and the others late.
      {.queue = fmt::format("{} delay {:.0f}us reorder {:g}%", kNetem, delay_us, share),
       .words = fmt::format("delay by {}, but let pass at once {:g}% of the", delay.text, share),
       .effects = {{.measure = kOvertaken,
                    .packets = packets_to_show(share),
                    .patience_s = 2 + static_cast<int>(delay_us / 400'000)}}});
}

// net.throttle: a slow line: packets queue, and those that would wait too long vanish.
Result<FaultPlan> plan_throttle(const FaultRequest& fault) {
  const ParamValue& rate = fault.param("rate");
  const ParamValue& queue = fault.param("queue");
  ERNSTFALL_TRY(const ShapePart slow, slowness(fault, rate, queue));
  // K3s' image has no tc that could make a queue, so nft drops the excess there.
  if (fault.node.is_in_docker()) {
    constexpr double kMostBitsPerSecond = 100e6;  // the confirmation has to exceed it
    if (rate.number > kMostBitsPerSecond)
      return fail(Errc::usage, "net.throttle: rate is {}; expected at most 100Mbit in Docker",
                  rate.text);
    ERNSTFALL_TRY(const Scope scope, scope_of(fault));
    return plan_filter(fault, scope, {.above_bits_per_s = rate.number});
  }
  return plan_shape(fault,
                    {.queue = slow.queue, .words = slow.words + " the", .effects = {slow.effect}});
}

}  // namespace
}  // namespace net

std::vector<FaultType> shape_faults() {
  using namespace net;
  std::vector<FaultType> all{
      {.name = "net.burst-loss",
       .summary = "lose packets between a node and others in bursts",
       .params = {kShare,
                  {"burst", Kind::integer, "10", false,
                   "how many packets in a row are lost, on average", between("1", "10000")}},
       .confirmed_by = "the queue has counted lost packets",
       .plan = plan_burst_loss,
       .strain = Strain::loses_packets},

      {.name = "net.corrupt",
       .summary = "flip a bit in some of the packets between a node and others",
       .params = {kShare},
       .precondition = kCaptureNeeds,
       .confirmed_by = "test packets leave the queue altered",
       // Above 90%, too few replies return to observe incoming packets; below 1%, nothing is seen.
       .plan = to_a_share("corrupt", "flip a bit in", kDamaged, 90, 1),
       .strain = Strain::loses_packets},

      {.name = "net.delay",
       .summary = "delay packets between a node and others",
       .params = {{"delay", Kind::duration, "100ms", false,
                   "added to each packet, in each direction"},
                  {"jitter", Kind::duration, "0ms", false,
                   "largest random variation; reorders packets"}},
       .confirmed_by = "round trips take longer by at least 80% of what was asked",
       .plan = plan_delay},

      {.name = "net.duplicate",
       .summary = "duplicate some packets between a node and others",
       .params = {kShare},
       .confirmed_by = "more packets leave the queue than entered it",
       .plan = to_a_share("duplicate", "duplicate", kDoubled)},

      {.name = "net.link",
       .summary = "degrade a link with delay, loss and a rate limit at once",
       .in_plain_words = "a link is bad",
       .params = {{"delay", Kind::duration, "", false, "added to each packet, in each direction"},
                  {"jitter", Kind::duration, "", false,
                   "largest random variation; also the default delay"},
                  {"loss", Kind::percent, "", false,
                   "share of packets, chosen at random; at most 50%"},
                  {"rate", Kind::bitrate, "", false,
                   "bits per second, per direction; give at least one of these four"}},
       .confirmed_by = "each part that was asked for: round trips take longer by at least 80% of "
                       "the delay, the queue has counted lost packets, a burst was held back",
       .plan = plan_link,
       .strain = Strain::loses_packets,
       .only_by_name = true},

      {.name = "net.loss",
       .summary = "lose some of the packets between a node and others",
       .params = {kShare},
       .confirmed_by = "the queue has counted lost packets",
       .plan = to_a_share("loss random", "lose", kLost),
       .strain = Strain::loses_packets},

      {.name = "net.reorder",
       .summary = "reorder some packets between a node and others",
       .params = {kShare,
                  {"delay", Kind::duration, "50ms", false, "how long overtaken packets are held",
                   // Longer than sending a burst takes; the confirmation has to wait for it.
                   between("5ms", "2s")}},
       .precondition = kCaptureNeeds,
       .confirmed_by = "test packets leave the queue out of order",
       .plan = plan_reorder},

      {.name = kBandwidthShortage.name,
       .summary = "limit the rate of packets between a node and others",
       .params = {{"rate", Kind::bitrate, "1Mbit", false, "bits per second, per direction"},
                  {"queue", Kind::duration, "200ms", false, "how long a packet waits at most"}},
       .confirmed_by = "a burst of packets was held back by the queue",
       .plan = plan_throttle,
       .works_in_docker = true},
  };
  for (FaultType& type : all) {
    type.params.insert(type.params.begin(), {kFrom, kPorts, kDirection});
    if (type.precondition.empty()) type.precondition = kShapeNeeds;
    type.undone_by = kShapeUndoneBy;
  }
  return all;
}

}  // namespace ernstfall::faults

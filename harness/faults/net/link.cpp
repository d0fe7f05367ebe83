// net.link: a bad link: packets are late, some get lost, and few pass at a time, all at once.
#include <array>

#include "harness/faults/net/shape.h"

namespace ernstfall::faults::net::link {

// With more, so few packets come back that nothing else could be seen.
constexpr double kMostLost = 50;
// How long a packet waits at most where the rate holds it back, as for net.throttle.
constexpr const char* kQueue = "200ms";

Result<FaultPlan> plan(const FaultTarget& target, const FaultStep& step) {
  const auto given = [&step](const char* name) {
    const auto found = step.params.find(name);
    return found == step.params.end() ? nullptr : &found->second;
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
    const ParamValue none{ParamValue::Kind::duration, "0ms", 0};
    ERNSTFALL_TRY(const ShapePart late, lateness(kFault, *delay, jitter != nullptr ? *jitter : none,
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
    ERNSTFALL_TRY(const ParamValue queue, parse_param(ParamValue::Kind::duration, kQueue));
    ERNSTFALL_TRY(const ShapePart slow, slowness(kFault, *rate, queue));
    // Behind the other one: netem's own rate would let packets wait for minutes.
    (shape.queue.empty() ? shape.queue : shape.inner_queue) = slow.queue;
    words.push_back(slow.words);
    shape.effects.push_back(slow.effect);
    // They come to it late.
    if (delay != nullptr) shape.effects.back().patience_s = shape.effects.front().patience_s;
  }
  shape.words = join(words, ", ") + " of the";
  return plan_shape(kFault, target, step, shape);
}

constexpr std::array kParams{
    kFrom,
    kPorts,
    kDirection,
    ParamSpec{"delay", ParamValue::Kind::duration, "", false,
              "added to each packet, in each direction"},
    ParamSpec{"jitter", ParamValue::Kind::duration, "", false,
              "largest random variation; also the default delay"},
    ParamSpec{"loss", ParamValue::Kind::percent, "", false,
              "share of packets, chosen at random; at most 50%"},
    ParamSpec{"rate", ParamValue::Kind::bitrate, "", false,
              "bits per second, per direction; give at least one of these four"}};

const FaultType kFault{
    .name = "net.link",
    .summary = "degrade a link with delay, loss and a rate limit at once",
    .in_plain_words = "a link is bad",
    .params = kParams,
    .precondition = kShapeNeeds,
    .confirmed_by =
        "each part that was asked for: round trips take longer by at least 80% of the delay, the "
        "queue has counted lost packets, a burst was held back",
    .undone_by = kShapeUndoneBy,
    .plan = plan,
    .needs_a_param = true,
};

}  // namespace ernstfall::faults::net::link

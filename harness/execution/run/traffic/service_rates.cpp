// service_rates: finds how many requests a second the service can take, starting from a safe rate.
#include "harness/execution/run/traffic/service_rates.h"

#include <algorithm>
#include <cmath>

#include "harness/foundation/core/lists.h"
#include "harness/foundation/core/text.h"
#include "harness/foundation/core/units.h"

namespace ernstfall {
namespace {

using std::chrono::milliseconds;
using std::chrono::seconds;
using Trouble = TogetherAnswers::Trouble;

constexpr int kAloneRounds = 2;  // the first connection is slow for reasons of its own
constexpr double kFirstWork = 0.5;
constexpr double kMuchWork = 0.8;
constexpr double kStep = 1.7;
constexpr int kStepsDown = 2;
// Share of the measured capacity; the rest is headroom for users and slow moments.
constexpr double kUsedShare = 0.75;
// Under lasting load, a request to OpenCloud was seen to cost well over twice as much as one alone.
constexpr double kSparingShare = 0.25;
constexpr Nanos kShortestStep = milliseconds(1500);
constexpr Nanos kLongestStep = seconds(10);
// A hiccup of a fast service, or of this machine, is no overload.
constexpr Nanos kHiccup = milliseconds(250);
constexpr int kRequestsAtFullRate = 40;
// A request this much cheaper than the slowest, such as for a health page, passes its queue.
constexpr int kMuchCheaper = 4;
constexpr Nanos kNoWait = milliseconds(50);
// All cheap requests together keep their rates up to this work.
constexpr double kMostCheapWork = 0.4;
// With such requests each step takes many seconds, and none is tried that cannot change the result.
constexpr Nanos kLongRequest = milliseconds(500);

// Utilization of one serial worker: 1 is fully busy.
double work_of(double rate_hz, Nanos alone) {
  return rate_hz * std::chrono::duration<double>(alone).count();
}

double work_of(const std::vector<ServiceQuestion>& questions, const std::vector<Nanos>& alone,
               bool only_fixed) {
  double work = 0;
  for (std::size_t i = 0; i < questions.size(); ++i)
    if (questions[i].fixed || !only_fixed) work += work_of(questions[i].rate_hz, alone[i]);
  return work;
}

// Rounds down to two digits: no one would write 1.2345 Hz.
double rounded_down(double hz) {
  const double unit = std::pow(10, std::floor(std::log10(hz)) - 1);
  return std::floor(hz / unit + 1e-6) * unit;
}

class Ramp {
 public:
  Ramp(const std::vector<ServiceQuestion>& questions, ServiceTrial& trial,
       const std::stop_token& stop)
      : questions_(questions), trial_(trial), stop_(stop) {}

  Result<ServiceCapacity> run(bool spare_users) {
    found_.spares_users = spare_users;
    ERNSTFALL_TRY(const bool answers, ask_each_alone());
    if (!answers) return found_;
    if (!spare_users && !has_fixed()) keep_cheap_rates();
    const double first = first_share();
    ERNSTFALL_TRY(double carried, climb(first));
    for (int i = 1; carried == 0 && i <= kStepsDown; ++i) {
      found_.carried = first / std::pow(2, i);
      for (double& hz : found_.kept_hz) hz /= 2;
      trial_.keep_rates(found_.kept_hz);
      ERNSTFALL_TRY(const bool carries, carries_share(found_.carried));
      if (carries) carried = found_.carried;
    }
    if (carried == 0) return found_;
    ERNSTFALL_TRY(found_.carried, carries_fixed(carried));
    found_.finding =
        found_.carried >= 1 ? ServiceCapacity::Finding::all : ServiceCapacity::Finding::less;
    // A service that fails now and then does so at any rate.
    if (carried < 1 && found_.beyond.trouble == Trouble::failing) {
      ERNSTFALL_TRY(const TogetherAnswers again,
                    trial_.ask_together(kUsedShare * carried, kLongestStep, latest_, stop_));
      if (again.trouble != Trouble::none) found_.finding = ServiceCapacity::Finding::unknown;
    }
    return found_;
  }

 private:
  bool has_fixed() const { return contains(questions_, &ServiceQuestion::fixed, true); }
  // A download looks cheap beside an upload that waits for a flush, but shares its login and its queue.
  bool is_cheap(std::size_t question) const {
    return !questions_[question].logs_in && kMuchCheaper * found_.alone[question] < slowest_;
  }
  bool takes_long_steps() const { return slowest_ >= kLongRequest && !has_fixed(); }

  void keep_cheap_rates() {
    double work = 0;
    for (std::size_t i = 0; i < questions_.size(); ++i)
      if (is_cheap(i)) work += work_of(questions_[i].rate_hz, found_.alone[i]);
    const double share = work > kMostCheapWork ? kMostCheapWork / work : 1;
    for (std::size_t i = 0; i < questions_.size(); ++i)
      found_.kept_hz.push_back(is_cheap(i) ? share * questions_[i].rate_hz : 0);
    trial_.keep_rates(found_.kept_hz);
  }

  double first_share() const {
    double share = kFirstWork / work_;
    if (takes_long_steps() && !found_.spares_users) {
      // Any share below this one ends in the lowest rates.
      const double most_hz = std::ranges::max(pluck(questions_, &ServiceQuestion::rate_hz));
      share = std::max(share, std::min(kLowestFittedHz / kUsedShare / most_hz, kMuchWork / work_));
    }
    return std::min(1.0, share);
  }

  // False: one request never succeeds.
  Result<bool> ask_each_alone() {
    found_.alone.assign(questions_.size(), Nanos::max());
    for (int round = 0; round < kAloneRounds; ++round)
      for (std::size_t i = 0; i < questions_.size(); ++i) {
        ERNSTFALL_TRY(const AloneAnswer answer, trial_.ask_alone(i, stop_));
        if (answer.good)
          found_.alone[i] = std::min(found_.alone[i], answer.took);
        else
          found_.beyond = {Trouble::failing, i, answer.took, answer.said};
      }
    Nanos one_of_each{};
    for (const Nanos alone : found_.alone) {
      if (alone == Nanos::max()) return false;
      one_of_each += alone;
    }
    found_.beyond = {};
    slowest_ = std::ranges::max(found_.alone);
    work_ = std::max(work_of(questions_, found_.alone, false), 1e-9);
    // All may come at the same moment, and then the last one waits for the others.
    latest_ = 2 * one_of_each + kHiccup;
    lasts_ = std::clamp(3 * one_of_each, kShortestStep, kLongestStep);
    return true;
  }

  // The highest share sustained while ramping up; 0: not even the first.
  Result<double> climb(double share) {
    double carried = 0;
    while (true) {
      ERNSTFALL_TRY(const bool carries, carries_share(share));
      if (!carries) return carried;
      carried = share;
      if (share >= 1 || found_.spares_users) return carried;
      share = std::min(1.0, kStep * share);
      if (one_worker_ && share * work_ > 1) {
        found_.beyond = *one_worker_;
        return carried;
      }
    }
  }

  // Late answers at rates that leave one worker idle come from a busy moment or machine. Before
  // refusing a scenario, try the fixed rates for longer and count only a growing queue. Returns the
  // sustained share.
  Result<double> carries_fixed(double carried) {
    const double fixed = work_of(questions_, found_.alone, true);
    const double share = std::min(1.0, fixed / work_);
    if (share <= carried || fixed > kMuchWork || found_.beyond.trouble != Trouble::late)
      return carried;
    ERNSTFALL_TRY(TogetherAnswers answers,
                  trial_.ask_together(share, kLongestStep, kLongestStep, stop_));
    if (answers.trouble == Trouble::none) note_queue(answers);
    return answers.trouble == Trouble::none ? share : carried;
  }

  Result<bool> carries_share(double share) {
    constexpr int kTries = 2;
    // A slightly overloaded worker takes a long time to fall behind. Below the full rates there is
    // headroom for that.
    Nanos lasts = share >= 1 && work_ > kMuchWork ? 2 * lasts_ : lasts_;
    if (share >= 1 && work_ > kFirstWork)
      lasts = std::max(lasts, std::min(kRequestsAtFullRate * slowest_, kLongestStep));
    for (int i = 0; i < kTries; ++i) {
      ERNSTFALL_TRY(TogetherAnswers answers, trial_.ask_together(share, lasts, latest_, stop_));
      if (answers.trouble == Trouble::none) note_queue(answers);
      if (answers.trouble == Trouble::none) {
        note_one_worker(answers);
        return true;
      }
      found_.beyond = std::move(answers);
      // More than one worker can do, and it became late: no need to press it again.
      if (found_.beyond.trouble == Trouble::late && share * work_ > 1) break;
    }
    return false;
  }

  // Costly requests that came together and took as long as one after the other share one worker.
  void note_one_worker(const TogetherAnswers& answers) {
    if (!takes_long_steps()) return;
    Nanos in_turn{};
    TogetherAnswers last{Trouble::late};
    for (std::size_t i = 0; i < answers.first.size(); ++i) {
      if (is_cheap(i) || !answers.first[i]) continue;
      in_turn += found_.alone[i];
      if (*answers.first[i] > last.took) last = {Trouble::late, i, *answers.first[i]};
    }
    if (in_turn >= slowest_ * 3 / 2 && last.took >= in_turn * 9 / 10) one_worker_ = last;
  }

  // A service that keeps up drains its queue now and then, and answers the next request without
  // delay. If every request waits, the queue is growing, however slowly.
  void note_queue(TogetherAnswers& answers) const {
    for (std::size_t i = 0; i < answers.quickest.size(); ++i) {
      const Nanos alone = found_.alone[i];
      if (!answers.quickest[i] || is_cheap(i)) continue;
      // Long requests overlap even without a queue, but then they are quicker than the first ones.
      const bool is_shorter = takes_long_steps() && i < answers.first.size() && answers.first[i] &&
                              *answers.quickest[i] < *answers.first[i] * 4 / 5;
      if (is_shorter || *answers.quickest[i] <= alone + std::max(alone / 2, kNoWait)) {
        answers.trouble = Trouble::none;
        return;
      }
      answers.trouble = Trouble::late;
      answers.question = i;
      answers.took = *answers.quickest[i];
    }
  }

  const std::vector<ServiceQuestion>& questions_;
  ServiceTrial& trial_;
  const std::stop_token& stop_;
  ServiceCapacity found_;
  double work_ = 0;
  Nanos slowest_{};
  Nanos latest_{};
  Nanos lasts_{};
  std::optional<TogetherAnswers> one_worker_;  // the answer that showed it
};

Status refuse_fixed(const std::vector<ServiceQuestion>& questions,
                    const ServiceCapacity& capacity) {
  std::vector<std::string> asked;
  std::vector<std::string> would_do;
  std::string place;
  for (const ServiceQuestion& question : questions) {
    if (!question.fixed) continue;
    if (place.empty()) place = question.place;
    asked.push_back(fmt::format("{} {:g}Hz", question.source, question.rate_hz));
    would_do.push_back(fmt::format("{} {:g}Hz", question.source,
                                   rounded_down(kUsedShare * capacity.carried * question.rate_hz)));
  }
  return fail_at(Errc::refused, place,
                 "the service cannot carry the rates that the scenario fixes ({}): {}. These would "
                 "do: {}; a `rate` that is left out is fitted",
                 join(asked, ", "), describe_limit(questions, capacity), join(would_do, ", "));
}

}  // namespace

Result<ServiceCapacity> find_capacity(const std::vector<ServiceQuestion>& questions,
                                      ServiceTrial& trial, const std::stop_token& stop,
                                      bool spare_users) {
  return Ramp(questions, trial, stop)
      .run(spare_users && !contains(questions, &ServiceQuestion::fixed, true));
}

Result<std::vector<double>> rates_within(const std::vector<ServiceQuestion>& questions,
                                         const ServiceCapacity& capacity) {
  std::vector<double> rates;
  for (const ServiceQuestion& question : questions) rates.push_back(question.rate_hz);
  // Also when nothing is known: then the service has answered none of them alone.
  if (capacity.carried >= 1) return rates;
  const double all = work_of(questions, capacity.alone, false);
  const double fixed = work_of(questions, capacity.alone, true);
  if (capacity.finding == ServiceCapacity::Finding::less &&
      fixed > capacity.carried * all * (1 + 1e-9))
    ERNSTFALL_CHECK(refuse_fixed(questions, capacity));
  const double used = capacity.spares_users ? kSparingShare : kUsedShare;
  const double left = std::max(0.0, used * capacity.carried * all - fixed);
  for (std::size_t i = 0; i < questions.size(); ++i) {
    if (questions[i].fixed) continue;
    const double fitted = rates[i] * left / (all - fixed);
    const double most = std::max(fitted, i < capacity.kept_hz.size() ? capacity.kept_hz[i] : 0);
    rates[i] = std::min(rates[i], most > kLowestFittedHz ? rounded_down(most) : kLowestFittedHz);
  }
  return rates;
}

std::string describe_limit(const std::vector<ServiceQuestion>& questions,
                           const ServiceCapacity& capacity) {
  const TogetherAnswers& beyond = capacity.beyond;
  if (beyond.trouble == Trouble::none) return "the rest is left to its users";
  const std::string& source = questions.at(beyond.question).source;
  if (beyond.trouble == Trouble::failing) return fmt::format("{} fails: {}", source, beyond.said);
  return fmt::format("{} takes {}, and {} when nothing else is asked", source,
                     format_duration(beyond.took),
                     format_duration(capacity.alone.at(beyond.question)));
}

nlohmann::json rates_json(const std::vector<ServiceQuestion>& questions,
                          const ServiceCapacity& capacity, const std::vector<double>& rates_hz) {
  RateFacts facts{capacity.finding, {}, {}};
  for (std::size_t i = 0; i < questions.size(); ++i)
    facts.rates.push_back(
        {questions[i].source, rates_hz[i], questions[i].rate_hz, questions[i].fixed});
  const TogetherAnswers& beyond = capacity.beyond;
  if (capacity.finding != ServiceCapacity::Finding::all && beyond.trouble != Trouble::none)
    facts.limit = {questions.at(beyond.question).source, beyond.trouble, beyond.said, beyond.took,
                   capacity.alone.at(beyond.question)};
  return json_of(facts);
}

}  // namespace ernstfall

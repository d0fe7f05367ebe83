// service_rates: measures the request rate the service can sustain, before the baseline:
// overloading it would be measured as an outage.
//
//   each question alone -> all together, from a small share of their rates upwards -> rates
//
// A rate the scenario omits is fitted, never above its default. An explicit rate is fixed: if the
// service cannot sustain it, the run does not start. A request that is much cheaper than the others,
// such as for a health page, keeps its rate while theirs are fitted.
#pragma once

#include <nlohmann/json_fwd.hpp>
#include <optional>
#include <stop_token>
#include <string>
#include <vector>

#include "harness/foundation/core/clock.h"
#include "harness/foundation/core/result.h"
#include "harness/foundation/history/rates.h"

namespace ernstfall {

// One probe or load that uses the service.
struct ServiceQuestion {
  std::string source;  // name in the run: "webdav.write"
  double rate_hz = 0;  // as written, or the default
  bool fixed = false;  // written in the scenario
  std::string place = {};
  bool logs_in = false;
};

struct AloneAnswer {
  bool good = false;
  Nanos took{};
  std::string said = {};  // failure detail
};

// The result of sending all requests together.
struct TogetherAnswers {
  using Trouble = RateFacts::Trouble;
  Trouble trouble = Trouble::none;
  // The first problem:
  std::size_t question = 0;
  Nanos took{};           // if late: a lower bound
  std::string said = {};  // failure detail
  // Each request's fastest response in the second half of the trial; nullopt if none.
  std::vector<std::optional<Nanos>> quickest = {};
  // The same for the first ones, which are all sent at the same moment.
  std::vector<std::optional<Nanos>> first = {};
};

// The interface find_capacity() uses. Errc::cancelled when stopped; nothing is sent then.
class ServiceTrial {
 public:
  virtual ~ServiceTrial() = default;
  // One request, with no other in flight.
  virtual Result<AloneAnswer> ask_alone(std::size_t question, const std::stop_token& stop) = 0;
  // From now on ask_together() sends each request at least so often.
  virtual void keep_rates(const std::vector<double>& least_hz) = 0;
  // Sends every request at `share` of its rate, for `lasts` or until one fails or exceeds `latest`.
  // Returns once nothing is in flight.
  virtual Result<TogetherAnswers> ask_together(double share, Nanos lasts, Nanos latest,
                                               const std::stop_token& stop) = 0;
};

struct ServiceCapacity {
  using Finding = RateFacts::Carries;
  Finding finding = Finding::unknown;
  double carried = 1;           // share of the rates; unknown: the lowest one that was tried
  std::vector<Nanos> alone;     // latency of each request on its own
  TogetherAnswers beyond = {};  // what was seen above that share; unknown: at it
  bool spares_users = false;    // it may carry more, which was not tried
  // The rate at which each cheap request was carried beside that share; 0 or absent for the others.
  std::vector<double> kept_hz = {};
};
// With `spare_users`, a slow service is not pressed to its limit, and most of it is left to its users.
// Fixed rates still have to be tried in full.
Result<ServiceCapacity> find_capacity(const std::vector<ServiceQuestion>& questions,
                                      ServiceTrial& trial, const std::stop_token& stop,
                                      bool spare_users = false);

inline constexpr double kLowestFittedHz = 0.2;

// The rate of each request. Errc::refused, suggesting workable rates, if the service cannot sustain
// the fixed ones.
Result<std::vector<double>> rates_within(const std::vector<ServiceQuestion>& questions,
                                         const ServiceCapacity& capacity);

// Describes what happened above the service's capacity.
std::string describe_limit(const std::vector<ServiceQuestion>& questions,
                           const ServiceCapacity& capacity);
// For the history: kinds::kRates.
nlohmann::json rates_json(const std::vector<ServiceQuestion>& questions,
                          const ServiceCapacity& capacity, const std::vector<double>& rates_hz);

}  // namespace ernstfall

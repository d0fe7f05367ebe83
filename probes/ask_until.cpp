// ask_until: one loop for every request that may be repeated.
#include "probes/ask_until.h"

#include <algorithm>

#include "harness/foundation/core/units.h"

namespace ernstfall {
namespace {

// All scaled by the cluster.
constexpr Nanos kStartMax = std::chrono::seconds(15);
constexpr Nanos kStartRequest = std::chrono::seconds(5);
constexpr Nanos kRefusedMax = std::chrono::seconds(75);
// Back off, so the retries do not keep the service from recovering.
constexpr Nanos kFirstPause = std::chrono::milliseconds(250);
constexpr Nanos kLongestPause = std::chrono::seconds(2);

// Services ban an address after a few failed logins, with everybody behind the same router.
constexpr int kMostRefusals = 3;

// Never the secret itself.
std::string source_of_credentials(const ServiceConfig& service) {
  const std::string user = fmt::format("the user is \"{}\"", service.user);
  switch (service.password.kind) {
    case SecretRef::Kind::environment:
      return fmt::format("{}, the password comes from the environment variable {}", user,
                         service.password.name);
    case SecretRef::Kind::file:
      return fmt::format("{}, the password comes from the file {}", user, service.password.name);
    case SecretRef::Kind::none:
      break;
  }
  return user + ", without a password";
}

// The last answer, and when it last changed.
class RecentAnswers {
 public:
  void add(const HttpResponse& response, const Judgement& judgement) {
    std::string text =
        response.completed() ? fmt::format("HTTP {}", response.status) : std::string("no answer");
    if (!judgement.detail.empty()) text += ": " + judgement.detail;
    ++all_;
    if (text != last_) same_ = 0;
    if (same_++ == 0) since_ = steady_now();
    last_ = std::move(text);
    refused_ = response.completed() && response.status == kUnauthorized;
    refusals_ += refused_ ? 1 : 0;
  }
  bool any() const { return all_ > 0; }
  bool refused() const { return refused_; }
  int refusals() const { return refusals_; }

  std::string in_words() const {
    if (all_ == 0) return "(no time was left to ask)";
    std::string text = fmt::format("({})", last_);
    if (same_ < 2) return text;
    const std::string lasted = format_duration(steady_now() - since_);
    if (same_ == all_)
      return text + fmt::format("; the same answer every time, {} times in {}", same_, lasted);
    return text + fmt::format("; the same answer the last {} times, for {}", same_, lasted);
  }

 private:
  std::string last_;
  int all_ = 0;
  int same_ = 0;
  int refusals_ = 0;
  bool refused_ = false;
  SteadyTime since_;
};

}  // namespace

RetryLimits retry_limits(const Cluster& cluster, Nanos timeout) {
  return {Deadline::after(cluster.scaled(kStartMax)),
          std::max(cluster.scaled(kStartRequest), timeout),
          Deadline::after(cluster.scaled(kRefusedMax))};
}

Status ask_until_good(HttpEngine& http, const Question& question, const RetryLimits& retries,
                      const std::stop_token& stop, const Say& say) {
  const std::string& url = question.request.url;
  RecentAnswers answers;
  bool said = false;
  Nanos pause = kFirstPause;
  const auto deadline = [&] {
    return answers.refused() ? retries.refused.value_or(retries.deadline) : retries.deadline;
  };
  while (!deadline().expired()) {
    HttpRequest one = question.request;
    one.timeout = std::max(retries.request.value_or(deadline().remaining()), Nanos(kNsPerMs));
    ERNSTFALL_TRY(const HttpResponse response, http.perform(std::move(one), stop));
    const Judgement judgement = question.judge(response);
    if (judgement.outcome == Outcome::ok) return {};
    // The last try may get only the remaining time, so its timeout means nothing.
    const bool cut_short = !retries.request && deadline().expired();
    if (!response.completed() && cut_short && answers.any()) break;
    answers.add(response, judgement);
    if (say && answers.refused() && !std::exchange(said, true))
      say(
          fmt::format("the service refuses the credentials (HTTP 401), as it also does while it "
                      "starts; asking again for up to {}",
                      format_duration(deadline().remaining())));
    if (answers.refusals() == kMostRefusals) break;
    Nanos wait = std::exchange(pause, std::min(2 * pause, kLongestPause));
    // One more try soon, and the last one shortly before the end.
    if (answers.refused()) wait = deadline().remaining() * (answers.refusals() == 1 ? 1 : 9) / 10;
    if (is_turned_away(response)) wait = std::max(wait, retry_after(response));
    if (!sleep_until(deadline().at_most(wait), stop))
      return fail_at(Errc::cancelled, url, "stopped; {} did not work {}", question.what,
                     answers.in_words());
  }
  std::string text = fmt::format("{} does not work {}", question.what, answers.in_words());
  if (answers.refused())
    text += fmt::format(
        "; check the credentials: {} (OpenCloud takes an app token, which expires, and no "
        "password; a service that has just started, or whose volume is full, refuses good ones, "
        "too)",
        source_of_credentials(question.service));
  return fail_at(answers.refused() ? Errc::auth : Errc::unreachable, url, "{}", text);
}

}  // namespace ernstfall

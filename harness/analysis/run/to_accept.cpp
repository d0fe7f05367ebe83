// to_accept: only what a limit decides can be accepted.
#include "harness/analysis/run/to_accept.h"

#include <algorithm>
#include <cmath>

#include "harness/analysis/verdict/check.h"
#include "harness/foundation/lang/messages.h"

namespace ernstfall {
namespace {

constexpr double kRoom = 1.25;
constexpr double kStepMs = 5000;

Nanos with_room(double ms) {
  return Nanos(static_cast<std::int64_t>(std::ceil(ms * kRoom / kStepMs) * kStepMs * 1e6));
}

// The same day half a year later, or the last one of that month.
std::string half_a_year_after(const std::string& day) {
  using std::chrono::year_month_day;
  const auto number = [&day](std::size_t at, std::size_t size) {
    return parse_number<int>(day.substr(at, size)).value_or(0);
  };
  year_month_day date{std::chrono::year(number(0, 4)),
                      std::chrono::month(static_cast<unsigned>(number(5, 2))),
                      std::chrono::day(static_cast<unsigned>(number(8, 2)))};
  date += std::chrono::months(6);
  if (!date.ok()) date = date.year() / date.month() / std::chrono::last;
  return fmt::format("{:04}-{:02}-{:02}", static_cast<int>(date.year()),
                     static_cast<unsigned>(date.month()), static_cast<unsigned>(date.day()));
}

// False: no limit decides this check, or what it would take is not known.
bool take_limit(const CheckResult& check, const RunReport& report, AcceptedOutcome& entry) {
  const bool cut_off = check.name == kAvailability.name && check.verdict == Verdict::fail;
  if (check.name == kRto.name || check.name == kSurvives.name || cut_off) {
    const std::optional<double> longest_ms = report.longest_outage().upper_ms;
    if (!longest_ms) return false;
    entry.rto_max = with_room(std::max(*longest_ms, report.rto_allowed_ms.value_or(0)));
  } else if ((check.name == kRpo.name || check.name == kBrokenFiles.name) &&
             check.verdict == Verdict::fail) {
    entry.lost_max = static_cast<std::uint64_t>(std::ceil(
        static_cast<double>(std::max({report.rpo.lost, report.rpo.broken, report.lost_allowed})) *
        kRoom));
  } else if (check.message.id == Msg::stale_after_fault) {
    entry.lost_max = 1;
  } else if (check.name == kConverged.name && report.redundancy_allowed_ms &&
             report.rto.redundancy_ms) {
    entry.redundancy_max =
        with_room(std::max(report.rto.redundancy_ms->upper, *report.redundancy_allowed_ms));
  } else {
    return false;
  }
  return true;
}

}  // namespace

Result<AcceptedOutcome> to_accept(const RunReport& report, const std::string& today) {
  if (report.verdict == RunVerdict::pass)
    return fail(Errc::refused, "{} came out as expected: there is nothing to accept",
                report.scenario);
  if (report.verdict != RunVerdict::violated)
    return fail(Errc::refused, "{} is {}: only a violated expectation can be accepted",
                report.scenario, name_of(report.verdict));
  AcceptedOutcome entry;
  entry.scenario = report.scenario;
  for (const CheckResult& check : report.checks) {
    if (check.verdict == Verdict::pass) continue;
    if (invariant_of(check.name) != Invariant::none || !take_limit(check, report, entry))
      return fail(Errc::refused, "{}: the check {} cannot be accepted: {}", report.scenario,
                  check.name, check.message.english());
  }
  const std::string why = report.why.english();
  entry.reason = why.substr(0, std::min(why.find(". "), why.size()));
  if (entry.reason.ends_with('.')) entry.reason.pop_back();
  entry.until = half_a_year_after(today);
  return entry;
}

}  // namespace ernstfall

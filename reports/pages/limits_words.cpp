// limits_words: units, and which way round a limit reads.
#include "reports/pages/limits_words.h"

#include <cmath>

#include "harness/foundation/core/units.h"

namespace ernstfall {
namespace {

Text days_or_less(double seconds) {
  const double minutes = std::round(seconds / 60);
  if (minutes < 120) return {Msg::lim_minutes, {NumberValue{minutes, 0}}};
  if (minutes < 47.5 * 60) return {Msg::lim_hours, {NumberValue{minutes / 60, 0}}};
  return {Msg::lim_days, {NumberValue{minutes / 1440, 0}}};
}

}  // namespace

Text amount_text(const Limit& row, double value) {
  const auto whole = static_cast<std::uint64_t>(std::max(0.0, value));
  switch (type_of(row.resource).unit) {
    case LimitUnit::bytes:
      return FigureValue{format_bytes(whole)};
    case LimitUnit::inodes:
      return CountValue{whole};
    case LimitUnit::percent:
      return FigureValue{fmt::format("{:.0f} %", value)};
    case LimitUnit::processes:
      return {Msg::lim_load, {NumberValue{value, 1}}};
    case LimitUnit::bits_per_s:
      return FigureValue{fmt::format("{:g} Mbit/s", value / 1e6)};
    case LimitUnit::ms:
      break;
  }
  return {Msg::lim_per_write, {DurationValue{value}}};
}

Text level_words(const Limit& row, const std::optional<double>& value) {
  if (!value) return Msg::unknown;
  const Text amount = amount_text(row, *value);
  return type_of(row.resource).unit_name.starts_with("free") ? Text(Msg::lim_free, {inner(amount)})
                                                             : amount;
}

Text used_text(const Limit& row) {
  const auto used = row.used_share();
  return used ? FigureValue{fmt::format("{}{:.0f} %", row.is_bound ? "≤ " : "",
                                        std::floor(*used * 100))}
              : Text();
}

Text works_with_text(const Limit& row) {
  const bool names_limit = row.limit.value_or(0) > 0;
  Text today;
  if (row.today)
    today = {Msg::lim_you_have,
             {inner(names_limit ? amount_text(row, *row.today) : level_words(row, row.today))}};
  if (!names_limit) return today;
  return clauses({row.worse_sign() > 0 ? Msg::works_up_to : Msg::works_down_to,
                  {inner(level_words(row, row.limit))}},
                 today);
}

Text days_left_text(const Limit& row) {
  if (!row.worse_per_day || !row.limit) return {};
  const auto days = row.days_left();
  if (!days) return Msg::lim_not_growing;
  return *days > 365 ? Text(Msg::lim_over_a_year)
                     : Text(Msg::lim_time_left, {inner(days_or_less(*days * 86400))});
}

Text warning_text(const FirstWarning& warning) {
  if (warning.alert.empty()) return Msg::lim_never;
  const Text when(warning.before_s > 0 ? Msg::lim_warns_before : Msg::lim_too_late,
                  {inner(days_or_less(std::abs(warning.before_s)))});
  return warning.delivery == Delivery::nobody ? Text(Msg::lim_reaches_nobody, {inner(when)}) : when;
}

Text peak_text(const Limit& row) {
  if (!row.peak) return {};
  return {
      Msg::lim_peak,
      {inner(level_words(row, row.peak)), inner(days_or_less(std::max(60.0, row.peak_period_s)))}};
}

}  // namespace ernstfall

// levels: a threshold's range as a list of values that can be written and read back.
#include "harness/execution/suite/levels.h"

#include <algorithm>
#include <array>
#include <cmath>

#include "harness/foundation/core/lists.h"

namespace ernstfall {
namespace {

// How the values of one kind are written.
struct LevelUnits {
  ParamValue::Kind kind;
  double smallest_part;  // that the kind can hold: half a byte is none
  double step;           // from each unit to the next
  std::string_view names;
};
constexpr std::array<LevelUnits, 6> kLevelUnits{
    {{ParamValue::Kind::duration, 1, 1000, "ns,us,ms,s"},
     {ParamValue::Kind::bytes, 1, 1024, "B,KiB,MiB,GiB"},
     {ParamValue::Kind::bitrate, 1e-3, 1000, "bit,kbit,Mbit,Gbit"},
     {ParamValue::Kind::frequency, 1e-3, 1, "Hz"},
     {ParamValue::Kind::percent, 1e-2, 1, "%"},
     {ParamValue::Kind::integer, 1, 1, ""}}};

// A value as parse_param() reads it, in the largest unit that leaves a whole digit: 126ms, 1.25MiB.
std::string level_text(ParamValue::Kind kind, double value) {
  const LevelUnits* units = find_by(kLevelUnits, &LevelUnits::kind, kind);
  if (units == nullptr) return {};
  const Argv names = split(units->names, ',');
  std::size_t unit = 0;
  double factor = 1;
  for (; unit + 1 < names.size() && value >= factor * units->step; ++unit) factor *= units->step;
  const double least = std::max(units->smallest_part / factor, 1e-6);
  std::string text = fmt::format("{:.6f}", std::round(value / factor / least) * least);
  text.erase(text.find_last_not_of('0') + 1);
  if (text.back() == '.') text.pop_back();
  return text + names.at(unit);
}

double to_three_digits(double value) {
  const double scale = std::pow(10, std::floor(std::log10(value)) - 2);
  return std::round(value / scale) * scale;
}

// In the unit that it is written in: 1.37MiB has three digits, 1440000B has too many.
double rounded(ParamValue::Kind kind, double value) {
  if (kind != ParamValue::Kind::bytes) return to_three_digits(value);
  double unit = 1;
  while (value / unit >= 1024 && unit < 1073741824.0) unit *= 1024;
  return to_three_digits(value / unit) * unit;
}

}  // namespace

Result<std::vector<ParamValue>> threshold_levels(const Threshold& threshold) {
  const double low = threshold.from.number;
  const double high = threshold.to.number;
  const double steps = threshold.log ? std::log(high / low) / std::log1p(threshold.step)
                                     : (high - low) / threshold.step;
  std::vector<ParamValue> levels{threshold.from};
  // A last step of less than a thousandth is a rounding error, not a level.
  for (int i = 1; i < steps - 1e-3; ++i) {
    const double value = threshold.log
                             ? rounded(threshold.from.kind, low * std::pow(1 + threshold.step, i))
                             : low + i * threshold.step;
    const std::string text = level_text(threshold.from.kind, value);
    const auto level = parse_param(threshold.from.kind, text);
    if (!level) return fail(Errc::internal, "the level {} cannot be read back", text);
    if (level->number > levels.back().number && level->number < high) levels.push_back(*level);
  }
  levels.push_back(threshold.to);
  if (!threshold.more_is_worse) std::reverse(levels.begin(), levels.end());
  return levels;
}

Result<ParamValue> round_level(ParamValue::Kind kind, double value) {
  return parse_param(kind, level_text(kind, rounded(kind, value)));
}

}  // namespace ernstfall

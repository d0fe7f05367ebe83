// limits: from a value and its limit to the headroom.
#include "harness/analysis/limits/limits.h"

#include "harness/foundation/core/lists.h"

namespace ernstfall {
namespace {

constexpr std::array<ResourceType, 9> kResourceTypes{{
    {"data-volume", Msg::lim_data_volume, LimitUnit::bytes, "free_bytes", false, true},
    {"root-disk", Msg::lim_root_disk, LimitUnit::bytes, "free_bytes", false, true},
    {"inodes", Msg::lim_inodes, LimitUnit::inodes, "free_inodes", false, true},
    {"thin-pool", Msg::lim_thin_pool, LimitUnit::percent, "used_percent", true, true},
    {"memory", Msg::lim_memory, LimitUnit::bytes, "free_bytes", false, false},
    {"service-memory", Msg::lim_service_memory, LimitUnit::bytes, "free_bytes", false, false},
    {"processor", Msg::lim_processor, LimitUnit::processes, "busy_processes", true, false},
    {"line", Msg::lim_line, LimitUnit::bits_per_s, "bits_per_s", false, false},
    {"standby-disk", Msg::lim_standby_disk, LimitUnit::ms, "write_ms", true, false},
}};

}  // namespace

const ResourceType& type_of(Resource resource) {
  return kResourceTypes.at(static_cast<std::size_t>(resource));
}

std::optional<Resource> resource_named(std::string_view name) {
  const ResourceType* const type = find_by(kResourceTypes, &ResourceType::name, name);
  if (type == nullptr) return std::nullopt;
  return static_cast<Resource>(type - kResourceTypes.data());
}

Text resource_text(std::string_view name, const std::string& place) {
  const ResourceType* type = find_by(kResourceTypes, &ResourceType::name, name);
  return sentences(type == nullptr ? Text(name) : Text(type->words), place);
}

std::optional<double> Limit::headroom() const {
  if (!today || !limit) return std::nullopt;
  return worse_sign() * (*limit - *today);
}

std::optional<double> Limit::used_share() const {
  if (!today || !limit) return std::nullopt;
  const auto share = [](double used, double usable) { return usable > 0 ? used / usable : 1; };
  if (type_of(resource).more_is_worse) return share(*today, *limit);
  return total > 0 ? share(total - *today, total - *limit) : share(*limit, *today);
}

std::optional<double> Limit::days_left() const {
  const auto left = headroom();
  if (!left || !worse_per_day || *worse_per_day <= 0) return std::nullopt;
  return std::max(0.0, *left / *worse_per_day);
}

Headroom Limit::state() const {
  const auto used = used_share();
  if (!used) return Headroom::unknown;
  if (*used < kTightShare && days_left().value_or(kTightDays) >= kTightDays)
    return broke_early ? Headroom::unknown : Headroom::enough;
  if (is_bound) return Headroom::unknown;
  return *used >= 1 ? Headroom::exceeded : Headroom::tight;
}

void put_tightest_first(std::vector<Limit>& limits) {
  std::ranges::stable_sort(limits, {}, [](const Limit& one) {
    return std::pair(one.state(), -one.used_share().value_or(0));
  });
}

Text late_alerts_text(const std::vector<Limit>& limits) {
  const auto judged = where(limits, [](const Limit& row) { return row.alerts.has_value(); });
  const CountValue late{where(judged, &Limit::has_late_alert).size()};
  return late.count > 0 ? Text(Msg::lim_some_late, {late, CountValue{judged.size()}}) : Text();
}

Risks risks_of_limits(const std::vector<Limit>& limits, const std::string& read_utc) {
  Risks risks;
  for (const Limit& row : where(limits, &Limit::is_short))
    risks.push_back({RiskWeight::short_of_room,
                     fmt::format("limit:{}:{}:{}", row.node, type_of(row.resource).name, row.place),
                     {row.state() == Headroom::exceeded ? Msg::risk_exceeded : Msg::risk_tight,
                      {row.node, inner(row.name())}},
                     Msg::do_make_room,
                     read_utc,
                     Risk::Source::limits});
  if (Text late = late_alerts_text(limits); !late.empty())
    risks.push_back({RiskWeight::no_alert, "alerts", std::move(late), Msg::do_add_alerts, read_utc,
                     Risk::Source::limits});
  return risks;
}

ExitCode exit_code_for(const LimitsReport& report) {
  if (std::ranges::any_of(report.limits, &Limit::is_short)) return ExitCode::violated;
  return report.unread.empty() ? ExitCode::pass : ExitCode::inconclusive;
}

}  // namespace ernstfall

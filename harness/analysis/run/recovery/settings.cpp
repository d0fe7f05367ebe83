// settings: reads what drbdsetup, systemctl and K3s' files say; defaults where they say
// nothing.
#include "harness/analysis/run/recovery/settings.h"

#include <algorithm>
#include <array>
#include <charconv>

#include "harness/foundation/core/text.h"
#include "harness/foundation/core/units.h"
#include "harness/foundation/lang/messages.h"

namespace ernstfall {
namespace {

struct DrbdDefault {
  std::string_view name;
  double value;    // ms, or KiB/s
  double unit_ms;  // of one, as drbdsetup prints it; 0: a rate in KiB/s
};
// drbd_limits.h of DRBD 9; 8.4 has the same for those that it knows.
constexpr std::array<DrbdDefault, 9> kDrbdDefaults{{{"timeout", 6'000, 100},
                                                    {"ping-int", 10'000, 1'000},
                                                    {"ping-timeout", 500, 100},
                                                    {"connect-int", 10'000, 1'000},
                                                    {"twopc-timeout", 30'000, 100},
                                                    {"auto-promote-timeout", 2'000, 100},
                                                    {"c-plan-ahead", 2'000, 100},
                                                    {"c-max-rate", 102'400, 0},
                                                    {"resync-rate", 250, 0}}};

std::optional<double> number_at(std::string_view text, std::string_view& rest) {
  double value = 0;
  const auto [end, ec] = std::from_chars(text.data(), text.data() + text.size(), value);
  if (ec != std::errc()) return std::nullopt;
  rest = text.substr(static_cast<std::size_t>(end - text.data()));
  return value;
}

// drbdsetup prints rates in bytes with a suffix: "102400k".
std::optional<double> drbd_number(const std::string& text, double unit_ms) {
  std::string_view rest;
  const auto value = number_at(text, rest);
  if (!value) return std::nullopt;
  if (unit_ms > 0) return *value * unit_ms;
  const char suffix = rest.empty() ? 'k' : rest.front();
  return suffix == 'M' || suffix == 'm'   ? *value * 1024
         : suffix == 'G' || suffix == 'g' ? *value * 1024 * 1024
                                          : *value;
}

Text shown(double value, bool rate) {
  if (!rate) return {Msg::name_only, {DurationValue{value}}};
  return {Msg::name_only,
          {FigureValue{format_bytes(static_cast<std::uint64_t>(value * 1024)) + "/s"}}};
}

// A duration of Kubernetes' flags: "40s", "1m0s", or bare seconds.
std::optional<double> go_span_ms(std::string_view text) {
  constexpr std::array<std::pair<std::string_view, double>, 4> kUnits{
      {{"ms", 1}, {"h", 3'600'000}, {"m", 60'000}, {"s", 1'000}}};
  double sum = 0;
  while (!text.empty()) {
    std::string_view rest;
    const auto value = number_at(text, rest);
    if (!value) return std::nullopt;
    if (rest.empty()) return sum + *value * 1'000;
    const auto unit = std::ranges::find_if(kUnits, [&](const auto& known) {
      return rest.substr(0, known.first.size()) == known.first;
    });
    if (unit == kUnits.end()) return std::nullopt;
    sum += *value * unit->second;
    text = rest.substr(unit->first.size());
  }
  return sum;
}

}  // namespace

std::optional<double> systemd_span_ms(std::string_view text) {
  constexpr std::array<std::pair<std::string_view, double>, 6> kUnits{{{"us", 0.001},
                                                                       {"ms", 1},
                                                                       {"min", 60'000},
                                                                       {"s", 1'000},
                                                                       {"h", 3'600'000},
                                                                       {"d", 86'400'000}}};
  double sum = 0;
  bool any = false;
  for (const std::string& part : split(text, ' ')) {
    if (part.empty()) continue;
    std::string_view rest;
    const auto value = number_at(part, rest);
    if (!value) return std::nullopt;
    const auto unit =
        std::ranges::find_if(kUnits, [&](const auto& known) { return known.first == rest; });
    if (unit == kUnits.end() && !(rest.empty() && *value == 0)) return std::nullopt;
    sum += unit == kUnits.end() ? 0 : *value * unit->second;
    any = true;
  }
  return any ? std::optional(sum) : std::nullopt;
}

namespace {

bool is_of_kubernetes(const std::string& version_of) {
  return version_of.starts_with("k3s@") || version_of.starts_with("kubernetes@");
}

// From the first recorded version: "v1.32.1+k3s1" -> 32. 0 if there is none.
int kubernetes_minor(const std::map<std::string, std::string>& versions) {
  for (const auto& [name, version] : versions) {
    if (!is_of_kubernetes(name)) continue;
    const std::size_t dot = version.find('.');
    std::string_view rest;
    if (dot == std::string::npos) continue;
    if (const auto minor = number_at(std::string_view(version).substr(dot + 1, 2), rest))
      return static_cast<int>(*minor);
  }
  return 0;
}

// `fallback` applies if the flag is not set; `why` names its source.
SettingValue kubernetes_setting(const Environment& settings, std::string_view flag, double fallback,
                                const Text& why) {
  for (const auto& [key, value] : settings) {
    if (!key.starts_with("kubernetes: ") || !key.ends_with(" " + std::string(flag))) continue;
    if (const auto ms = go_span_ms(value))
      return {*ms,
              {flag,
               shown(*ms, false),
               {Msg::pred_k3s, {key.substr(12, key.size() - 13 - flag.size())}}}};
  }
  return {fallback, {flag, shown(fallback, false), why}, true};
}

}  // namespace

bool runs_kubernetes(const RunFacts& facts) {
  return std::ranges::any_of(facts.versions,
                             [](const auto& version) { return is_of_kubernetes(version.first); });
}

SettingValue node_grace(const Environment& settings,
                        const std::map<std::string, std::string>& versions) {
  const bool newer = kubernetes_minor(versions) >= 32;
  return kubernetes_setting(settings, "node-monitor-grace-period", newer ? 50'000 : 40'000,
                            newer ? Msg::pred_grace_new : Msg::pred_grace_old);
}

SettingValue pod_toleration(const Environment& settings) {
  return kubernetes_setting(settings, "default-unreachable-toleration-seconds", 300'000,
                            Msg::pred_admission);
}

SettingValue drbd_setting(const Environment& settings, const Cluster& cluster,
                          std::string_view name) {
  const auto known = std::ranges::find(kDrbdDefaults, name, &DrbdDefault::name);
  if (known == kDrbdDefaults.end()) return {};
  const bool rate = known->unit_ms == 0;
  SettingValue result{known->value, {name, shown(known->value, rate), Msg::pred_default}, true};
  bool found = false;
  bool recorded = false;
  for (const auto& [key, value] : settings) {
    if (!key.starts_with("node: ") || key.find(" drbd-options ") == std::string::npos) continue;
    recorded = true;
    if (!key.ends_with(" " + std::string(name))) continue;
    const auto number = drbd_number(value, known->unit_ms);
    const std::string node = key.substr(6, key.find(' ', 6) - 6);
    if (!number || cluster.find_node(node) == nullptr || (found && *number <= result.value))
      continue;
    result = {*number, {name, shown(*number, rate), {Msg::pred_drbdsetup, {node}}}};
    found = true;
  }
  if (!recorded) result.input.from = Msg::pred_default_unrecorded;
  return result;
}

std::string_view resync_speed_setting(const Environment& settings, const Cluster& cluster) {
  return drbd_setting(settings, cluster, "c-plan-ahead").value == 0 ? "resync-rate" : "c-max-rate";
}

Text drbd_setting_text(const RecoveryInput& run, std::string_view name) {
  const SettingValue setting = drbd_setting(run.settings, run.cluster, name);
  return {setting.is_default ? Msg::gov_default : Msg::gov_setting,
          {std::string(name), inner(setting.input.value)}};
}

Text drbd_governs(const RecoveryInput& run, std::initializer_list<std::string_view> names) {
  std::vector<Text> settings;
  for (const std::string_view name : names) settings.push_back(drbd_setting_text(run, name));
  return {Msg::gov_drbd, {std::move(settings)}};
}

}  // namespace ernstfall

// night_metrics: night metrics for Prometheus, as a node exporter text file.
#include "reports/json/night_metrics.h"

#include <fmt/core.h>

#include <algorithm>
#include <map>

#include "harness/analysis/night/night.h"
#include "harness/foundation/core/files.h"

namespace ernstfall {
namespace {

std::string label_value(std::string_view text) {
  std::string out;
  for (const char c : text) {
    if (c == '\\' || c == '"') out += '\\';
    out += c == '\n' ? "\\n" : std::string(1, c);
  }
  return out;
}

// An accepted limit replaces the scenario's, if it is higher.
std::optional<double> outage_allowed_ms(const RunSummary& run) {
  const bool more = is_accepted(run.accepted) && run.accepted->by.rto_max && run.outage_allowed_ms;
  return more ? std::max(*run.outage_allowed_ms, to_ms(run.accepted->by.rto_max->count()))
              : run.outage_allowed_ms;
}

class MetricsText {
 public:
  explicit MetricsText(const std::string& cluster) : cluster_(label_value(cluster)) {}

  void family(std::string_view name, std::string_view help) {
    name_ = name;
    text_ += fmt::format("# HELP ernstfall_{0} {1}\n# TYPE ernstfall_{0} gauge\n", name, help);
  }
  void value(std::string_view label, std::string_view is, double value) {
    add(label.empty() ? std::string() : pair(label, is), value);
  }
  void value(const Limit& row, const std::optional<double>& value) {
    if (value)
      add(pair("node", row.node) + pair("resource", type_of(row.resource).name) +
              pair("place", row.place),
          *value);
  }
  const std::string& text() const { return text_; }

 private:
  static std::string pair(std::string_view label, std::string_view is) {
    return fmt::format(",{}=\"{}\"", label, label_value(is));
  }
  void add(const std::string& more, double value) {
    text_ += fmt::format("ernstfall_{}{{cluster=\"{}\"{}}} {}\n", name_, cluster_, more, value);
  }

  std::string cluster_;
  std::string name_;
  std::string text_;
};

// Also of a rehearsal that does not count: its disks were compared all the same.
void add_coverage(MetricsText& out, const std::vector<RunSummary>& past) {
  const auto run = std::find_if(past.rbegin(), past.rend(), [](const RunSummary& one) {
    return one.rehearsal && one.rehearsal->compared_share;
  });
  if (run == past.rend()) return;
  const PastRehearsal& rehearsal = *run->rehearsal;
  out.family("disks_compared_ratio", "Share of the blocks in use compared within five weeks.");
  out.value({}, {}, *rehearsal.compared_share);
  out.family("disks_compared_timestamp_seconds", "Every block in use was compared since then.");
  if (const auto started = parse_utc(run->started_utc); started && rehearsal.round_ms)
    out.value({}, {}, *started - *rehearsal.round_ms / 1000);
  out.family("disks_differing_bytes", "Found to differ between the replicas, and not repaired.");
  out.value({}, {}, rehearsal.differing_bytes.value_or(0));
}

void add_findings(MetricsText& out, const NightReport& night) {
  if (!night.was_checked && night.findings.empty()) return;
  for (const bool errors : {true, false}) {
    std::map<std::string, int> counts;
    for (const NightFinding& one : night.findings)
      if (one.is_error == errors) ++counts[one.rule];
    out.family(errors ? "check_errors" : "check_warnings", "What check has found, by rule.");
    for (const auto& [rule, count] : counts) out.value("rule", rule, count);
  }
  out.family("check_unknown_rules", "How many rules of check lacked their facts.");
  if (night.was_checked) out.value({}, {}, static_cast<double>(night.unknown_rules.size()));
}

void add_headroom(MetricsText& out, const std::vector<Limit>& limits) {
  if (limits.empty()) return;
  out.family("limit_used_ratio", "How much of a resource is used; 1 at its limit.");
  for (const Limit& row : limits) out.value(row, row.used_share());
  out.family("limit_left_seconds", "Time until the limit, at last week's growth.");
  for (const Limit& row : limits)
    if (const auto days = row.days_left()) out.value(row, *days * 86400);
  out.family("limit_is_tight", "Whether it is tight or exceeded.");
  for (const Limit& row : limits)
    if (row.state() != Headroom::unknown) out.value(row, row.is_short() ? 1 : 0);
}

}  // namespace

std::string render_night_metrics(const NightReport& night, const std::vector<RunSummary>& past,
                                 const std::vector<Limit>& limits) {
  std::map<std::string, const RunSummary*> newest;  // by scenario, of those that count
  for (const RunSummary& run : past)
    if (run.counts) newest[run.scenario] = &run;
  MetricsText out(night.cluster);
  out.family("night_end_timestamp_seconds", "When the last nightly run ended.");
  if (const auto ended = parse_utc(night.ended_utc)) out.value({}, {}, *ended);
  out.family("night_outcome",
             "What the last nightly run came to: 1 for one outcome, 0 for the others.");
  for (const auto& outcome : kNightOutcomes)
    out.value("outcome", outcome.name, outcome.value == night.outcome ? 1 : 0);
  out.family("night_tested", "Whether the last nightly run tested something, or nothing was due.");
  out.value({}, {}, has_tested_nothing(night) ? 0 : 1);
  out.family("users_served", "Whether users were served when it ended; absent if that is unknown.");
  if (night.users && night.users->state != Users::unknown)
    out.value({}, {}, night.users->are_served() ? 1 : 0);
  out.family("scenario_held",
             "Whether the last run that counts kept every expectation, or what was accepted.");
  for (const auto& [name, run] : newest)
    out.value("scenario", name,
              run->verdict == RunVerdict::pass || is_accepted(run->accepted) ? 1 : 0);
  out.family("scenario_accepted", "Whether it broke an expectation, no worse than accepted.");
  for (const auto& [name, run] : newest)
    out.value("scenario", name, is_accepted(run->accepted) ? 1 : 0);
  out.family("scenario_proof_timestamp_seconds", "When the last run that counts began.");
  for (const auto& [name, run] : newest)
    if (const auto started = parse_utc(run->started_utc)) out.value("scenario", name, *started);
  out.family("scenario_outage_seconds", "Users cut off in that run, at most.");
  for (const auto& [name, run] : newest)
    if (const auto ms = run->longest_outage().upper_ms) out.value("scenario", name, *ms / 1000);
  out.family("scenario_outage_is_bound", "Whether only the test's own undo ended that outage.");
  for (const auto& [name, run] : newest)
    if (const OutageValue& outage = run->longest_outage(); outage.upper_ms)
      out.value("scenario", name, outage.ended_by_test_ms ? 1 : 0);
  out.family("scenario_outage_allowed_seconds", "Users may be cut off for so long.");
  for (const auto& [name, run] : newest)
    if (const auto ms = outage_allowed_ms(*run)) out.value("scenario", name, *ms / 1000);
  add_findings(out, night);
  add_coverage(out, past);
  add_headroom(out, limits);
  return out.text();
}

Status write_night_metrics(const std::filesystem::path& folder, const NightReport& night,
                           const std::vector<RunSummary>& past, const std::vector<Limit>& limits) {
  std::error_code ec;
  if (!std::filesystem::is_directory(folder, ec))
    return fail_at(Errc::io, folder.string(), "no such folder; is the node exporter installed?");
  return write_file_atomic(folder / ("ernstfall-" + night.cluster + ".prom"),
                           render_night_metrics(night, past, limits));
}

}  // namespace ernstfall

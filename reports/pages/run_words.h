// run_words: sentences and numbers shared by all renderers.
#pragma once

#include <string>
#include <string_view>

#include "harness/analysis/risks/risk.h"
#include "harness/analysis/run/run_report.h"
#include "harness/foundation/lang/text.h"
#include "reports/render.h"

namespace ernstfall {

Tone tone_of(RunVerdict verdict);
Tone tone_of(Verdict verdict);  // of a check
// No headline is green while a risk stands.
inline Tone tone_beside(const Risks& risks, Tone tone) {
  return tone == Tone::good && !risks.empty() ? Tone::between : tone;
}

Text class_meaning(ClusterClass value);      // for a whole cluster
std::string class_word(ClusterClass value);  // "BACKUP-LIKE": a name, the same in every language

Text seconds_text(TimeNs at, int decimals = 1);              // "12.5 s"
Text allowed_text(const std::optional<double>& allowed_ms);  // "1 min 00.0 s", "no limit set"
Text limit_text(const std::optional<double>& allowed_ms);    // "limit 45.0 s"; empty without one
// "net.loss on prod, mirror: began 3.1 ms ± 1.2 ms apart, by the nodes' clocks"
Text skew_text(const StartSkew& skew);
// "after 7 min 03.0 s ± 0.5 s", "never lost", "not seen"; `whole_at_end`: of a soak, which has no
// time.
Text redundancy_text(const std::optional<Bounds>& restored, bool whole_at_end);
Text redundancy_text(const RunReport& report);
// "96 ms (before: 31 ms)"
Text latency_text(const RunSummary& run);

// "+5 min 00.0 s ± 0.1 s, 1 step"; "not known: never answered"
Text clock_text(const NodeClockSummary& clock);
// "prod redfish, dash lab; none: mirror"
Text power_text(const RunReport& report);
// The request rates, and what limited them; empty: unknown.
Text rates_text(const RunReport& report);

// "accepted until 2027-03-01: no fencing yet"; empty: nothing was accepted.
Text acceptance_text(const std::optional<Acceptance>& accepted, const OutageValue& outage,
                     std::uint64_t lost);
Text acceptance_text(const RunSummary& run);
Cell verdict_cell(const RunSummary& run);     // an accepted outcome is not shown as an alarm
Cell outage_cell(const RunSummary& run);      // the fault's own, and a longer one if there was one
Text lost_count_text(const RunSummary& run);  // "3 (1 unreadable)"
// A shipped scenario describes itself only in English, so other pages leave that out.
Text scenario_words(const std::string& title, const std::string& words, const View& view);
Text time_text(const std::string& utc);  // empty stays empty
// To a run's page, or to its folder if it has none. The console cannot link, so it shows the folder.
Link run_link(const std::filesystem::path& folder, bool has_page, Text label, const View& view);

}  // namespace ernstfall

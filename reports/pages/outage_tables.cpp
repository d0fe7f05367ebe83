// outage_tables: when each outage was, and where its time went.
#include "reports/pages/outage_tables.h"

#include "harness/analysis/run/recovery/steps.h"
#include "harness/foundation/lang/messages.h"
#include "reports/pages/outages.h"
#include "reports/pages/run_words.h"

namespace ernstfall {
namespace {

Text at_second(TimeNs at) {
  return {Msg::in_seconds, {seconds_value(at)}};
}

}  // namespace

Table outage_table(const RunReport& report) {
  Table table{Msg::heading_outages,
              {{Msg::col_what},
               {Msg::col_first_failure, true},
               {Msg::col_served_again, true},
               {Msg::col_took},
               {Msg::col_began},
               {Msg::col_ended},
               {Msg::col_last_hop}}};
  if (report.outages.size() == 1 && report.rto.number == 1) return table;
  for (const OutageResult& outage : report.outages) {
    const OutageWords words = outage_words(outage);
    const std::optional<Hop>& hop = outage.cause.cause;
    table.rows.push_back({with_notes(outage_label(report, outage), {words.share, words.worked}),
                          at_second(outage.down_at.value_or(0)),
                          outage.up_at ? at_second(*outage.up_at) : Text(), words.length,
                          followed_text(outage.followed),
                          outage.up_at ? recovered_text(outage.recovered_by) : words.ending,
                          hop ? hop->title() : Text()});
  }
  return table;
}

Table phase_table(Text title, const std::vector<PhaseSpan>& phases) {
  Table table{std::move(title),
              {{Msg::col_at, true},
               {Msg::col_until},
               {Msg::col_took},
               {Msg::col_governed, false, Column::page_only},
               {Msg::col_proven, false, Column::detail}}};
  table.is_grid = true;
  for (const PhaseSpan& phase : phases)
    table.rows.push_back({at_second(phase.end),
                          sentences(phase.until->words, phase.unordered ? "~" : ""),
                          Text("+") += took_text(phase), phase.governed_by, phase.proof});
  return table;
}

std::vector<Table> further_phase_tables(const RunReport& report) {
  const std::size_t main = report.rto.number > 0 ? report.rto.number : report.longest_number;
  std::vector<Table> tables;
  for (const OutageResult& outage : report.outages) {
    // A single phase would only repeat the outage's length.
    if ((outage.number == main && !report.phases.empty()) || outage.phases.size() < 2) continue;
    tables.push_back(
        phase_table({Msg::heading_time_of, {plain_number(outage.number)}}, outage.phases));
    tables.back().folded = report.has_many_faults();
  }
  return tables;
}

}  // namespace ernstfall

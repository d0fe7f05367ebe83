// user_load: a row for each kind of file, and a bar for each step of a ramp.
#include "reports/pages/user_load.h"

#include "harness/foundation/lang/messages.h"
#include "reports/pages/run_words.h"

namespace ernstfall {
namespace {

Bars ramp_bars(const CapacityResult& ramp) {
  Bars bars{ramp.title(), {}};
  for (const CapacityStep& step : ramp.steps)
    bars.bars.push_back(
        {{Msg::cap_clients, {CountValue{step.clients}}},
         step.bits_per_s.value_or(0),
         step.bits_per_s ? megabits_text(*step.bits_per_s) : Text("-"),
         step.uses.empty() ? Text() : Text(Msg::cap_busiest, {inner(step.uses.front().words)})});
  return bars;
}

}  // namespace

Section household_section(const RunReport& report) {
  if (report.household.empty()) return {};
  Table table{{},
              {{{}, false, Column::verdict},
               {{}},
               {Msg::hh_col_in_time, true},
               {Msg::hh_col_stored, true},
               {Msg::hh_col_copied, true},
               {Msg::suite_col_why, false, Column::detail}}};
  table.caption = Msg::hh_caption;
  const auto time = [](const std::optional<double>& ms) {
    return ms ? Text(DurationValue{*ms}) : Text("-");
  };
  for (const KindResult& one : report.household)
    table.rows.push_back({{words_for(one.verdict), tone_of(one.verdict)},
                          files_text(one.kind, one.bytes),
                          Text(Msg::assess_of, {CountValue{one.copied}, CountValue{one.uploads}}),
                          time(one.stored_ms),
                          time(one.second_copy_ms),
                          one.problem});
  return {Msg::hh_title, {std::move(table)}};
}

Text capacity_text(const CapacityResult& ramp) {
  Text amount = labelled(ramp.title(), ramp.amount());
  amount += ".";
  return sentences(amount, ramp.reason());
}

Section capacity_section(const RunReport& report, const View& view) {
  if (report.capacity.empty()) return {};
  Items results;
  for (const CapacityResult& ramp : report.capacity)
    results.items.emplace_back(capacity_text(ramp));
  Section section{Msg::cap_title, {std::move(results)}};
  if (view.brief()) return section;
  for (const CapacityResult& ramp : report.capacity) section.parts.emplace_back(ramp_bars(ramp));
  section.parts.emplace_back(Paragraph{Msg::cap_caption, Weight::small});
  return section;
}

}  // namespace ernstfall

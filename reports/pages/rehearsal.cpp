// rehearsal: what a takeover would cost, what finding out did cost, and each step.
#include "reports/pages/rehearsal.h"

#include "harness/core/units.h"
#include "harness/lang/messages.h"
#include "reports/pages/run_words.h"

namespace ernstfall {

Section rehearsal_section(const RehearsalResult& rehearsal) {
  const auto time = [](const std::optional<double>& ms) {
    return !ms ? Text(Msg::unknown) : *ms > 0 ? Text(DurationValue{*ms}) : Text(Msg::no);
  };
  Cards::Card predicted{Msg::reh_predicted, time(rehearsal.predicted_outage_ms)};
  predicted.note = Msg::reh_predicted_by;
  if (rehearsal.predicted_outage_ms) predicted.line = with_note(predicted.value, predicted.note);
  Cards::Card pause{Msg::reh_pause, time(rehearsal.pause_ms)};
  if (const auto bytes = rehearsal.resync_bytes)
    pause.note = {Msg::reh_resync, {FigureValue{format_bytes(static_cast<std::uint64_t>(*bytes))}}};
  pause.line = with_note(pause.value, pause.note);
  Conclusions steps;
  for (const RehearsalResult::Step& step : rehearsal.steps)
    steps.conclusions.push_back(
        {tone_of(step.verdict), check_text(step.verdict), step.title, step.what});
  return {{Msg::reh_title, {rehearsal.node}}, {Cards{{predicted, pause}}, std::move(steps)}};
}

}  // namespace ernstfall

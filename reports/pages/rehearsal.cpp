// rehearsal: what a failover would cost, what finding out did cost, and each step.
#include "reports/pages/rehearsal.h"

#include "harness/foundation/core/units.h"
#include "harness/foundation/lang/messages.h"
#include "reports/pages/run_words.h"

namespace ernstfall {
namespace {

Conclusions steps_on_copy(const std::vector<RehearsalResult::Step>& steps) {
  Conclusions all;
  for (const RehearsalResult::Step& step : steps)
    all.conclusions.push_back(
        {tone_of(step.verdict), words_for(step.verdict), step.title, step.what});
  return all;
}

}  // namespace

Text coverage_text(std::optional<double> compared_share, std::optional<double> round_ms,
                   std::optional<double> differing_bytes) {
  if (differing_bytes > 0)
    return {Msg::reh_compared_differs,
            {FigureValue{format_bytes(static_cast<std::uint64_t>(*differing_bytes))}}};
  if (!compared_share) return Msg::unknown;
  if (round_ms > 0) return {Msg::reh_compared_within, {CountValue{nights_spanned(*round_ms)}}};
  return {Msg::reh_compared_share,
          {plain_number(static_cast<std::uint64_t>(100 * *compared_share))}};
}

Section rehearsal_section(const RehearsalResult& rehearsal, const View& view) {
  const auto time = [](const std::optional<double>& ms) {
    return !ms ? Text(Msg::unknown) : *ms > 0 ? Text(DurationValue{*ms}) : Text(Msg::no);
  };
  Cards::Card predicted{Msg::reh_predicted, time(rehearsal.predicted_outage_ms)};
  (rehearsal.predicted_outage_ms ? predicted.qualifier : predicted.note) = rehearsal.predicted_by;
  Cards::Card pause{Msg::reh_pause, time(rehearsal.pause_ms)};
  if (const auto bytes = rehearsal.resync_bytes; bytes > 0)
    pause.qualifier = {Msg::reh_resync,
                       {FigureValue{format_bytes(static_cast<std::uint64_t>(*bytes))}}};
  Cards cards{{predicted, pause}};
  const std::optional<RpoResult>& cut = rehearsal.power_cut;
  const CutTally cuts = cut ? cut->cuts.all() : CutTally();
  if (cuts.does_not_start > 0) {
    Cards::Card card{Msg::cuts_card_no_start, CountValue{cuts.does_not_start}};
    card.unit = {Msg::card_of, {CountValue{cuts.known()}}};
    card.qualifier = Msg::loss_on_copy;
    card.tone = tone_of(Verdict::fail);
    cards.cards.insert(cards.cards.begin(), std::move(card));
  }
  // "None lost" would be the word of one copy against another.
  if (cut && cut->seen == LossSeen::on_copy && (cut->lost + cut->stuck > 0 || cuts.bad() == 0)) {
    const std::uint64_t lost = cut->lost + cut->stuck;
    Cards::Card& card = cards.cards.emplace_back(Cards::Card{Msg::cut_card, CountValue{lost}});
    card.unit = {Msg::card_of, {CountValue{cut->acknowledged}}};
    card.qualifier = Msg::loss_on_copy;
  }
  if (const auto& coverage = rehearsal.coverage) {
    Cards::Card compared{Msg::reh_compared,
                         coverage_text(coverage->compared_share, coverage->round_ms,
                                       static_cast<double>(coverage->differing_bytes()))};
    compared.qualifier = {
        Msg::reh_compared_now,
        {FigureValue{format_bytes(static_cast<std::uint64_t>(coverage->compared_bytes))}}};
    if (coverage->differing_bytes() > 0) compared.tone = tone_of(Verdict::fail);
    cards.cards.push_back(std::move(compared));
  }
  Conclusions steps = steps_on_copy(rehearsal.steps);
  if (view.one_screen)
    std::erase_if(steps.conclusions, [](const Conclusion& one) { return one.tone == Tone::good; });
  Items lists;
  for (const auto& [title, list] : {std::pair{Msg::reh_tried, &rehearsal.tried},
                                    {Msg::reh_only_read, &rehearsal.only_read},
                                    {Msg::reh_not_covered, &rehearsal.not_covered}})
    if (!list->empty()) lists.items.emplace_back(labelled(title, {Msg::name_only, {*list}}));
  return {{Msg::reh_title, {rehearsal.node}},
          {std::move(cards), std::move(lists), std::move(steps)}};
}

Section trial_section(const TrialResult& trial) {
  Section section{{Msg::try_title, {trial.node}}, {steps_on_copy(trial.steps)}};
  for (const Text& note : trial.notes) section.parts.emplace_back(Paragraph{note});
  return section;
}

void add_caveats(Finding& finding, const std::vector<Text>& caveats) {
  Text all;
  for (const Text& caveat : caveats) {
    all = clauses(all, caveat);
    const bool is_warning = caveat.id == Msg::gate_needs_backup ||
                            caveat.id == Msg::gate_fails_cuts || caveat.id == Msg::gate_violated;
    if (is_warning && finding.tone == Tone::good) finding.tone = Tone::between;
  }
  finding.word = with_note(finding.word, all);
}

}  // namespace ernstfall

// night_words: a night in sentences.
#include "reports/pages/night_words.h"

#include "harness/analysis/limits/limits.h"
#include "harness/foundation/core/lists.h"
#include "harness/foundation/core/text.h"
#include "harness/foundation/lang/messages.h"
#include "reports/pages/run_words.h"
#include "reports/render.h"

namespace ernstfall {
namespace {

template <typename Has>
std::vector<Text> scenarios_that(const NightReport& night, Has has) {
  std::vector<Text> names;
  for (const NightRun& run : night.runs)
    if (has(run.run)) names.emplace_back(run.run.scenario);
  return names;
}

// The night's scenarios with this verdict, unless it was accepted.
std::vector<Text> scenarios_with(const NightReport& night, RunVerdict verdict) {
  return scenarios_that(night, [verdict](const RunSummary& run) {
    return run.verdict == verdict && !is_accepted(run.accepted);
  });
}

Text some_of(Msg id, const std::vector<Text>& names, const NightReport& night) {
  return {id, {CountValue{names.size()}, CountValue{night.runs.size()}, names}};
}

// Empty: there are none.
Text accepted_text(const NightReport& night) {
  const auto names =
      scenarios_that(night, [](const RunSummary& run) { return is_accepted(run.accepted); });
  return names.empty() ? Text() : some_of(Msg::accept_none_worse, names, night);
}

Text broke_text(const RunSummary& run) {
  if (run.accepted) return {Msg::accept_news, {run.scenario, inner(acceptance_text(run))}};
  return {Msg::ni_broke, {run.scenario}};
}

Text doubt_text(const NightDoubt& doubt) {
  return {doubt.answer == Verdict::fail   ? Msg::ni_doubt_slower
          : doubt.answer == Verdict::pass ? Msg::ni_doubt_as_before
                                          : Msg::ni_doubt_open,
          {doubt.scenario, CountValue{doubt.runs}}};
}

// The page has all of them.
constexpr std::size_t kBriefListMax = 3;

// Errors every night, and warnings while they are new.
void add_finding_texts(const NightReport& night, bool errors, bool brief,
                       std::vector<Text>& texts) {
  Argv shown;
  Argv others;
  for (const NightFinding& one : night.findings) {
    if (one.is_error != errors || one.is_stale || (!errors && !one.is_new)) continue;
    if (brief && (shown.size() == kBriefListMax || contains(shown, one.rule))) {
      add_once(others, with_note(one.rule, one.node).english());
      continue;
    }
    shown.push_back(one.rule);
    texts.push_back({errors ? Msg::ni_check_error : Msg::ni_check_warning,
                     {inner(with_note(one.rule, one.node)), inner(one.what)}});
  }
  if (!others.empty()) texts.push_back({Msg::ni_check_more, {elide(join(others, ", "), 200)}});
}

}  // namespace

std::vector<Text> night_error_texts(const NightReport& night, bool brief) {
  std::vector<Text> texts;
  add_finding_texts(night, true, brief, texts);
  return texts;
}

std::vector<Text> night_check_texts(const NightReport& night, bool brief) {
  std::vector<Text> texts = night_error_texts(night, brief);
  if (!night.unknown_rules.empty())
    texts.push_back({Msg::ni_check_unknown, {elide(join(night.unknown_rules, ", "), 120)}});
  return texts;
}

Text night_name(const NightReport& night) {
  return {Msg::ni_title, {night.cluster}};
}

Tone tone_of(NightOutcome outcome) {
  switch (outcome) {
    case NightOutcome::good:
      return Tone::good;
    case NightOutcome::idle:
    case NightOutcome::inconclusive:
    case NightOutcome::unwell:
      return Tone::unclear;
    case NightOutcome::slower:
    case NightOutcome::violated:
      return Tone::bad;
    case NightOutcome::dirty:
      break;
  }
  return Tone::alarm;
}

namespace {

Text outcome_headline(const NightReport& night) {
  switch (night.outcome) {
    case NightOutcome::good:
      if (Text accepted = accepted_text(night); !accepted.empty()) return accepted;
      return {Msg::ni_good, {CountValue{night.runs.size()}}};
    case NightOutcome::slower: {
      std::vector<Text> names;
      for (const std::string& name : slower_scenarios(night)) names.emplace_back(name);
      return names.empty() ? Text() : Text(Msg::trend_slower, {names});
    }
    case NightOutcome::violated:
      if (standby_failed(night)) return Msg::ni_no_standby;
      if (const Argv rules = rules_with_errors(night);
          !rules.empty() && scenarios_with(night, RunVerdict::violated).empty())
        return {Msg::ni_check_errors, {join(rules, ", ")}};
      return sentences(
          some_of(Msg::ni_violated, scenarios_with(night, RunVerdict::violated), night),
          accepted_text(night));
    case NightOutcome::inconclusive:
      if (night.runs.empty() && !night.ended_by) return Msg::ni_nothing;
      if (night.runs.empty()) break;
      if (scenarios_with(night, RunVerdict::inconclusive).empty()) break;
      return some_of(Msg::ni_inconclusive, scenarios_with(night, RunVerdict::inconclusive), night);
    case NightOutcome::dirty: {
      std::vector<Text> folders;
      for (const NightRun& run : night.runs)
        if (run.run.verdict == RunVerdict::dirty) folders.emplace_back(run.run.folder);
      if (folders.empty()) break;
      return {Msg::overview_dirty_alarm, {folders}};
    }
    case NightOutcome::unwell:
      break;
    case NightOutcome::idle:
      if (is_night_off(night)) return Msg::ni_off;
      if (!night.ended_by) return Msg::ni_nothing;
      break;
  }
  return night_ended_text(night);
}

}  // namespace

Text night_users_text(const NightReport& night) {
  if (!night.users) return {};
  switch (night.users->state) {
    case Users::served:
    case Users::only_this_machine:
      return Msg::ni_users_served;
    case Users::maintenance:
      return Msg::ni_users_maintenance;
    case Users::certificate_expired:
      return Msg::ni_users_certificate;
    case Users::logins_fail:
      return Msg::ni_users_logins;
    case Users::uploads_fail:
      return Msg::ni_users_uploads;
    case Users::cut_off:
      return Msg::ni_users_cut_off;
    case Users::unknown:
      break;
  }
  return Msg::ni_users_unknown;
}

Text night_users_evidence(const NightReport& night) {
  if (!night.users || night.users->why.empty()) return {};
  return {Msg::ni_users_seen, {inner(night.users->why)}};
}

Text night_loss_text(const RunSummary& run) {
  return {run.loss_seen == LossSeen::on_copy ? Msg::ni_would_lose : Msg::ni_lost,
          {run.scenario, CountValue{run.lost_or_unreadable()}}};
}

Text night_headline(const NightReport& night) {
  if (night.ended_by == NotRun::killed) return Msg::ni_ended_killed;
  if (night.ended_utc.empty()) return Msg::ni_not_ended;
  const Argv lost = no_longer_survived(night);
  return sentences(lost.empty() ? Text() : Text(Msg::ni_no_longer_survived, {join(lost, ", ")}),
                   outcome_headline(night));
}

Text night_users_sentence(const NightReport& night) {
  return night.users ? Text(Msg::ni_users_at_end, {inner(night_users_text(night))}) : Text();
}

// Only an outage, or a test that has left something behind, comes before the worst risk.
Finding night_finding(const NightReport& night) {
  Finding finding{tone_of(night.outcome), words_for(night.outcome), night_headline(night)};
  if (night.are_users_harmed())
    return {Tone::alarm, Msg::ni_word_outage,
            sentences(night_users_sentence(night), finding.meaning)};
  if (night.risks.empty() || night.ended_utc.empty() || night.outcome == NightOutcome::dirty)
    return finding;
  const Risk& worst = night.risks.front();
  finding.meaning = worst.is_serious() ? sentences(worst.what, finding.meaning)
                                       : sentences(finding.meaning, worst.what);
  if (finding.tone == Tone::good && worst.is_serious()) finding.word = Msg::risk_word;
  finding.tone = tone_beside(night.risks, finding.tone);
  return finding;
}

Text night_ended_text(const NightReport& night) {
  if (!night.ended_by) return {};
  const bool began = !night.runs.empty();
  switch (*night.ended_by) {
    case NotRun::window:
      return Msg::ni_ended_window;
    case NotRun::stopped:
      return was_stopped_by_hand(night) ? Msg::ni_ended_stopped : Msg::ni_ended_terminated;
    case NotRun::busy:
      return Msg::ni_ended_busy;
    case NotRun::unwell:
      if (night.are_users_harmed()) return began ? Msg::ni_ended_harmed : Msg::ni_skipped_harmed;
      return began ? Msg::ni_ended_unwell : Msg::ni_skipped_unwell;
    case NotRun::locked_out:
      return Msg::ni_ended_locked_out;
    case NotRun::killed:
      return Msg::ni_ended_killed;
    case NotRun::postponed:
      return Msg::ni_postponed;
    case NotRun::unreachable:
      return Msg::ni_ended_unreachable;
    case NotRun::left_dirty:
      return began ? Msg::ni_ended_dirty : Msg::ni_owes;
    case NotRun::not_begun:
      return night.has_filled_disk ? Msg::ni_ended_disk_full : Msg::ni_ended_failed;
    case NotRun::over_budget:
    case NotRun::never_fits:
    case NotRun::not_due:
    case NotRun::no_standby:
    case NotRun::not_possible:
      break;
  }
  return {};
}

Text night_rehearsal_text(const NightReport& night) {
  for (const NightRun& one : night.runs)
    if (one.run.rehearsal)
      return {Msg::ni_rehearsed,
              {inner(one.rehearsed.empty() ? one.run.rehearsal->summary : one.rehearsed)}};
  for (const NightPassedOver& one : night.passed_over)
    if (one.scenario == kNightRehearsal && one.reason == NotRun::not_possible)
      return {Msg::ni_not_rehearsed, {one.detail}};
  return {};
}

Text change_text(const SettingChange& change) {
  const auto value = [](const std::string& text) {
    return inner(text.empty() ? Text(Msg::trend_not_set) : Text(text));
  };
  return {Msg::ni_version, {change.what, value(change.before), value(change.now)}};
}

Text standing_acceptance(const NightRun& run) {
  return run.run.accepted && run.news != NightNews::broke ? broke_text(run.run) : Text();
}

// The worst one stands in the headline, and the runs of this night speak for themselves.
std::vector<Text> night_new_risks(const NightReport& night) {
  std::vector<Text> texts;
  for (const Risk& risk : night.risks) {
    const auto is_its_run = [&risk](const NightRun& one) {
      return one.is_bad() && one.run.run_id == risk.run_id;
    };
    if (is_news(risk) && &risk != night.risks.data() && contains(night.new_risks, risk.subject) &&
        std::ranges::none_of(night.runs, is_its_run))
      texts.push_back(risk.what);
  }
  return texts;
}

std::vector<Text> night_news_texts(const NightReport& night, NewsFor place) {
  const bool brief = place != NewsFor::page;
  std::vector<Text> news;
  for (const NightRun& run : night.runs)
    if (run.has_new_loss()) news.push_back({Msg::ni_new_loss, {inner(night_loss_text(run.run))}});
  if (!night.move.empty()) news.push_back(night.move);
  // A night that died has had a message of its own, or is among the undelivered.
  if (night.night_before_cut && place != NewsFor::message) news.emplace_back(Msg::ni_before_cut);
  for (const std::string& run : night.finished) news.push_back({Msg::ni_finished_pending, {run}});
  for (const NightRun& run : night.runs) {
    if (!run.last_survived_utc.empty())
      news.push_back({Msg::ni_not_survived,
                      {run.run.scenario, UtcValue{run.last_survived_utc}, run.run.outage}});
    else if (run.news == NightNews::broke)
      news.push_back(broke_text(run.run));
    else if (run.news != NightNews::first && run.newly_failed.size() > (run.has_new_loss() ? 1 : 0))
      news.push_back({Msg::ni_newly_failed, {run.run.scenario, join(run.newly_failed, ", ")}});
    if (run.news == NightNews::repaired) news.push_back({Msg::ni_repaired, {run.run.scenario}});
    if (run.news == NightNews::first && run.run.verdict == RunVerdict::violated)
      news.push_back({Msg::ni_first_bad, {run.run.scenario}});
    if (!run.longer_since_utc.empty())
      news.push_back({Msg::ni_longer, {run.run.scenario, UtcValue{run.longer_since_utc}}});
  }
  for (const NightShortage& one : night.shortages)
    news.push_back(
        {Msg::lim_night_short, {inner(resource_text(one.resource, one.place)), one.node}});
  for (const NightDoubt& doubt : night.doubts) news.push_back(doubt_text(doubt));
  if (place != NewsFor::message)
    std::ranges::move(night_new_risks(night), std::back_inserter(news));
  add_finding_texts(night, false, brief, news);
  const std::size_t shown =
      brief ? std::min(kBriefListMax, night.changes.size()) : night.changes.size();
  for (std::size_t i = 0; i < shown; ++i) news.push_back(change_text(night.changes[i]));
  if (shown < night.changes.size())
    news.push_back({Msg::ni_more_changes, {CountValue{night.changes.size() - shown}}});
  return news;
}

Text no_answer_text(const RunSummary& run) {
  if (!run.aborted.empty()) return run.aborted;
  if (run.not_judged.empty()) return {};
  return {Msg::notice_not_judged, {join(run.not_judged, ", ")}};
}

std::vector<Text> recorded_lines(const Text& text) {
  if (text.id != Msg::name_only) return {text};
  std::vector<Text> lines;
  for (const std::string& line : split(text.english(), '\n'))
    if (!trim(line).empty()) lines.push_back(recorded(std::string(trim(line))));
  return lines;
}

}  // namespace ernstfall

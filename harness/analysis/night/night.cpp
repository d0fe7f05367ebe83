// night: compares each run with its predecessor, and judges the night as a whole.
#include "harness/analysis/night/night.h"

#include <algorithm>
#include <set>

#include "harness/analysis/verdict/catalog.h"
#include "harness/foundation/core/lists.h"

namespace ernstfall {
namespace {

NightOutcome outcome_of_run(const RunSummary& run) {
  if (is_accepted(run.accepted)) return NightOutcome::good;
  switch (run.verdict) {
    case RunVerdict::dirty:
      return NightOutcome::dirty;
    case RunVerdict::violated:
      return NightOutcome::violated;
    case RunVerdict::pass:
      return run.counts ? NightOutcome::good : NightOutcome::inconclusive;
    case RunVerdict::inconclusive:
      break;
  }
  return NightOutcome::inconclusive;
}

bool came_out_alike(const RunSummary& one, const RunSummary& other) {
  return one.verdict == other.verdict && is_accepted(one.accepted) == is_accepted(other.accepted);
}

// A newly accepted outcome is not news; one that is no longer accepted is.
NightNews news_of(const RunSummary& run, const RunSummary* before) {
  if (!run.counts) return NightNews::unclear;
  if (before == nullptr) return NightNews::first;
  if (came_out_alike(run, *before)) return NightNews::same;
  if (run.verdict == RunVerdict::pass) return NightNews::repaired;
  return is_accepted(run.accepted) ? NightNews::same : NightNews::broke;
}

// A run that passes may outlast its fault by chance, so it has to wait clearly longer than before.
bool has_waited_longer(const RunSummary& run, const RunSummary& before) {
  constexpr double kMarginMs = 5000;
  const auto waited_ms = run.outage.upper_ms ? run.outage.ended_by_test_ms : run.outage.lower_ms;
  return waited_ms > before.outage.upper_ms.value_or(0) + kMarginMs;
}

// It stays news for as long as the run is violated. Once that is allowed or accepted, it is told once.
std::string last_survived_utc(const RunSummary& run,
                              const std::vector<const RunSummary*>& newest_first) {
  if (run.survived != false) return {};
  const bool is_violated = outcome_of_run(run) == NightOutcome::violated;
  for (const RunSummary* old : newest_first) {
    if (!old->survived) continue;
    if (*old->survived)
      return is_violated || (run.counts && has_waited_longer(run, *old)) ? old->started_utc : "";
    if (!is_violated) break;
  }
  return {};
}

bool was_unfit_for_tests(const NightReport& night) {
  return night.ended_by == NotRun::unwell || night.ended_by == NotRun::unreachable ||
         night.ended_by == NotRun::postponed || night.ended_by == NotRun::locked_out ||
         (night.are_users_harmed() && !night.ended_by);
}

// Left idle, a cluster that is only ever rehearsed would go untested without anyone being told.
bool could_not_even_rehearse(const NightReport& night) {
  return night.runs.empty() &&
         std::ranges::any_of(night.passed_over, [](const NightPassedOver& one) {
           return one.scenario == kNightRehearsal && one.reason == NotRun::not_possible;
         });
}

}  // namespace

bool NightRun::is_bad() const {
  return outcome_of_run(run) != NightOutcome::good;
}

bool NightRun::has_new_loss() const {
  return run.lost_or_unreadable() > 0 && contains(newly_failed, kRpo.name);
}

NightRun night_run(RunSummary run, const std::vector<RunSummary>& past) {
  const auto earlier = forerunners_of(run.scenario, past, run.settings->primary);
  const auto proofs = where(earlier, &RunSummary::counts);
  NightRun result;
  result.news = news_of(run, proofs.empty() ? nullptr : proofs.front());
  if (!proofs.empty()) result.outage_before = proofs.front()->outage;
  result.last_survived_utc = last_survived_utc(run, earlier);
  for (const std::string& check : run.failed)
    if (!is_accepted(run.accepted) && (proofs.empty() || is_accepted(proofs.front()->accepted) ||
                                       !contains(proofs.front()->failed, check)))
      result.newly_failed.push_back(check);
  if (run.counts) result.since_utc = run.started_utc;
  for (const RunSummary* old : proofs) {
    if (!run.counts || !came_out_alike(*old, run)) break;
    result.since_utc = old->started_utc;
  }
  result.run = std::move(run);
  return result;
}

std::vector<SettingChange> night_changes(const std::vector<NightRun>& runs,
                                         std::span<const RunSummary> past) {
  const auto known = std::find_if(past.rbegin(), past.rend(), [](const RunSummary& run) {
    return !run.settings->values.empty();
  });
  if (runs.empty() || known == past.rend()) return {};
  return setting_changes(*known->settings, *runs.back().run.settings);
}

bool have_days_passed(int days, const std::string& since_utc, const std::string& now_utc) {
  return parse_utc(now_utc).value_or(0) - parse_utc(since_utc).value_or(0) >= (days - 0.5) * 86'400;
}

bool faults_are_due(NightsConfig::Faults allowed, const std::vector<NightReport>& nights,
                    const std::string& now_utc) {
  if (allowed == NightsConfig::Faults::nightly) return true;
  if (allowed == NightsConfig::Faults::never) return false;
  const int days = allowed == NightsConfig::Faults::weekly ? 7 : 30;
  for (const NightReport& night : nights)
    for (const NightRun& one : night.runs)
      if (one.run.scenario != kNightRehearsal &&
          !have_days_passed(days, night.started_utc, now_utc))
        return false;
  return true;
}

bool standby_failed(const NightReport& night) {
  return std::ranges::any_of(night.runs, [](const NightRun& one) {
    return one.run.rehearsal && one.run.rehearsal->could_take_over == false;
  });
}

bool is_night_off(const NightReport& night) {
  return night.runs.empty() && !night.passed_over.empty() &&
         std::ranges::all_of(night.passed_over, [](const NightPassedOver& one) {
           return one.reason == NotRun::not_due;
         });
}

bool has_tested_nothing(const NightReport& night) {
  return !is_night_off(night) && std::ranges::none_of(night.runs, [](const NightRun& one) {
    return one.run.aborted.empty();
  });
}

bool was_stopped_by_hand(const NightReport& night) {
  return night.ended_by == NotRun::stopped && !night.was_terminated;
}

void judge_night(NightReport& night) {
  night.outcome = NightOutcome::idle;
  const auto take = [&night](NightOutcome outcome) {
    night.outcome = std::max(night.outcome, outcome);
  };
  for (const NightRun& run : night.runs) take(outcome_of_run(run.run));
  const bool all_good =
      !night.runs.empty() && std::ranges::all_of(night.runs, [](const NightRun& run) {
        return outcome_of_run(run.run) == NightOutcome::good;
      });
  if (all_good)
    night.outcome = slower_scenarios(night).empty() && no_longer_survived(night).empty()
                        ? NightOutcome::good
                        : NightOutcome::slower;
  if (was_unfit_for_tests(night)) take(NightOutcome::unwell);
  if (night.ended_by == NotRun::left_dirty) take(NightOutcome::dirty);
  if (night.ended_by == NotRun::not_begun || night.ended_by == NotRun::killed ||
      could_not_even_rehearse(night))
    take(NightOutcome::inconclusive);
  // An unfit cluster has errors by nature, and keeps its own outcome.
  if (!was_unfit_for_tests(night) && !rules_with_errors(night).empty())
    take(NightOutcome::violated);
  if (standby_failed(night)) take(NightOutcome::violated);
}

void judge_killed_night(NightReport& night, const Text& why) {
  night.ended_by = NotRun::killed;
  night.why = why;
  if (night.users) night.users.emplace();
  judge_night(night);
}

std::vector<std::string> slower_scenarios(const NightReport& night) {
  std::set<std::string> names;
  for (const NightRun& run : night.runs)
    if (!run.longer_since_utc.empty()) names.insert(run.run.scenario);
  for (const NightDoubt& doubt : night.doubts)
    if (doubt.answer == Verdict::fail) names.insert(doubt.scenario);
  return {names.begin(), names.end()};
}

std::vector<std::string> no_longer_survived(const NightReport& night) {
  std::vector<std::string> names;
  for (const NightRun& run : night.runs)
    if (!run.last_survived_utc.empty()) names.push_back(run.run.scenario);
  return names;
}

// Earlier nights have stored it without spaces.
News NightShortage::news() const {
  return {News::About::shortage,
          join(words_of(fmt::format("{} {} {}", node, resource, place)), ":")};
}

void take_risks(NightReport& night, Risks risks) {
  night.new_risks.clear();
  for (const Risk& risk : risks)
    if (const Risk* const known = find_by(night.risks, &Risk::subject, risk.subject);
        known == nullptr || known->weight < risk.weight)
      night.new_risks.push_back(risk.subject);
  night.risks = std::move(risks);
}

bool is_news(const Risk& risk) {
  return risk.source != Risk::Source::check && risk.is_serious() &&
         risk.weight != RiskWeight::short_of_room;
}

std::vector<News> bad_news(const NightReport& night) {
  using About = News::About;
  std::vector<News> news;
  const auto add = [&news](About about, std::string_view subject, std::string_view trouble = {}) {
    news.push_back({about, std::string(subject), std::string(trouble)});
  };
  for (const std::string& name : slower_scenarios(night)) add(About::scenario, name, "slower");
  for (const std::string& name : no_longer_survived(night))
    add(About::scenario, name, "not-survived");
  for (const NightRun& one : night.runs) {
    if (!one.is_bad()) continue;
    const RunSummary& run = one.run;
    add(About::scenario, run.scenario, name_of(outcome_of_run(run)));
    for (const std::string& check : run.failed)
      add(About::scenario, run.scenario, "fails:" + check);
  }
  if (night.are_users_harmed()) add(About::users, name_of(night.users->state));
  if (night.ended_by && (was_unfit_for_tests(night) || night.ended_by == NotRun::left_dirty ||
                         night.ended_by == NotRun::not_begun))
    add(About::ending, name_of(*night.ended_by));
  if (standby_failed(night)) add(About::scenario, kNightRehearsal, "no-standby");
  if (could_not_even_rehearse(night)) add(About::scenario, kNightRehearsal, "not-possible");
  for (const NightShortage& one : night.shortages) news.push_back(one.news());
  for (const NightFinding& one : night.findings) news.push_back(one.news());
  for (const Risk& risk : where(night.risks, is_news))
    add(About::risk, fmt::format("{}:{}", risk.subject, name_of(risk.weight)));
  if (!night.move.empty()) add(About::move, night.primary);
  std::ranges::sort(news);
  return news;
}

ExitCode exit_code_for(const NightReport& night) {
  switch (night.outcome) {
    case NightOutcome::good:
    case NightOutcome::slower:
      return ExitCode::pass;
    case NightOutcome::violated:
      return ExitCode::violated;
    case NightOutcome::inconclusive:
      return ExitCode::inconclusive;
    case NightOutcome::dirty:
      return ExitCode::dirty;
    case NightOutcome::unwell:
      return ExitCode::unreachable;
    case NightOutcome::idle:
      break;
  }
  if (is_night_off(night)) return ExitCode::pass;
  // As a run that a guard refuses.
  return night.ended_by == NotRun::busy ? ExitCode::unreachable : ExitCode::usage;
}

}  // namespace ernstfall

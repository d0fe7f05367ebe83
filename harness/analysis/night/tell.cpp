// tell: bad news compared with what is known.
#include "harness/analysis/night/tell.h"

#include <algorithm>

#include "harness/foundation/core/lists.h"

namespace ernstfall {
namespace {

using NightEvent = NotifyConfig::Event;

std::vector<News> known_before(const std::string& name, const NightReport* before) {
  if (before == nullptr || !before->told.contains(name)) return {};
  return before->told.at(name);
}

// News holds until a night has seen the opposite.
bool still_holds(const News& news, const NightReport& night) {
  if (contains(bad_news(night), news)) return true;
  switch (news.about) {
    case News::About::scenario:
      return std::ranges::none_of(
          night.runs, [&news](const NightRun& one) { return one.run.scenario == news.subject; });
    case News::About::users:
      return night.users && night.users->state == Users::unknown;
    case News::About::shortage:
      return !contains(night.with_room, &NightShortage::news, news);
    case News::About::finding:  // a night that could not look carries it among its own
    case News::About::ending:
    case News::About::move:
    case News::About::risk:
      break;
  }
  return false;
}

// Silence about these would pass for a good night.
bool must_repeat(const NightReport& night) {
  if (night.are_users_harmed() || night.ended_by == NotRun::killed) return true;
  return !was_stopped_by_hand(night) &&
         (has_tested_nothing(night) || night.ended_by == NotRun::stopped);
}

}  // namespace

std::optional<NightEvent> event_of(const NightReport& night) {
  if (night.outcome == NightOutcome::dirty ||
      (night.are_users_harmed() && night.users->state != Users::maintenance))
    return NightEvent::dirty;
  if (must_repeat(night)) return NightEvent::bad;
  if (was_stopped_by_hand(night) &&
      (night.outcome == NightOutcome::inconclusive || night.outcome == NightOutcome::idle))
    return std::nullopt;
  const bool is_good = night.outcome == NightOutcome::good || night.outcome == NightOutcome::idle;
  return is_good && night.shortages.empty() ? NightEvent::good : NightEvent::bad;
}

bool is_week_over(const NotifyConfig& who, const std::string& name, const NightReport& night) {
  const auto heard = night.heard_utc.find(name);
  return contains(who.on, NightEvent::weekly) && heard != night.heard_utc.end() &&
         have_days_passed(7, heard->second, night.started_utc);
}

bool is_told(const NotifyConfig& who, const std::string& name, const NightReport& night,
             const NightReport* before) {
  const auto wants = [&who](NightEvent event) { return contains(who.on, event); };
  const auto event = event_of(night);
  if (!event) return false;
  if (is_week_over(who, name, night)) return true;
  if (must_repeat(night) && (wants(*event) || wants(NightEvent::bad))) return true;
  const std::vector<News> known = known_before(name, before);
  const bool waits_for_all_clear = contains(known, &News::about, News::About::users);
  if (night.users && night.users->are_served() && waits_for_all_clear) return true;
  const bool changed = before != nullptr && bad_news(*before) != bad_news(night);
  if (wants(NightEvent::changed) && changed) return true;
  if (wants(*event) && (who.repeat || *event == NightEvent::good)) return true;
  // A new warning leaves the night good, but is for those who want bad news.
  if (!wants(*event == NightEvent::good ? NightEvent::bad : *event)) return false;
  const std::vector<News> news = bad_news(night);
  return std::ranges::any_of(news, [&known](const News& one) { return !contains(known, one); });
}

std::vector<News> known_after(const std::string& name, const NightReport& night,
                              const NightReport* before, bool told) {
  std::vector<News> known;
  for (const News& news : known_before(name, before))
    if (still_holds(news, night)) known.push_back(news);
  if (told)
    for (const News& news : bad_news(night)) add_once(known, news);
  return known;
}

}  // namespace ernstfall

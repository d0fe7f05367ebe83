// tell: bad news compared with what is known.
#include "harness/analysis/night/tell.h"

#include <algorithm>

#include "harness/foundation/core/lists.h"

namespace ernstfall {
namespace {

using NightEvent = NotifyConfig::Event;

// A finding that an older release has told has another key now, and is still known.
std::vector<std::string> known_before(const std::string& name, const NightReport& night,
                                      const NightReport* before) {
  if (before == nullptr || !before->told.contains(name)) return {};
  std::vector<std::string> known = before->told.at(name);
  for (NightFinding one : night.findings) {
    const std::string news = one.news();
    one.key.clear();
    if (!one.is_new && contains(known, one.news())) add_once(known, news);
  }
  return known;
}

// News of a scenario that did not run in this night still holds.
bool still_holds(const std::string& news, const NightReport& night) {
  if (contains(bad_news(night), news)) return true;
  // So does harm to users, until they are seen to be served.
  if (news.starts_with(kUsersNews)) return night.users && night.users->state == Users::unknown;
  // So does a shortage, until that resource is seen to have room.
  if (news.starts_with(kShortageNews))
    return !contains(night.with_room, &NightShortage::news, news);
  const std::size_t space = news.find(' ');
  return space != std::string::npos && std::ranges::none_of(night.runs, [&](const NightRun& run) {
           return run.run.scenario == news.substr(0, space);
         });
}

// Silence about these would pass for a good night.
bool must_repeat(const NightReport& night) {
  if (night.are_users_harmed() || night.ended_by == NotRun::killed) return true;
  return !was_stopped_by_hand(night) &&
         (has_tested_nothing(night) || night.ended_by == NotRun::stopped);
}

bool waits_for_all_clear(const std::vector<std::string>& known) {
  return std::ranges::any_of(known,
                             [](const std::string& news) { return news.starts_with(kUsersNews); });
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
  const std::vector<std::string> known = known_before(name, night, before);
  if (night.users && night.users->are_served() && waits_for_all_clear(known)) return true;
  const bool changed = before != nullptr && bad_news(*before) != bad_news(night);
  if (wants(NightEvent::changed) && changed) return true;
  if (wants(*event) && (who.repeat || *event == NightEvent::good)) return true;
  // A new warning leaves the night good, but is for those who want bad news.
  if (!wants(*event == NightEvent::good ? NightEvent::bad : *event)) return false;
  const std::vector<std::string> news = bad_news(night);
  return std::ranges::any_of(news,
                             [&known](const std::string& one) { return !contains(known, one); });
}

std::vector<std::string> known_after(const std::string& name, const NightReport& night,
                                     const NightReport* before, bool told) {
  std::vector<std::string> known;
  for (const std::string& news : known_before(name, night, before))
    if (still_holds(news, night)) known.push_back(news);
  if (told)
    for (const std::string& news : bad_news(night)) add_once(known, news);
  return known;
}

}  // namespace ernstfall

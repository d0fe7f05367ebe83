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
  // So does a shortage, until that resource is seen to have room.
  if (news.starts_with(kShortageNews))
    return !contains(night.with_room, &NightShortage::news, news);
  const std::size_t space = news.find(' ');
  return space != std::string::npos && std::ranges::none_of(night.runs, [&](const NightRun& run) {
           return run.run.scenario == news.substr(0, space);
         });
}

}  // namespace

std::optional<NightEvent> event_of(const NightReport& night) {
  // The user stopped it, and needs no notification.
  if (night.ended_by == NotRun::stopped && night.outcome == NightOutcome::inconclusive)
    return std::nullopt;
  if (!night.shortages.empty() && night.outcome != NightOutcome::dirty) return NightEvent::bad;
  switch (night.outcome) {
    case NightOutcome::idle:
      return std::nullopt;
    case NightOutcome::good:
      return NightEvent::good;
    case NightOutcome::dirty:
      return NightEvent::dirty;
    case NightOutcome::slower:
    case NightOutcome::inconclusive:
    case NightOutcome::unwell:
    case NightOutcome::violated:
      break;
  }
  return NightEvent::bad;
}

bool is_told(const NotifyConfig& who, const std::string& name, const NightReport& night,
             const NightReport* before) {
  const auto wants = [&who](NightEvent event) { return contains(who.on, event); };
  const auto event = event_of(night);
  if (!event) return false;
  const bool changed = before != nullptr && bad_news(*before) != bad_news(night);
  if (wants(NightEvent::changed) && changed) return true;
  if (wants(*event) && (who.repeat || *event == NightEvent::good)) return true;
  // A new warning leaves the night good, but is for those who want bad news.
  if (!wants(*event == NightEvent::good ? NightEvent::bad : *event)) return false;
  const std::vector<std::string> known = known_before(name, night, before);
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

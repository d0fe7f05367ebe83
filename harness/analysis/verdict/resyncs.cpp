// resyncs: follows the replication state of each volume towards each peer.
#include "harness/analysis/verdict/resyncs.h"

#include <fmt/core.h>

#include <limits>
#include <map>

#include "harness/foundation/core/text.h"
#include "harness/foundation/drbd/events2.h"
#include "harness/foundation/history/kinds.h"

namespace ernstfall {

std::vector<ResyncSpan> resyncs_in(const History& history) {
  std::vector<ResyncSpan> all;
  std::map<SourceId, std::map<std::string, std::size_t>> running;  // the index in `all`
  for (const Event& event : history.events) {
    // Nothing is known of a node whose stream has closed.
    if (event.kind == kinds::kDrbdStreamClosed) {
      for (const auto& [volume, index] : running[event.source]) all[index].end = event.at;
      running.erase(event.source);
    }
    if (event.kind != kinds::kDrbdLine) continue;
    const auto line = parse_events2_line(event.text);
    if (!line || line->field("replication").empty()) continue;
    const std::string volume = fmt::format("{} {} {}", line->field("name"),
                                           line->field("conn-name"), line->field("volume"));
    auto& own = running[event.source];
    if (starts_with_any(line->field("replication"), {"Sync", "WFBitMap", "WFSyncUUID"})) {
      if (own.try_emplace(volume, all.size()).second)
        all.push_back({event.at, std::numeric_limits<TimeNs>::max()});
    } else if (const auto ended = own.extract(volume)) {
      all[ended.mapped()].end = event.at;
    }
  }
  return all;
}

}  // namespace ernstfall

// storage_trouble: read from DRBD's own events, the nodes' kernels, and the comparison after the
// run.
#include "harness/analysis/run/storage_trouble.h"

#include <algorithm>

#include "harness/analysis/verdict/node_time.h"
#include "harness/foundation/lang/messages.h"

namespace ernstfall {
namespace {

bool is_primary_without_quorum(const DrbdObservation& seen) {
  const auto& volumes = seen.state.volumes;
  return seen.state.role == "Primary" && std::ranges::any_of(volumes, [](const auto& volume) {
           return volume.second.quorum == false;
         });
}

}  // namespace

StorageTrouble storage_trouble(const History& history, const RunFacts& facts,
                               const DrbdTimeline& drbd) {
  StorageTrouble trouble;
  for (const DrbdNodeTimeline& node : drbd.nodes)
    if (std::ranges::any_of(node.stream, is_primary_without_quorum))
      trouble.without_quorum.push_back(node.node);
  if (facts.refusing_volumes.empty()) return trouble;
  const std::vector<JournalLine> journal = journal_lines(history);
  for (const RefusingVolume& volume : facts.refusing_volumes) {
    const bool aborted = std::ranges::any_of(journal, [&volume](const JournalLine& line) {
      return line.kernel && line.node == volume.node &&
             line.message.find("Aborting journal") != std::string::npos;
    });
    trouble.refusing.push_back({volume.node, volume.what, aborted});
  }
  return trouble;
}

Text storage_story(const StorageTrouble& trouble) {
  Text story;
  for (const std::string& node : trouble.without_quorum)
    story = sentences(story, {Msg::why_no_quorum, {node}});
  for (const StorageTrouble::Volume& volume : trouble.refusing)
    story = sentences(story, {volume.journal_aborted ? Msg::why_refuses_journal : Msg::why_refuses,
                              {volume.node, volume.what}});
  return story;
}

}  // namespace ernstfall

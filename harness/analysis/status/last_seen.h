// last_seen: what `check` and `limits` last found on a cluster's nodes, so that a command which
// does not read them still knows it. The file may be deleted: the next look writes it anew.
#pragma once

#include <filesystem>

#include "harness/analysis/limits/limits.h"
#include "harness/input/cluster/cluster.h"

namespace ernstfall {

struct LastSeen {
  std::string checked_utc;  // empty: never
  Risks findings;
  std::string limits_utc;                   // likewise
  std::vector<Limit> limits;                // only their figures and alerts; the tightest first
  std::vector<AcceptedRisk> accepted = {};  // as the cluster file had them at the last look
};

// Nothing was seen if the file is missing or damaged.
LastSeen read_last_seen(const std::filesystem::path& runs, const std::string& cluster);
std::vector<std::string> clusters_last_seen(const std::filesystem::path& runs);
Status write_last_seen(const std::filesystem::path& runs, const std::string& cluster,
                       const LastSeen& seen);

}  // namespace ernstfall

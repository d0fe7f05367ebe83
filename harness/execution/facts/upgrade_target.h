// upgrade_target: the versions that the owner is going to install.
#pragma once

#include <vector>

#include "harness/foundation/core/result.h"
#include "harness/foundation/drbd/version.h"

namespace ernstfall {

struct TargetVersion {
  std::string text;
  VersionNumbers numbers;  // those that were left out stand for the newest
};

struct UpgradeTarget {
  std::optional<TargetVersion> kubernetes;
  std::optional<TargetVersion> service;
};

// From the values of `--to`, such as "k3s=v1.32.5+k3s1".
Result<UpgradeTarget> parse_upgrade_target(const std::vector<std::string>& pairs);

}  // namespace ernstfall

// upgrade_target: the versions that the owner is going to install.
#pragma once

#include <vector>

#include "harness/foundation/core/result.h"
#include "harness/foundation/drbd/version.h"
#include "harness/input/cluster/new_version.h"

namespace ernstfall {

struct TargetVersion {
  std::string text;
  VersionNumbers numbers;  // those that were left out stand for the newest
};

struct UpgradeTarget : NewVersion {
  std::optional<TargetVersion> kubernetes;
  std::optional<TargetVersion> service;
  bool is_planned = false;  // some upgrade is, even if nothing here says which
  bool was_tried = false;
  std::string tried_image;  // by digest, once a trial has passed

  // An upgrade that is not named may be of any kind, but one of Kubernetes has its version.
  bool is_unnamed() const { return !names_version() && !kubernetes && !service; }
  bool changes_service() const { return names_version() || service; }
};

// From the values of `--to`, such as "k3s=v1.32.5+k3s1".
Result<UpgradeTarget> parse_upgrade_target(const std::vector<std::string>& pairs);
// By the tag of an official image of OpenCloud or Nextcloud, also from a mirror. Other images have
// none, because their tags may count anything.
std::optional<TargetVersion> version_in_image_name(const std::string& image);

}  // namespace ernstfall

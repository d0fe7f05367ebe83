// drbd_quorum: reads versions, and options as drbdsetup showed them.
#include "harness/analysis/run/drbd_quorum.h"

#include "harness/foundation/drbd/options.h"
#include "harness/foundation/drbd/version.h"

namespace ernstfall {

QuorumSupport quorum_support(const std::string& drbd_version) {
  const auto numbers = version_numbers(drbd_version);
  if (!numbers) return QuorumSupport::unknown;
  return *numbers < VersionNumbers{9, 0, 7} ? QuorumSupport::none : QuorumSupport::there;
}

std::optional<std::string> quorum_option(const Environment& environment, const std::string& node) {
  const std::string prefix = "node: " + node + " drbd-options ";
  std::optional<std::string> value;
  bool lacks_voters = false;
  for (const auto& [key, text] : environment) {
    if (!key.starts_with(prefix)) continue;
    if (!value) value = "off";
    if (key.ends_with(" options quorum")) value = text;
    if (key.ends_with(kRemoteRead) && text.find("no") != std::string::npos) lacks_voters = true;
  }
  if (value && *value != "off" && lacks_voters) return *value + " (allow-remote-read no)";
  return value;
}

}  // namespace ernstfall

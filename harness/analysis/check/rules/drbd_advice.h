// drbd_advice: commands that fix DRBD, depending on what manages the resource. LINSTOR regenerates
// its files, so options go through LINSTOR; Pacemaker and drbd-reactor promote automatically, so
// the commands show why they did not.
#pragma once

#include "harness/execution/facts/cluster_facts.h"

namespace ernstfall {

// The resource's file is known to be one that LINSTOR writes.
bool is_linstors(const DrbdFacts& drbd);

// Each command is empty if what manages the resource is unknown, because a wrong one does harm.
// `option` is spelled as in the resource's file.
std::string set_drbd_option(const DrbdFacts& drbd, std::string_view option);
std::string fence_drbd_peer(const DrbdFacts& drbd);
std::string add_diskless_member(const DrbdFacts& drbd);
std::string replicate_in_vpn(const DrbdFacts& drbd);
std::string promote_drbd(const DrbdFacts& drbd);

}  // namespace ernstfall

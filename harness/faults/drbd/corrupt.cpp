// drbd.corrupt: bytes on a Secondary's disk change below DRBD, which notices nothing: bit rot, or a
// disk that lies. A verify finds it; a failover serves it.
#include <array>

#include "harness/faults/drbd/resource.h"

namespace ernstfall::faults::drbd::corrupt {

Result<FaultPlan> plan(const FaultTarget& target, const FaultStep& step) {
  ERNSTFALL_TRY(const std::string res, resource_of(kFault, target, step));
  ERNSTFALL_TRY(const ParamValue blocks, param_of(kFault, step, "blocks"));
  if (blocks.number < 1 || blocks.number > 256)
    return fail(Errc::usage, "drbd.corrupt: blocks is {}; expected 1 to 256", blocks.text);
  return plan_scripts(
      target, {embedded::drbd_corrupt_sh, true}, {res, blocks.text},
      fmt::format("invert {} blocks of 4 KiB below {} on {}", blocks.text, res, target.node.name),
      "blocks below " + res + " are corrupted");
}

constexpr std::array kParams{kResource,
                             ParamSpec{"blocks", ParamValue::Kind::integer, "16", false,
                                       "how many blocks of 4 KiB, spread over the disk, 1 to 256"}};

const FaultType kFault{
    .name = "drbd.corrupt",
    .summary = "corrupt blocks of a Secondary's disk below DRBD",
    .params = kParams,
    .precondition =
        "a disposable cluster; the node is Secondary; the resource is connected and UpToDate",
    .confirmed_by =
        "the blocks are read from the disk, bypassing all caches, and DRBD still says UpToDate",
    .undone_by =
        "sectors that are still corrupt are restored while DRBD is detached; proven by reading "
        "them, and by disks that are UpToDate",
    .plan = plan,
    .takes = Takes::copy,
    .destructive = true,
};

}  // namespace ernstfall::faults::drbd::corrupt

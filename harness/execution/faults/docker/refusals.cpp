// refusals: says what a fault would do to the host.
#include "harness/execution/faults/docker/refusals.h"

namespace ernstfall::faults {
namespace {

// Empty if it fits. Whether a volume is bounded is known only on the node, which disk/mount.sh asks.
std::string_view why_not_in_docker(const FaultRequest& fault) {
  const std::string_view name = fault.type.name;
  if (fault.params.contains("mount") && fault.param("mount").text == "/")
    return "would hit the host's disk, which the container shares";
  if (fault.type.works_in_docker) return {};
  if (name.starts_with("node.clock"))
    return "would change the host's clock, which the container shares";
  if (starts_with_any(name, {"disk.", "service."}))
    return "would hit the host's disk, which the container shares";
  if (name.starts_with("resource."))
    return "would use up the host's memory, CPUs or disk, which the container shares";
  if (fault.type.needs_own_kernel || name.starts_with("drbd."))
    return "would hit the host's kernel, which the container shares";
  return "needs programs that a node of k3d lacks, such as systemd, bash or tc";
}

}  // namespace

Status check_fits_docker(const FaultRequest& fault) {
  const std::string_view why = why_not_in_docker(fault);
  if (why.empty()) return {};
  return fail(Errc::refused, "{} {}", fault.type.name, why);
}

}  // namespace ernstfall::faults

// service_faults: what users do to the service on an ordinary day.
#include "harness/execution/faults/catalog.h"
#include "harness/foundation/core/units.h"

namespace ernstfall::faults {
namespace {

// service.large-upload: somebody uploads a video, and the others go on working.
Result<FaultPlan> plan_large_upload(const FaultRequest& fault) {
  const Cluster* cluster = fault.cluster;
  if (cluster == nullptr || !cluster->has_web_service() || cluster->service->user.empty())
    return fail(
        Errc::usage,
        "service.large-upload: expected a `service` with a `url` and a `user` in the cluster file");
  const auto bytes = static_cast<std::uint64_t>(fault.param("size").number);
  const std::string& node = fault.node.name;
  FaultPlan plan;
  plan.intended =
      fmt::format("upload a file of {}, or of half the free space", format_bytes(bytes));
  plan.apply = {UploadAction{node, fault.token, bytes, cluster->drbd ? cluster->drbd->mount : ""}};
  plan.confirm = {ServiceHolds{node, fault.token, true}};
  plan.undo = {UploadAction{node, fault.token}};
  plan.undone = {ServiceHolds{node, fault.token, false}};
  return plan;
}

}  // namespace

std::vector<FaultType> service_faults() {
  return {{.name = "service.large-upload",
           .summary = "upload one large file through the service, and keep it for the hold time",
           .params = {{"size", Kind::bytes, "200MB", false,
                       "of the file; at most half of the free space on the node's volume is used",
                       between("1MB", "100GB")}},
           .precondition = "`service.user`, who may store a file of that size in one request",
           .confirmed_by = "the service lists the file, with its size",
           .undone_by = "the file is deleted, also from the trash; proven by the service",
           .plan = plan_large_upload,
           .only_by_name = true,
           .traits = {FaultTrait::large_upload, FaultTrait::passes}}};
}

}  // namespace ernstfall::faults

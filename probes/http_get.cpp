// http_get: asks for a page of the service through the ingress, as a browser would.
#include "probes/http_page.h"
#include "probes/http_probe.h"

namespace ernstfall {
namespace http_get {
namespace {

Result<std::unique_ptr<Probe>> make_http_get(const ProbeContext& context, const ProbeSpec& spec,
                                             const Node*) {
  ERNSTFALL_TRY(const ServiceConfig* const service, service_of(context.cluster, "http.get"));
  return make_page_probe(context, spec, *service, nullptr);
}

}  // namespace
}  // namespace http_get

const ProbeType kHttpGet{
    .name = "http.get",
    .summary = "a page of the service, over a connection of its own each time",
    .params = kPageParams,
    .default_rate_hz = 5,
    .default_timeout = std::chrono::seconds(2),
    .make = http_get::make_http_get,
    .service_rank = 1,
};

}  // namespace ernstfall

// http_direct: fetches http.get's page directly from the serving node, bypassing the ingress.
// Comparing the two distinguishes a service that is down from a broken path to it.
#include "probes/http_direct.h"

#include <algorithm>

#include "probes/http_page.h"

namespace ernstfall {
namespace http_direct {
namespace {

bool has_direct_url(const Cluster& cluster, const Node& node) {
  return cluster.service && cluster.service->direct_urls.contains(node.name);
}

Result<std::unique_ptr<Probe>> make_http_direct(const ProbeContext& context, const ProbeSpec& spec,
                                                const Node* node) {
  ServiceConfig at_node = *context.cluster.service;
  at_node.url = at_node.direct_urls.at(node->name);
  at_node.resolve_address.clear();  // the ingress's
  return make_page_probe(context, spec, at_node, node);
}

}  // namespace
}  // namespace http_direct

std::vector<ProbeSpec> with_direct_pages(std::vector<ProbeSpec> specs, const Cluster& cluster) {
  const auto is = [](const ProbeType& type) {
    return [&type](const ProbeSpec& spec) { return spec.probe == type.name; };
  };
  const auto page = std::ranges::find_if(specs, is(kHttpGet));
  const bool asked = std::ranges::any_of(specs, is(kHttpDirect));
  if (page == specs.end() || asked || !cluster.service || cluster.service->direct_urls.empty())
    return specs;
  ProbeSpec direct = *page;
  direct.probe = kHttpDirect.name;
  direct.id.clear();
  direct.on = "*";
  // This adds to the load the service was found to sustain.
  direct.rate_hz = std::min(page->rate_hz > 0 ? page->rate_hz / 2 : kHttpDirect.default_rate_hz,
                            kHttpDirect.default_rate_hz);
  specs.push_back(std::move(direct));
  return specs;
}

const ProbeType kHttpDirect{
    .name = "http.direct",
    .summary =
        "the same page at its node, past the ingress; where the cluster file has `direct` "
        "URLs, every run with http.get has it",
    .params = kPageParams,
    .default_rate_hz = 2,
    .default_timeout = std::chrono::seconds(2),
    .make = http_direct::make_http_direct,
    .needs_node = true,
    .applies = http_direct::has_direct_url,
};

}  // namespace ernstfall

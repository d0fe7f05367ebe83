// http_page: http.get asks for a page through the ingress, and http.direct at its node. Comparing the two
// tells a service that is down from a broken path to it. Each time on a new connection, like a new user.

#include "harness/foundation/core/lists.h"
#include "probes/http_probe.h"
#include "probes/service_request.h"

namespace ernstfall {
namespace {

constexpr std::array kPageParams{
    ParamSpec{"path", ParamValue::Kind::text, "/status.php", false, "what to ask for"},
    ParamSpec{"json", ParamValue::Kind::object, "{}", false,
              "members that the answer must have, compared as JSON: {installed: true}"},
    ParamSpec{"contains", ParamValue::Kind::text, "", false, "text that must be in the answer"},
    ParamSpec{"login", ParamValue::Kind::boolean, "false", false,
              "ask as the user of the cluster file"}};

// With a `node`, the samples describe that node and do not count towards whether users are served.
Result<std::unique_ptr<Probe>> make_page_probe(const ProbeContext& context, const ProbeSpec& spec,
                                               const Node* node) {
  ERNSTFALL_TRY(const ServiceConfig* const by_ingress, service_of(context.cluster, spec.probe));
  ServiceConfig service = *by_ingress;
  if (node != nullptr) {
    service.url = service.direct_urls.at(node->name);
    service.resolve_address.clear();
  }
  ERNSTFALL_TRY(const ParamValue path, param_or_default(kPageParams, spec.params, "path"));
  ERNSTFALL_TRY(const ParamValue contains, param_or_default(kPageParams, spec.params, "contains"));
  ERNSTFALL_TRY(const ParamValue json, param_or_default(kPageParams, spec.params, "json"));
  ERNSTFALL_TRY(const ParamValue login, param_or_default(kPageParams, spec.params, "login"));
  HttpRequest request = service_request(service, path.text);
  if (login.number != 0) {
    if (service.user.empty())
      return fail(Errc::usage, "login: the cluster file names no `user` of the service");
    ERNSTFALL_TRY(request, request_with_login(service, request.url));
  }
  ERNSTFALL_TRY(const SourceId source, define_probe_source(context, spec, node));
  const auto judge = [contains, json](const HttpResponse& response) {
    return judge_page(response, contains.text, json.text);
  };
  return make_http_probe(context, source, spec, {.slot = [request, judge] {
                           return SlotRequests{request, judge};
                         }});
}

bool has_direct_url(const Cluster& cluster, const Node& node) {
  return cluster.service && cluster.service->direct_urls.contains(node.name);
}

}  // namespace

std::vector<ProbeSpec> with_direct_pages(std::vector<ProbeSpec> specs, const Cluster& cluster) {
  const ProbeSpec* const page = find_by(specs, &ProbeSpec::probe, kHttpGet.name);
  const bool asked = contains(specs, &ProbeSpec::probe, kHttpDirect.name);
  if (page == nullptr || asked || !cluster.service || cluster.service->direct_urls.empty())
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

const ProbeType kHttpGet{
    .name = "http.get",
    .summary = "a page of the service, over a connection of its own each time",
    .params = kPageParams,
    .default_rate_hz = 5,
    .default_timeout = std::chrono::seconds(2),
    .make = make_page_probe,
    .service_rank = 1,
};

const ProbeType kHttpDirect{
    .name = "http.direct",
    .summary =
        "the same page at its node, past the ingress; where the cluster file has `direct` "
        "URLs, every run with http.get has it",
    .params = kPageParams,
    .default_rate_hz = 2,
    .default_timeout = std::chrono::seconds(2),
    .make = make_page_probe,
    .needs_node = true,
    .applies = has_direct_url,
};

}  // namespace ernstfall

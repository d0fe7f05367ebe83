// http_page: uses a new connection each time, like a new user.
#include "probes/http_page.h"

#include "probes/http_probe.h"
#include "probes/service_request.h"

namespace ernstfall {
namespace {

class PageProbe final : public HttpProbe {
 public:
  PageProbe(const ProbeContext& context, SourceId source, const ProbeSpec& spec,
            HttpRequest request, std::string contains, std::string json)
      : HttpProbe(context, source, spec),
        request_(std::move(request)),
        contains_(std::move(contains)),
        json_(std::move(json)) {}

  void fire(TimeNs scheduled) override {
    ask(scheduled, request_, [contains = contains_, json = json_](const HttpResponse& response) {
      return judge_page(response, contains, json);
    });
  }

 private:
  const HttpRequest request_;
  const std::string contains_;
  const std::string json_;
};

}  // namespace

Result<std::unique_ptr<Probe>> make_page_probe(const ProbeContext& context, const ProbeSpec& spec,
                                               const ServiceConfig& service, const Node* node) {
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
  return std::make_unique<PageProbe>(context, source, spec, std::move(request), contains.text,
                                     json.text);
}

}  // namespace ernstfall

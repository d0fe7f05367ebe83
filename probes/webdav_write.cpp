// webdav_write: stores a small new file in every slot; no name is ever used twice, so that no
// existing file can make a write look good.
#include "probes/http_probe.h"
#include "probes/service_request.h"

namespace ernstfall {
namespace webdav_write {
namespace {

constexpr ParamSpec kParams[] = {
    {"size", ParamValue::Kind::bytes, "4KiB", false, "size of each file"},
};

Result<std::unique_ptr<Probe>> make_webdav_write(const ProbeContext& context, const ProbeSpec& spec,
                                                 const Node*) {
  ERNSTFALL_TRY(const ServiceConfig* const service, service_of(context.cluster, "webdav.write"));
  ERNSTFALL_TRY(const std::size_t size, body_size_of(kParams, spec.params));
  ERNSTFALL_TRY(const HttpRequest to_folder,
                webdav_request(*service, "PUT", run_folder(context.run_id) + "/"));
  ERNSTFALL_TRY(const SourceId source, define_probe_source(context, spec, nullptr));
  const auto put = [to_folder, source, size, run_id = context.run_id](std::uint64_t number) {
    const std::string name = fmt::format("w{}-{}", source, number);
    HttpRequest request = to_folder;
    request.url += name;
    request.body = probe_body(run_id + " " + name, size);
    return request;
  };
  const auto slot = [put, folder = to_folder.url, number = std::uint64_t{0}]() mutable {
    return mending_folder(folder, {put(++number), judge_stored});
  };
  return make_http_probe(context, source, spec,
                         {.needs_folder = true,
                          .at_start = {{*service, put(0), judge_stored, "storing a file"}},
                          .slot = slot});
}

}  // namespace
}  // namespace webdav_write

const ProbeType kWebdavWrite{
    .name = "webdav.write",
    .summary = "a small new file of the user, stored under a name of its own",
    .params = webdav_write::kParams,
    .default_rate_hz = 5,
    .default_timeout = std::chrono::seconds(2),
    .make = webdav_write::make_webdav_write,
    .service_rank = 3,
    .needs_login = true,
    .works_with_client = true,
};

}  // namespace ernstfall

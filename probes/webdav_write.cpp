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

class WebdavWriteProbe final : public HttpProbe {
 public:
  WebdavWriteProbe(const ProbeContext& context, SourceId source, const ProbeSpec& spec,
                   HttpRequest put, std::size_t size)
      : HttpProbe(context, source, spec), put_(std::move(put)), size_(size) {}

  Status start() override {
    ERNSTFALL_CHECK(make_folder());
    return ask_at_start(next_put(), judge_stored, "storing a file");
  }

  void fire(TimeNs scheduled) override { upload_in_turn(scheduled, next_put(), judge_stored); }

 private:
  // Called by start() before the schedule exists, and by the schedule's thread.
  HttpRequest next_put() {
    const std::string name = fmt::format("w{}-{}", source(), next_++);
    HttpRequest put = put_;
    put.url = webdav_url(service_, run_folder(context_.run_id) + "/" + name);
    put.body = probe_body(context_.run_id + " " + name, size_);
    return put;
  }

  const HttpRequest put_;
  const std::size_t size_;
  std::uint64_t next_ = 0;
};

Result<std::unique_ptr<Probe>> make_webdav_write(const ProbeContext& context, const ProbeSpec& spec,
                                                 const Node*) {
  ERNSTFALL_TRY(const ServiceConfig* const service, service_of(context.cluster, "webdav.write"));
  ERNSTFALL_TRY(const std::size_t size, body_size_of(kParams, spec.params));
  ERNSTFALL_TRY(HttpRequest put, webdav_request(*service, "PUT", run_folder(context.run_id)));
  ERNSTFALL_TRY(const SourceId source, define_probe_source(context, spec, nullptr));
  return std::make_unique<WebdavWriteProbe>(context, source, spec, std::move(put), size);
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

// webdav_read: reads a file that the probe stored before, and compares every byte.
//
// A service that serves again, but forgot the file, has lost data and not its availability: that is
// one degraded sample which says so, if the file can be stored and read again within the slot. Losses
// are counted by the ledger.
#include <vector>

#include "harness/foundation/core/hash.h"
#include "probes/http_probe.h"
#include "probes/service_request.h"

namespace ernstfall {
namespace webdav_read {
namespace {

constexpr ParamSpec kParams[] = {
    {"size", ParamValue::Kind::bytes, "4KiB", false, "size of the file that is read"},
};
// So a file that grew counts as different, not as an endless response.
constexpr std::size_t kRoomForMore = 64U << 10U;

class WebdavReadProbe final : public HttpProbe {
 public:
  WebdavReadProbe(const ProbeContext& context, SourceId source, const ProbeSpec& spec,
                  HttpRequest get, std::string body)
      : HttpProbe(context, source, spec),
        get_(std::move(get)),
        body_(std::move(body)),
        sha256_(sha256_hex(body_)) {}

  Status start() override {
    ERNSTFALL_CHECK(make_folder());
    ERNSTFALL_CHECK(ask_at_start(put_request(), judge_stored, "storing the known file"));
    return ask_at_start(get_, judge(), "reading the known file");
  }

  void fire(TimeNs scheduled) override {
    ask_in_turn(scheduled, get_,
                [again = store_again_, judged = judge(), lost = Judgement(), sent = 0U](
                    const HttpResponse& response) mutable -> std::variant<HttpRequest, Judgement> {
                  if (sent == 0) {
                    lost = judged(response);
                    const bool answered =
                        response.completed() && (response.status == 404 || response.status == 200);
                    if (!answered || lost.outcome != Outcome::failed) return lost;
                  }
                  if (sent < again->size()) return again->at(sent++);
                  if (is_available(judged(response).outcome)) lost.outcome = Outcome::degraded;
                  return lost;
                });
  }

 private:
  Judge judge() const {
    return [size = body_.size(), sha256 = sha256_](const HttpResponse& response) {
      return judge_known_file(response, size, sha256);
    };
  }

  HttpRequest put_request() const {
    HttpRequest put = get_;
    put.method = "PUT";
    put.body = body_;
    return put;
  }

  const HttpRequest get_;
  const std::string body_;
  const std::string sha256_;
  // The folder first: it may be as new as the file. Shared, because a response may outlive this probe.
  const std::shared_ptr<const std::vector<HttpRequest>> store_again_ =
      std::make_shared<std::vector<HttpRequest>>(
          std::vector{folder_request(get_, folder_url()), put_request(), get_});
};

Result<std::unique_ptr<Probe>> make_webdav_read(const ProbeContext& context, const ProbeSpec& spec,
                                                const Node*) {
  ERNSTFALL_TRY(const ServiceConfig* const service, service_of(context.cluster, "webdav.read"));
  ERNSTFALL_TRY(const std::size_t size, body_size_of(kParams, spec.params));
  ERNSTFALL_TRY(const SourceId source, define_probe_source(context, spec, nullptr));
  const std::string name = fmt::format("known{}", source);
  ERNSTFALL_TRY(HttpRequest get,
                webdav_request(*service, "GET", run_folder(context.run_id) + "/" + name));
  get.max_body_bytes = size + kRoomForMore;
  return std::make_unique<WebdavReadProbe>(context, source, spec, std::move(get),
                                           probe_body(context.run_id + " " + name, size));
}

}  // namespace
}  // namespace webdav_read

const ProbeType kWebdavRead{
    .name = "webdav.read",
    .summary = "a known file of the user, read and compared byte by byte",
    .params = webdav_read::kParams,
    .default_rate_hz = 2,
    .default_timeout = std::chrono::seconds(2),
    .make = webdav_read::make_webdav_read,
    .service_rank = 2,
    .needs_login = true,
    .works_with_client = true,
};

}  // namespace ernstfall

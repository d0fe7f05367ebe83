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

// Shared, because a response may outlive the probe.
struct KnownFile {
  std::size_t size = 0;
  std::string sha256;
  std::vector<HttpRequest> store_again;  // the folder first: it may be as new as the file

  Judgement judge(const HttpResponse& response) const {
    return judge_known_file(response, size, sha256);
  }
};

SlotRequests read_or_store_again(const std::shared_ptr<const KnownFile>& file,
                                 const HttpRequest& get) {
  const auto next = [file, lost = Judgement(),
                     sent = 0U](const HttpResponse& response) mutable -> NextStep {
    if (sent == 0) {
      lost = file->judge(response);
      const bool answered =
          response.completed() && (response.status == 404 || response.status == 200);
      if (!answered || lost.outcome != Outcome::failed) return lost;
    }
    if (sent < file->store_again.size()) return file->store_again[sent++];
    if (is_available(file->judge(response).outcome)) lost.outcome = Outcome::degraded;
    return lost;
  };
  return {get, next};
}

Result<std::unique_ptr<Probe>> make_webdav_read(const ProbeContext& context, const ProbeSpec& spec,
                                                const Node*) {
  ERNSTFALL_TRY(const ServiceConfig* const service, service_of(context.cluster, "webdav.read"));
  ERNSTFALL_TRY(const std::size_t size, body_size_of(kParams, spec.params));
  ERNSTFALL_TRY(const SourceId source, define_probe_source(context, spec, nullptr));
  const std::string name = fmt::format("known{}", source);
  const std::string folder = run_folder(context.run_id) + "/";
  ERNSTFALL_TRY(HttpRequest get, webdav_request(*service, "GET", folder + name));
  get.max_body_bytes = size + kRoomForMore;
  HttpRequest put = get;
  put.method = "PUT";
  put.body = probe_body(context.run_id + " " + name, size);
  const auto file = std::make_shared<const KnownFile>(KnownFile{
      size, sha256_hex(put.body), {folder_request(get, webdav_url(*service, folder)), put, get}});
  return make_http_probe(context, source, spec,
                         {.needs_folder = true,
                          .at_start = {{*service, put, judge_stored, "storing the known file"},
                                       {*service, get, std::bind_front(&KnownFile::judge, file),
                                        "reading the known file"}},
                          .slot = std::bind_front(read_or_store_again, file, get)});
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

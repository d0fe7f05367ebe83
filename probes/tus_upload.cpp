// tus_upload: stores a large file in pieces by the TUS protocol, as OpenCloud's own apps do.
#include "probes/service_request.h"
#include "probes/upload.h"

namespace ernstfall {
namespace tus_upload {
namespace {

constexpr ParamSpec kParams[] = {
    {"size", ParamValue::Kind::bytes, "4MiB", false, "size of each file"},
    {"piece", ParamValue::Kind::bytes, "1MiB", false, "how much of it one request carries"},
};
constexpr double kMaxSize = 1U << 28U;  // it is kept in memory
constexpr double kMinPiece = 1U << 10U;

Result<std::unique_ptr<Probe>> make_tus_upload(const ProbeContext& context, const ProbeSpec& spec,
                                               const Node*) {
  ERNSTFALL_TRY(const ServiceConfig* const service, service_of(context.cluster, "tus.upload"));
  ERNSTFALL_TRY(const ParamValue size, param_or_default(kParams, spec.params, "size"));
  ERNSTFALL_TRY(const ParamValue piece, param_or_default(kParams, spec.params, "piece"));
  if (size.number < 1 || size.number > kMaxSize)
    return fail(Errc::usage, "size: {} is not between 1 B and 256 MiB", size.text);
  if (piece.number < kMinPiece)
    return fail(Errc::usage, "piece: {} is less than 1 KiB", piece.text);
  ERNSTFALL_TRY(const HttpRequest folder,
                webdav_request(*service, "POST", run_folder(context.run_id) + "/"));
  const auto content = std::make_shared<const std::string>(
      probe_body(context.run_id, static_cast<std::size_t>(size.number)));
  ERNSTFALL_TRY(const SourceId source, define_probe_source(context, spec, nullptr));
  const auto slot = [folder, content, source, piece_bytes = static_cast<std::size_t>(piece.number),
                     number = std::uint64_t{0}]() mutable {
    HttpRequest file = folder;
    file.url += fmt::format("t{}-{}", source, number++);
    const Upload upload(std::move(file), content, UploadWay::tus, piece_bytes);
    return mending_folder(folder.url, {upload.first(), upload});
  };
  return make_http_probe(context, source, spec, {.needs_folder = true, .slot = slot});
}

}  // namespace
}  // namespace tus_upload

const ProbeType kTusUpload{
    .name = "tus.upload",
    .summary = "a large new file of the user, stored in pieces by TUS, as OpenCloud's apps do",
    .params = tus_upload::kParams,
    .default_rate_hz = 0.2,
    .default_timeout = std::chrono::seconds(10),
    .make = tus_upload::make_tus_upload,
    .service_rank = 1,
    .needs_login = true,
};

}  // namespace ernstfall

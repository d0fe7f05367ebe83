// service_request: URLs of the service, percent-encoded where a name goes into a path.
#include "probes/service_request.h"

#include <random>

#include "harness/foundation/http/url.h"
#include "probes/client_engine.h"

namespace ernstfall {

HttpRequest service_request(const WebAccess& server, std::string_view path) {
  HttpRequest request;
  request.url = join_url(server.url, path);
  request.resolve_address = server.resolve_address;
  request.ca_file = server.ca_file;
  return request;
}

Result<HttpRequest> request_with_login(const WebAccess& server, std::string url) {
  HttpRequest request = service_request(server, "");
  request.url = std::move(url);
  request.user = server.user;
  ERNSTFALL_TRY(request.password, read_secret(server.password));
  return request;
}

std::string webdav_url(const ServiceConfig& service, std::string_view path) {
  if (service.has_client()) return std::string(kClientScheme).append(path);
  const std::string files = service.files_path.empty()
                                ? "remote.php/dav/files/" + percent_encode(service.user)
                                : service.files_path;
  return join_url(join_url(service.url, files), percent_encode(path, "/"));
}

Result<HttpRequest> webdav_request(const ServiceConfig& service, std::string_view method,
                                   std::string_view path) {
  ERNSTFALL_TRY(HttpRequest request, request_with_login(service, webdav_url(service, path)));
  request.method = method;
  request.client = client_command(service);
  return request;
}

std::string run_folder(std::string_view run_id) {
  return "ernstfall-" + std::string(run_id);
}

std::string random_piece() {
  std::mt19937_64 random(random_bits());
  std::string piece(1U << 20U, 0);
  for (char& byte : piece) byte = static_cast<char>(random());
  return piece;
}

}  // namespace ernstfall

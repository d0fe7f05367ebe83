// service_request: requests to the service under test, as the cluster file describes it.
#pragma once

#include <string>
#include <string_view>

#include "harness/foundation/http/engine.h"
#include "harness/input/cluster/cluster.h"

namespace ernstfall {

// GET `path` ("/status.php") at the service's URL, through the ingress; without credentials.
HttpRequest service_request(const WebAccess& server, std::string_view path);
// GET `url` with the server's means of access. Errc::usage when the secret cannot be read.
Result<HttpRequest> request_with_login(const WebAccess& server, std::string url);
// `method` on `path` below the user's files (ServiceConfig::files_path), with credentials.
// Errc::usage when the secret cannot be read. Reads it each time: for many requests, copy one.
Result<HttpRequest> webdav_request(const ServiceConfig& service, std::string_view method,
                                   std::string_view path);
// The same URL for another path, for a copy of such a request.
std::string webdav_url(const ServiceConfig& service, std::string_view path);

// Everything that a run stores at the service is in this folder of the user's files.
std::string run_folder(std::string_view run_id);

// For HttpRequest::repeat_body_to_bytes. Like a video, it cannot be compressed on its way to the standby.
std::string random_piece();

}  // namespace ernstfall

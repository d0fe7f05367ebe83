// service_trash: permanently removes a run's deleted files from the service's trash.
//
// OpenCloud, ownCloud and Nextcloud keep deleted files in a trash on the same volume, which would
// grow with every run. Services without a trash are left alone.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "harness/foundation/http/engine.h"
#include "harness/input/cluster/cluster.h"
#include "probes/ask_until.h"

namespace ernstfall {

// Possible trash locations for ServiceConfig::files_path, relative to the service URL. Empty if the
// path matches no known service.
std::vector<std::string> trash_paths(const ServiceConfig& service);

// The trash items originally called `name`, as decoded last path segments. `multistatus` is a
// PROPFIND response (RFC 4918, 13); an unparsable one yields nothing.
std::vector<std::string> find_in_trash(std::string_view multistatus, std::string_view name);

// Purges every item called `name`, and nothing else, from the trash. Retries until the service
// answers.
Status purge_from_trash(HttpEngine& http, const ServiceConfig& service, std::string_view name,
                        const RetryLimits& retries, const std::stop_token& stop, const Say& say);

}  // namespace ernstfall

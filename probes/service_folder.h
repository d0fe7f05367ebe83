// service_folder: the folder on the service that holds all of a run's writes.
#pragma once

#include <stop_token>
#include <string>

#include "harness/foundation/http/engine.h"
#include "harness/input/cluster/cluster.h"
#include "probes/ask_until.h"

namespace ernstfall {

// Both retry until they succeed, see ask_until_good(); Errc::usage if the secret cannot be read.
// Both are idempotent.
Status make_service_folder(HttpEngine& http, const ServiceConfig& service,
                           const std::string& run_id, const RetryLimits& retries,
                           const std::stop_token& stop, const Say& say = {});
// Includes its contents: DELETE on a collection is recursive (RFC 4918, 9.6.1). Also purges it from
// the trash, if there is one.
Status remove_service_folder(HttpEngine& http, const ServiceConfig& service,
                             const std::string& run_id, Deadline deadline,
                             const std::stop_token& stop, const Say& say = {});

// In place of a run's id: the folder of the latest run that found broken files.
inline constexpr const char* kEvidence = "evidence";
// Renames a run's folder to that. The one before is removed, so evidence never piles up.
Status keep_service_folder(HttpEngine& http, const ServiceConfig& service,
                           const std::string& run_id, Deadline deadline);

}  // namespace ernstfall

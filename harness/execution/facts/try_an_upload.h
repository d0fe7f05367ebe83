// try_an_upload: whether users can store a file now, which no read shows. So `check` never calls it.
#pragma once

#include <stop_token>

#include "harness/execution/facts/users.h"
#include "harness/execution/inject/world.h"
#include "harness/input/cluster/cluster.h"

namespace ernstfall {

// In place of a run's id. Unreadable files stay in that folder, where `check` sees them.
inline constexpr const char* kUploadCheck = "upload-check";

// Uploads a small file as a client would, reads it back and removes it. That takes a moment if all is
// well, and otherwise about a minute.
//
//   served         the file came back
//   uploads_fail   uploads are refused, hang while the health page answers, or never become readable
//   unknown        anything else, which says nothing against what `check` has found: no test user,
//                  a refused login, a ban, a service that does not answer at all, a stop
UsersState try_an_upload(const Cluster& cluster, const World& world, const std::stop_token& stop);

}  // namespace ernstfall

// image: a container image on the standby, and the defaults that it brings.
#pragma once

#include "harness/rehearsal/node_call.h"

namespace ernstfall::trial {

struct Image {
  std::string name;         // by which the standby finds it
  std::string pinned;       // REPOSITORY@DIGEST
  nlohmann::json defaults;  // `config` of the OCI image specification
  Argv accounts;            // the lines of its /etc/passwd and /etc/group
};

std::string repository_of(const std::string& image);  // in full, without tag and digest
// Pulls it if the standby lacks it, or if its tag `may_have_moved`.
Result<Image> fetch_image(const NodeCall& copy, const std::string& name, bool may_have_moved);

}  // namespace ernstfall::trial

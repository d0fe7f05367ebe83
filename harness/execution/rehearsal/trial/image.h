// image: a container image on the standby, and the defaults that it brings.
#pragma once

#include "harness/execution/rehearsal/node_call.h"

namespace ernstfall::trial {

struct Image {
  std::string name;         // by which the standby finds it
  std::string pinned;       // REPOSITORY@DIGEST
  nlohmann::json defaults;  // `config` of the OCI image specification
  Argv accounts;            // the lines of its /etc/passwd and /etc/group
};

enum class Pull { never, if_missing, always };
Result<Image> fetch_image(const NodeCall& copy, const std::string& name, Pull pull);
// Fails where fetch_image() would find none, but needs no copy and stores nothing.
Status look_for_image(const NodeCall& standby, const std::string& name, Pull pull);

}  // namespace ernstfall::trial

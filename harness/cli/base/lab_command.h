// lab_command: `ernstfall lab`. The caller supplies the functions that copy a cluster.
#pragma once

#include <filesystem>

#include "harness/cli/base/command.h"

namespace ernstfall::cli {

// Functions that derive a topology from a cluster's nodes.
struct ClusterCopies {
  Result<std::filesystem::path> (*write)(const std::filesystem::path& cluster_file);
  Status (*print)(const std::filesystem::path& cluster_file);  // to stdout
};
// Without `copies` there is neither `lab up --like` nor `lab topology`.
void add_lab(CLI::App& app, Context& context, const ClusterCopies* copies);

}  // namespace ernstfall::cli

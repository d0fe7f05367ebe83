// awake: a systemd inhibitor lock, held by a child that exits with this process.
#include "harness/commands/run/awake.h"

#include <fmt/core.h>

#include <filesystem>

namespace ernstfall {

std::unique_ptr<LocalProcess> stay_awake() {
  std::error_code ec;
  if (!std::filesystem::is_directory("/run/systemd/system", ec)) return nullptr;
  ProcessSpec spec;
  // Says that the lock is held, and ends with its stdin.
  spec.argv = {"systemd-inhibit",
               "--what=shutdown:sleep",
               "--who=ernstfall",
               "--why=a test of the cluster is in progress",
               "sh",
               "-c",
               "echo held; exec cat"};
  auto inhibitor = LocalProcess::start(spec);
  const auto held = inhibitor
                        ? (*inhibitor)->next_line(Deadline::after(std::chrono::seconds(5)), {})
                        : tl::unexpected(inhibitor.error());
  if (held && *held) return std::move(*inhibitor);
  fmt::print(stderr, "!  this machine may go to sleep in the middle: {}\n",
             held ? "systemd-inhibit was refused" : to_string(held.error()));
  return nullptr;
}

}  // namespace ernstfall

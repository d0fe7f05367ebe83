// user_files: files of any size, sent through the service and followed to the disks.
#pragma once

#include <functional>
#include <nlohmann/json_fwd.hpp>

#include "harness/foundation/http/engine.h"
#include "harness/input/cluster/cluster.h"

namespace ernstfall {

// The data volume, on the node that has it mounted.
struct MountedVolume {
  std::string node;
  Remote* remote = nullptr;
  std::uint64_t free_bytes = 0;
};
// Of a cluster with `drbd.mount`. Fails if the node does not have it mounted.
Result<MountedVolume> volume_on(const Cluster& cluster, const std::string& node, Remote& remote,
                                const std::stop_token& stop);

enum class Copies { connected, two };  // `two` also waits for a standby that is away
enum class HttpConnection { fresh, kept };

// Errc::protocol: the service failed. Errc::timeout: it was too slow. Any other error says nothing
// about the cluster. Thread-safe.
class UserFiles {
 public:
  // They lie in a folder within the run's, which `heal` removes if this process dies.
  static Result<std::unique_ptr<UserFiles>> of_run(HttpEngine& http, const Cluster& cluster,
                                                   const MountedVolume& volume,
                                                   const std::string& run_id,
                                                   const std::stop_token& stop);
  virtual ~UserFiles() = default;

  virtual Status make_folder(Deadline deadline) = 0;
  virtual Status remove_folder(Deadline deadline) = 0;
  virtual Status upload(const std::string& name, std::uint64_t bytes, HttpConnection connection,
                        Deadline deadline) = 0;
  // Waits while the service is still processing the file.
  virtual Status check_size(const std::string& name, std::uint64_t bytes, Deadline deadline) = 0;
  virtual Status download(const std::string& name, std::uint64_t bytes, Deadline deadline) = 0;
  // Returns when all earlier uploads are on the disks.
  virtual Status flush(Copies copies, Deadline deadline) = 0;
};

using RecordFields = std::function<void(const nlohmann::json& fields)>;

}  // namespace ernstfall

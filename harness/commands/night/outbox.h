// outbox: what a nightly run's messages need when its own files fail it.
//
// It lies in the cache, with mode 600, because a recipient's URL may be a secret. It always has the
// same size, so that it can be written on a full disk.
#pragma once

#include <filesystem>
#include <functional>

#include "harness/input/cluster/cluster.h"

namespace ernstfall {

struct UndeliveredMessage {
  std::string recipient;
  std::string utc;
  std::string title;
};

struct Outbox {
  int schema_version = 1;
  std::string recipients;  // that part of the cluster file, when it was last valid
  std::vector<UndeliveredMessage> undelivered;
  Argv wait_for_all_clear;  // recipients who have heard that users are harmed
  // The newest nightly run that has a folder.
  std::string invocation;
  std::string folder;
  Argv decided;  // invocations and nightly runs that need no further message

  void keep(UndeliveredMessage message);
  void note_decided(const std::string& id);
};

// Each cluster file has its own. One that is missing or damaged is empty.
Outbox read_outbox(const std::filesystem::path& cluster_file);
// A failure is only printed: the message matters more than its record.
void change_outbox(const std::filesystem::path& cluster_file,
                   const std::function<void(Outbox&)>& change);
Result<std::filesystem::path> outbox_path(const std::filesystem::path& cluster_file);

// Whom to tell about this cluster file, however broken it is. Only name and recipients are sure.
Cluster recipients_of(const std::filesystem::path& cluster_file);
// For the day when the file is missing, or its `notify` cannot be read.
void remember_recipients(const Cluster& valid);

}  // namespace ernstfall

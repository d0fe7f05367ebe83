// owed_files: what a copy has to hold, because users were told that it is stored. Pure.
#pragma once

#include <set>

#include "harness/foundation/history/history.h"
#include "harness/foundation/lang/text.h"
#include "harness/input/cluster/cluster.h"
#include "harness/input/scenario/scenario.h"

namespace ernstfall {

class OwedFiles {
 public:
  struct File {
    std::string name;  // in the run's folder
    std::string sha256;
    TimeNs acknowledged_at = 0;
    SourceId source = 0;
    std::uint64_t seq = 0;
  };

  // What the ledgers had acknowledged by `until`.
  OwedFiles(const History& history, const Scenario& scenario, TimeNs until);

  const std::vector<File>& all() const { return files_; }  // oldest first
  const std::set<std::uint64_t>& sizes_bytes() const { return sizes_bytes_; }
  void found(const Argv& hashes) { found_.insert(hashes.begin(), hashes.end()); }
  std::vector<File> missing() const;
  // A database keeps its values in files of its own, so finding none says nothing about the copy.
  bool can_be_found(const ServiceConfig& service) const;
  // Errc::corrupt: the copy, taken at `copied_at`, lacks files or holds an old version of one.
  Result<Text> judge(TimeNs copied_at) const;

 private:
  struct Overwritten {
    std::set<std::uint64_t> acknowledged;         // any other version may have landed late
    std::map<std::uint64_t, std::string> sha256;  // by version
  };
  Text old_version() const;

  std::vector<File> files_;
  std::map<SourceId, Overwritten> overwritten_;
  std::set<std::uint64_t> sizes_bytes_;
  std::set<std::string> found_;
};

}  // namespace ernstfall

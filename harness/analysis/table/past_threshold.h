// past_threshold: the result of a threshold search, as a cluster's table keeps it.
#pragma once

#include <filesystem>
#include <string>

#include "harness/execution/suite/search.h"
#include "harness/foundation/core/json_fields.h"

namespace ernstfall {

struct PastThreshold {
  std::string suite_id;  // the folder's name
  std::string folder;    // empty: it was deleted since
  std::string cluster;
  std::string scenario;
  std::string started_utc;
  std::string vary;    // "net.delay on mirror: delay"
  std::string end;     // "found", "never-broke" ...
  std::string held;    // last level that held; empty: none
  std::string failed;  // first one that failed; empty: none

  bool ended_as(SearchEnd how) const { return end == name_of(how); }
  bool is_finished() const {
    return !ended_as(SearchEnd::open) && !ended_as(SearchEnd::incomplete);
  }
};
void json_fields(JsonFields& fields, PastThreshold& search);

// Errors: its threshold.json is missing or damaged.
Result<PastThreshold> read_past_threshold(const std::filesystem::path& suite_folder);

}  // namespace ernstfall

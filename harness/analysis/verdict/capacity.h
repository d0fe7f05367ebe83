// capacity: how much the service carried in a ramp, and what ran out.
#pragma once

#include "harness/analysis/verdict/check.h"

namespace ernstfall {

// How much of one resource of one node a step used.
struct ResourceUse {
  std::string node;
  std::string_view resource;  // "line", "processor", "memory", "link" or "disk"
  double share = 0;  // a line's is that of `drbd.line_rate`, which its faster direction can exceed
  Text words = {};
  bool ran_out = false;
};

struct CapacityStep {
  std::uint64_t clients = 0;
  std::optional<double> bits_per_s = {};  // none: it failed
  std::vector<ResourceUse> uses = {};     // what ran out comes first, then the busiest
};

// Of downloads, or of uploads.
struct CapacityResult {
  bool uploads = false;
  std::string server = {};
  std::uint64_t file_bytes = 0;
  std::vector<CapacityStep> steps = {};
  std::string end = {};  // see kinds::kCapacityStep
  std::string why = {};

  std::optional<double> bits_per_s() const;  // of the best step
  std::vector<ResourceUse> ran_out() const;  // in the last one
  bool is_limited_by_line() const;
  Verdict verdict() const;
  Text title() const;   // "uploads on prod"
  Text amount() const;  // "47.5 Mbit/s, or 71 files of 5 MB a minute"
  Text reason() const;  // why there is no more
};
std::vector<CapacityResult> judge_capacity(const CheckContext& context);
Text megabits_text(double bits_per_s);

}  // namespace ernstfall

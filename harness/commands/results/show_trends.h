// show_trends: how each cluster stands after all its nights.
#pragma once

#include "harness/commands/output.h"

namespace ernstfall {

struct TrendRequest {
  std::string runs = "runs";
  std::string name;
  Output output;

  bool writes_page() const { return !output.json && output.format.empty(); }
};

Status show_trends(const TrendRequest& arguments);

}  // namespace ernstfall

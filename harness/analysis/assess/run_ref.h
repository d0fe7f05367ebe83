// run_ref: what a page needs to link to a run.
#pragma once

#include <string>

namespace ernstfall {

struct RunRef {
  std::string folder;
  std::string run_id;
  std::string scenario;
  bool has_page = true;
};

}  // namespace ernstfall

// courses: the steps in which each of a node's scripts is taken on the made-up node.
#pragma once

#include "tests/unit/foundation/node_scripts/made_up_node.h"

namespace ernstfall::node_scripts {

struct Course {
  std::string title;
  Argv states;  // of the node at its start
  std::vector<Step> steps;
};

// Each fault of the catalogue with its defaults, then those of faults.tsv and scripts.tsv.
std::vector<Course> all_courses();

// Of a file beside this one, without comments.
std::vector<Argv> rows_of(const std::string& table);

}  // namespace ernstfall::node_scripts

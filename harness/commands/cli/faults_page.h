// faults_page: docs/reference/faults.md, generated from the catalogue; a test compares the two.
#pragma once

#include <string>

namespace ernstfall::cli {

std::string render_faults_page();

}  // namespace ernstfall::cli

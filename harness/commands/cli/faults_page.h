// faults_page: the catalogue as Markdown, for `list faults --markdown`.
#pragma once

#include <string>

namespace ernstfall::cli {

std::string render_faults_page();

}  // namespace ernstfall::cli

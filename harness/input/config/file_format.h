// file_format: what a kind of file may hold, for people and editors.
#pragma once

#include <string>

namespace ernstfall {

struct FileFormat {
  std::string json_schema;  // draft 2020-12
  std::string key_tables;   // of its reference page, in Markdown
};

}  // namespace ernstfall

// usage_error: what is wrong with a command line, in one sentence that says what to type.
#pragma once

#include <string>

namespace CLI {
class App;
}  // namespace CLI

namespace ernstfall::cli {

// Explains a command line that CLI11 rejected. Empty if CLI11's own message is enough.
std::string explain_usage(const CLI::App& app, int argc, const char* const* argv);

}  // namespace ernstfall::cli

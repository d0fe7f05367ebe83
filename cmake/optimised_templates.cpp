// optimised_templates: optimised copies of the templates in which the quick build would spend
// much of its time. The linker keeps the first copy of each, and reads this file first.
#include <nlohmann/json.hpp>
#include <string>
#include <vector>

// NOLINTBEGIN(bugprone-std-namespace-modification): these only emit the library's own code.
template class std::basic_string<char>;
template class std::basic_string_view<char>;
template class std::vector<std::string>;
// NOLINTEND(bugprone-std-namespace-modification)

namespace ernstfall {

// Never called; it only makes the compiler emit the JSON parser and writer.
std::string instantiate_json(const std::string& text) {
  return nlohmann::json::parse(text, nullptr, false).dump() +
         nlohmann::json::parse(std::string_view(text), nullptr, false).dump();
}

}  // namespace ernstfall

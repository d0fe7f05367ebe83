// markup: escaping and the few pieces that every HTML or Markdown report is made of.
#pragma once

#include <string>
#include <string_view>

#include "harness/foundation/lang/messages.h"

namespace ernstfall {

std::string escape_markdown(std::string_view text);  // also safe inside a table cell
std::string escape_html(std::string_view text);      // also safe inside a quoted attribute
// As above, but what stands between backticks is shown as code.
std::string markdown_sentence(std::string_view text);
// As a sentence, but it may begin like a list.
std::string markdown_heading(std::string_view text);
std::string html_sentence(std::string_view text);
// JSON that is safe in a script element, where `</script` and `<!--` mean something.
std::string script_json(std::string_view json);
// <name class="css">inner</name>; `inner` is HTML already.
std::string html_tag(std::string_view name, std::string_view css, std::string_view inner_html);
// Doctype, and a head that is still open; `title` is plain text.
std::string html_head(std::string_view title, std::string_view language = "en");

}  // namespace ernstfall

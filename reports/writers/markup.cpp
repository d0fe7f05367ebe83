// markup: escaping, and the head of every HTML report.
#include "reports/writers/markup.h"

#include <fmt/core.h>

#include <algorithm>
#include <array>
#include <cctype>

#include "reports/document.h"

namespace ernstfall {
namespace {

using Markup = std::string (*)(std::string_view);

std::string with_code_spans(std::string_view text, Markup plain, Markup code) {
  std::string shown;
  while (true) {
    const std::size_t begin = text.find('`');
    const std::size_t end = begin == std::string_view::npos ? begin : text.find('`', begin + 1);
    if (end == std::string_view::npos) return shown + plain(text);
    shown += plain(text.substr(0, begin)) + code(text.substr(begin + 1, end - begin - 1));
    text.remove_prefix(end + 1);
  }
}

// Nothing can be escaped in a code span, so one that might hold markup stays escaped text.
std::string markdown_code(std::string_view text) {
  const bool is_plain = !text.empty() && std::ranges::all_of(text, [](unsigned char c) {
    return std::isalnum(c) != 0 ||
           std::string_view(" ._-/:=,@%+").find(static_cast<char>(c)) != std::string_view::npos;
  });
  const std::string span = fmt::format("`{}`", text);
  return is_plain ? span : escape_markdown(span);
}

}  // namespace

std::string markdown_heading(std::string_view text) {
  return with_code_spans(text, escape_markdown, markdown_code);
}

std::string markdown_sentence(std::string_view text) {
  std::string sentence = markdown_heading(text);
  // A sentence that begins like "1. " or "- " would open a list.
  const std::size_t digits = std::min(sentence.find_first_not_of("0123456789"), sentence.size());
  const std::string_view mark = std::string_view(sentence).substr(digits, 2);
  if (digits > 0 ? mark == ". " || mark == ") " : mark == "- " || mark == "+ ")
    sentence.insert(digits, "\\");
  return sentence;
}

std::string html_sentence(std::string_view text) {
  return with_code_spans(text, escape_html, [](std::string_view code) {
    return html_tag("code", "", escape_html(code));
  });
}

// Escapes anything that would be markup or end a table cell.
std::string escape_markdown(std::string_view text) {
  std::string out;
  for (const char c : text) {
    if (c == '<')
      out += "&lt;";
    else if (c == '&')
      out += "&amp;";
    else if (static_cast<unsigned char>(c) < 0x20)
      out += ' ';
    else if (std::string_view("\\`*_{}[]>#|!").find(c) != std::string_view::npos)
      out.append({'\\', c});
    else
      out += c;
  }
  return out;
}

std::string escape_html(std::string_view text) {
  constexpr std::string_view kSpecial = "<>&\"'";
  constexpr std::array kEntities{"&lt;", "&gt;", "&amp;", "&quot;", "&#39;"};
  std::string out;
  out.reserve(text.size());
  for (const char c : text) {
    if (const std::size_t special = kSpecial.find(c); special != std::string_view::npos)
      out += kEntities[special];
    else
      out += static_cast<unsigned char>(c) < 0x20 && c != '\n' && c != '\t' ? '?' : c;
  }
  return out;
}

std::string script_json(std::string_view json) {
  std::string safe;
  safe.reserve(json.size());
  for (const char c : json) {
    if (c == '<' || c == '>' || c == '&')
      safe += fmt::format("\\u{:04x}", int{c});
    else
      safe += c;
  }
  return safe;
}

std::string relative_link(const std::filesystem::path& target, const std::filesystem::path& where) {
  return (where.empty() ? target : target.lexically_proximate(where)).generic_string();
}

std::string html_tag(std::string_view name, std::string_view css, std::string_view inner_html) {
  if (css.empty()) return fmt::format("<{0}>{1}</{0}>", name, inner_html);
  return fmt::format("<{0} class=\"{1}\">{2}</{0}>", name, css, inner_html);
}

std::string html_head(std::string_view title, std::string_view language) {
  std::string html =
      fmt::format("<!doctype html>\n<html lang=\"{}\"><head><meta charset=\"utf-8\">", language);
  html += "<meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">";
  html +=
      "<meta name=\"color-scheme\" content=\"light dark\"><meta name=\"referrer\" "
      "content=\"no-referrer\">";
  // Nothing may be loaded, whatever a node managed to put into a text.
  html +=
      "<meta http-equiv=\"Content-Security-Policy\" content=\"default-src 'none'; "
      "style-src 'unsafe-inline'; script-src 'unsafe-inline'; img-src data:\">";
  return html + fmt::format("<title>{}</title>", escape_html(title));
}

}  // namespace ernstfall

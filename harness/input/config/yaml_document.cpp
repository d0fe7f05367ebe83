// yaml_document: the part of YAML that we accept: one document of mappings, lists and text, without
// anchors, aliases and tags, not nested deeply; and messages that say where the mistake is.
#include <yaml-cpp/eventhandler.h>

#include <sstream>

#include "harness/input/config/yaml_decoder.h"

namespace ernstfall::yaml {
namespace {

// Our files need five levels; without a limit, nesting is a way to exhaust the stack.
constexpr std::size_t kMaxDepth = 32;

struct Rejected {
  YAML::Mark mark;
  std::string message;
};

YAML::Mark mark_at(std::string_view text, std::size_t offset) {
  YAML::Mark mark;
  mark.pos = static_cast<int>(offset);
  for (std::size_t i = 0; i < offset; ++i) {
    ++mark.column;
    if (text[i] != '\n') continue;
    ++mark.line;
    mark.column = 0;
  }
  return mark;
}

constexpr std::string_view kNoBreakSpace = "\xC2\xA0";

// In the indentation, or right after a line's first key or dash. Within a value it is text.
bool is_in_syntax(std::string_view text, std::size_t at) {
  std::string_view before = text.substr(0, at);
  before.remove_prefix(before.rfind('\n') + 1);
  before.remove_prefix(std::min(before.find_first_not_of(" -"), before.size()));
  before = trim(before);
  if (before.ends_with(':'))
    before.remove_suffix(1);
  else if (!before.empty() && text.substr(at + kNoBreakSpace.size(), 1) != ":")
    return false;
  return is_alphanumeric(before, "_-.");
}

void check_characters(std::string_view text) {
  for (std::size_t i = 0; i < text.size();) {
    const std::size_t size = utf8_length(text.substr(i));
    const auto lead = static_cast<unsigned char>(text[i]);
    if (size == 0)
      throw Rejected{mark_at(text, i),
                     fmt::format("byte 0x{:02x} is not UTF-8 text; save the file as UTF-8", lead)};
    if ((lead < 0x20 && lead != '\t' && lead != '\n' && lead != '\r') || lead == 0x7F)
      throw Rejected{mark_at(text, i), fmt::format("control character 0x{:02x}", lead)};
    if (text.substr(i, size) == kNoBreakSpace && is_in_syntax(text, i))
      throw Rejected{mark_at(text, i),
                     "a no-break space (U+00A0), as web pages have; replace it with a plain space"};
    i += size;
  }
}

// yaml-cpp takes a quote that is still open at the end of the file for a closed one.
bool quote_is_closed(std::string_view text, std::size_t begin) {
  const char quote = text[begin];
  for (std::size_t i = begin + 1; i < text.size(); ++i) {
    if (quote == '"' && text[i] == '\\') {
      ++i;
    } else if (text[i] == quote) {
      if (quote == '"' || i + 1 >= text.size() || text[i + 1] != '\'') return true;
      ++i;
    }
  }
  return false;
}

class StrictScan final : public YAML::EventHandler {
 public:
  explicit StrictScan(std::string_view text) : text_(text) {}

  void OnDocumentStart(const YAML::Mark& mark) override {
    if (++documents_ > 1)
      throw Rejected{mark, "a second document (---) begins here; expected one in a file"};
  }
  void OnDocumentEnd() override {}
  void OnNull(const YAML::Mark& mark, YAML::anchor_t anchor) override { plain(mark, "?", anchor); }
  void OnAlias(const YAML::Mark& mark, YAML::anchor_t) override { no_anchors(mark); }
  void OnScalar(const YAML::Mark& mark, const std::string& tag, YAML::anchor_t anchor,
                const std::string&) override {
    plain(mark, tag, anchor);
    const auto at = static_cast<std::size_t>(mark.pos);
    if (tag == "!" && at < text_.size() && (text_[at] == '"' || text_[at] == '\'') &&
        !quote_is_closed(text_, at))
      throw Rejected{mark, "this quote is never closed"};
  }
  void OnSequenceStart(const YAML::Mark& mark, const std::string& tag, YAML::anchor_t anchor,
                       YAML::EmitterStyle::value) override {
    open(mark, tag, anchor);
  }
  void OnSequenceEnd() override { open_.pop_back(); }
  void OnMapStart(const YAML::Mark& mark, const std::string& tag, YAML::anchor_t anchor,
                  YAML::EmitterStyle::value) override {
    open(mark, tag, anchor);
  }
  void OnMapEnd() override { open_.pop_back(); }

  const std::vector<YAML::Mark>& open_collections() const { return open_; }

 private:
  [[noreturn]] static void no_anchors(const YAML::Mark& mark) {
    // A value must be where it is read: messages point there, and nothing multiplies.
    throw Rejected{mark, "anchors and aliases (&name, *name) are not supported; write it out"};
  }
  static void plain(const YAML::Mark& mark, const std::string& tag, YAML::anchor_t anchor) {
    if (anchor != 0) no_anchors(mark);
    if (!tag.empty() && tag != "?" && tag != "!")
      throw Rejected{mark, "tags (!name) are not supported"};
  }
  void open(const YAML::Mark& mark, const std::string& tag, YAML::anchor_t anchor) {
    plain(mark, tag, anchor);
    open_.push_back(mark);
    if (open_.size() > kMaxDepth)
      throw Rejected{mark, fmt::format("nested more than {} levels deep", kMaxDepth)};
  }

  std::string_view text_;
  std::size_t documents_ = 0;
  std::vector<YAML::Mark> open_;
};

std::optional<YAML::Mark> indenting_tab(std::string_view text, int line) {
  const std::vector<std::string> lines = split(text, '\n');
  for (const int candidate : {line, line - 1}) {
    if (candidate < 0 || candidate >= static_cast<int>(lines.size())) continue;
    const std::string& content = lines[static_cast<std::size_t>(candidate)];
    const std::size_t tab = content.find('\t');
    if (tab == std::string::npos || content.find_first_not_of(" \t") < tab) continue;
    YAML::Mark mark;
    mark.line = candidate;
    mark.column = static_cast<int>(tab);
    return mark;
  }
  return std::nullopt;
}

// yaml-cpp's message, or a better one where its own is known to be obscure.
Rejected explain(const YAML::Exception& error, std::string_view text, const StrictScan& scan) {
  if (const auto tab = indenting_tab(text, error.mark.line))
    return {*tab, "a tab in the indentation; YAML indents with spaces only"};
  // Newer versions of yaml-cpp append a name to some messages.
  const auto is = [&error](const char* message) { return error.msg.starts_with(message); };
  if ((is(YAML::ErrorMsg::END_OF_MAP_FLOW) || is(YAML::ErrorMsg::END_OF_SEQ_FLOW)) &&
      !scan.open_collections().empty())
    return {scan.open_collections().back(), "the { or [ that begins here is not closed"};
  if (is(YAML::ErrorMsg::MAP_VALUE))
    return {error.mark,
            "a \":\" that does not belong here; check the indentation, or quote the value"};
  if (is(YAML::ErrorMsg::UNKNOWN_TOKEN))
    return {error.mark, "a value cannot begin with this character; quote it"};
  if (is(YAML::ErrorMsg::UNKNOWN_ANCHOR))
    return {error.mark, "anchors and aliases (&name, *name) are not supported; write it out"};
  return {error.mark, "not valid YAML: " + error.msg};
}

// Throws Rejected for everything that we do not accept.
void strict_scan(std::string_view text) {
  check_characters(text);
  StrictScan scan(text);
  std::istringstream stream{std::string(text)};
  try {
    YAML::Parser parser(stream);
    while (parser.HandleNextDocument(scan)) continue;
  } catch (const YAML::Exception& error) {
    throw explain(error, text, scan);
  }
}

}  // namespace

Result<YAML::Node> parse_document(std::string_view text, const std::string& path) {
  static constexpr std::string_view kByteOrderMark = "\xEF\xBB\xBF";
  if (text.substr(0, kByteOrderMark.size()) == kByteOrderMark)
    text.remove_prefix(kByteOrderMark.size());
  Problems problems(path);
  try {
    const std::string lines = with_line_feeds(text);
    strict_scan(lines);
    const YAML::Node document = YAML::Load(lines);
    if (document.IsMap()) return document;
    if (!document.IsDefined() || document.IsNull())
      problems.add(YAML::Mark(), "the file is empty; expected a mapping (key: value)");
    else
      problems.add(document, "expected a mapping (key: value) at the top, found " +
                                 std::string(document.IsSequence() ? "a list" : "text"));
  } catch (const Rejected& rejected) {
    problems.add(rejected.mark, rejected.message);
  } catch (const YAML::Exception& error) {
    problems.add(error.mark, "not valid YAML: " + error.msg);
  }
  return tl::unexpected(problems.error());
}

// YAML allows a lone CR as the end of a line, and yaml-cpp does not.
std::string with_line_feeds(std::string_view text) {
  std::string lines(text);
  for (std::size_t i = 0; i < lines.size(); ++i)
    if (lines[i] == '\r' && lines[i + 1] != '\n') lines[i] = '\n';
  return lines;
}

}  // namespace ernstfall::yaml

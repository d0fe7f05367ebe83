// console: a document in 80 columns.
#include <fmt/core.h>

#include <algorithm>

#include "harness/foundation/core/installed.h"
#include "harness/foundation/core/text.h"
#include "harness/foundation/lang/messages.h"
#include "reports/document.h"
#include "reports/writers/text_width.h"

namespace ernstfall {
namespace {

constexpr std::size_t kPageColumns = 80;
constexpr std::size_t kValueColumn = 27;
constexpr std::size_t kLimitColumn = 60;
constexpr std::size_t kVerdictWidth = 12;

// Wrapped lines of `text` start below its first word.
std::string hanging(const std::string& head, const std::string& text) {
  return wrap(head + text, kPageColumns, display_width(head));
}

std::string indented(std::size_t indent, const std::string& text, std::size_t more = 2) {
  return text.empty() ? text : wrap(std::string(indent, ' ') + text, kPageColumns, indent + more);
}

// As many values per line as fit, so that a number stays with its title.
std::string packed(std::size_t indent, const std::vector<std::string>& values) {
  std::string text;
  std::string line;
  for (const std::string& value : values) {
    if (indent + display_width(line + " · " + value) > kPageColumns)
      text += indented(indent, std::exchange(line, {}));
    line += (line.empty() ? "" : " · ") + value;
  }
  return text + indented(indent, line);
}

// `right` is right-aligned, or on the next line if both do not fit.
std::string spread(const std::string& left, const std::string& right) {
  if (right.empty() || display_width(left + right) + 2 > kPageColumns)
    return indented(0, left) + indented(0, right);
  return pad_right(left, kPageColumns - display_width(right)) + right + "\n";
}

class DocumentConsole {
 public:
  DocumentConsole(bool colour, Language language) : colour_(colour), l_(language) {}

  std::string page(const Document& document) {
    std::string beside;
    std::string below;
    for (const auto& [name, value] : document.about) {
      if (name.empty())
        beside += word(value);
      else
        below += hanging(word(name) + ": ", word(value));
    }
    std::string text = paint(spread(word(document.title), beside), document.title) + below +
                       finding(document.finding);
    for (const Section& section : document.sections) {
      indent_ = section.title.empty() ? 0 : 2;
      std::string content = finding(section.finding);
      for (const Part& part : section.parts) content += std::visit(*this, part);
      // One heading directly below another says nothing new.
      if (!content.empty() && content.front() != '\n')
        text += section.title.empty() ? "\n" : heading(section.title);
      text += content;
    }
    return text;
  }

  std::string operator()(const Paragraph& paragraph) const {
    if (paragraph.text.empty() || paragraph.weight != Weight::alarm)
      return indented(indent_, word(paragraph.text), 0);
    return indented(indent_, "! " + word(paragraph.text));
  }

  std::string operator()(const Items& list) const {
    std::string text;
    int number = 0;
    for (const Cell& item : list.items)
      text += list.numbered ? hanging(fmt::format("  {}. ", ++number), cell(item)) : line(2, item);
    return titled(list.title, text);
  }

  std::string operator()(const Commands& commands) const {
    return "  " + word(commands.title) + ":\n    " + join(commands.lines, "\n    ") + "\n";
  }

  std::string operator()(const Table& table) const {
    if (table.folded) return {};
    if (table.is_grid) return titled(table.title, grid(table));
    std::string text;
    for (const std::vector<Cell>& cells : table.rows)
      text += (table.is_main && !text.empty() ? "\n" : "") + row(table, cells);
    return titled(table.title, text);
  }

  std::string operator()(const Cards& cards) const {
    std::string text;
    for (const Cards::Card& card : cards.cards)
      text += figure(word(card.label), card.in_one_line(), card.limit);
    return text;
  }

  std::string operator()(const Bars& bars) const {
    std::string text;
    for (const Bars::Bar& bar : bars.bars)
      text += figure("  " + word(bar.who), bar.value, bar.note);
    return titled(bars.title, text);
  }

  std::string operator()(const Facts& facts) const {
    std::string text;
    for (const auto& [name, value] : facts.facts)
      text += indented(2, word(name) + ": " + word(value));
    return text;
  }

  // Three columns, unless there are lines below them, which need the room.
  std::string operator()(const Conclusions& all) const {
    std::size_t word_width = 0;
    std::size_t name_width = 0;
    bool has_lines = false;
    for (const Conclusion& one : all.conclusions) {
      word_width = std::max(word_width, display_width(word(one.word)) + 4);
      name_width = std::max(name_width, display_width(word(one.name)) + 2);
      has_lines = has_lines || !one.lines.empty();
    }
    std::string text;
    for (const Conclusion& one : all.conclusions) {
      const std::string head = pad_right("  " + word(one.word), word_width);
      if (has_lines && !text.empty()) text += "\n";
      text += paint(has_lines
                        ? hanging(head, word(one.name) + ": " + word(one.message))
                        : hanging(head + pad_right(word(one.name), name_width), word(one.message)),
                    one.word, one.tone);
      for (const Cell& more : one.lines) text += line(word_width, more);
    }
    return titled(all.title, text);
  }

  std::string operator()(const Drawing&) const { return {}; }
  std::string operator()(const Picture&) const { return {}; }

 private:
  // Before the layout, because the program's path changes the length of a line.
  std::string word(const Text& text) const { return as_usable_here(say(l_, text)); }

  // Colours the first `part` in `text`. Comes after the layout, because escape codes have no width.
  std::string paint(std::string text, const Text& part, Tone tone = Tone::none) const {
    const std::string shown = word(part);
    const std::size_t at = text.find(shown);
    if (!colour_ || at == std::string::npos) return text;
    const char* const code = tone == Tone::none    ? ""
                             : tone == Tone::good  ? ";32"
                             : tone == Tone::bad   ? ";31"
                             : tone == Tone::alarm ? ";37;41"
                                                   : ";33";
    return text.replace(at, shown.size(), fmt::format("\x1b[1{}m{}\x1b[0m", code, shown));
  }

  std::string heading(const Text& title) const {
    const std::string text = word(title);
    const bool is_sentence = text.ends_with('.') || text.find(": ") != std::string::npos;
    return "\n" + paint(indented(0, is_sentence ? text : text + ":"), title);
  }

  std::string titled(const Text& title, const std::string& content) const {
    return title.empty() || content.empty() ? content : heading(title) + content;
  }

  std::string finding(const Finding& finding) const {
    if (finding.tone == Tone::none) return {};
    const bool explained = finding.also.empty() && !finding.meaning.empty();
    return paint(explained ? indented(0, word(finding.word) + "   " + word(finding.meaning))
                           : spread(word(finding.word), word(finding.also)),
                 finding.word, finding.tone);
  }

  // "mark text [link] (note; note)"
  std::string cell(const Cell& cell) const {
    std::string text = word(sentences(cell.mark, cell.text));
    for (const Link& link : cell.links)
      text += text.empty() ? word(link.label) : " [" + word(link.label) + "]";
    Text notes;
    for (const Text& note : cell.notes) notes = clauses(notes, note);
    return notes.empty() ? text : text + " (" + word(notes) + ")";
  }

  std::string line(std::size_t indent, const Cell& one) const {
    if (!one.is_command) return indented(indent, cell(one));
    return paint(std::string(indent, ' ') + cell(one) + "\n", one.text);
  }

  // "users cut off              50.3 s ± 0.5 s                   limit 45.0 s"
  std::string figure(const std::string& label, const Text& value, const Text& limit) const {
    const std::string head = pad_right(label + " ", kValueColumn);
    const std::string all = pad_right(head + word(value) + "  ", kLimitColumn) + word(limit);
    if (!limit.empty() && display_width(all) <= kPageColumns) return all + "\n";
    return hanging(head, word(value)) + indented(kValueColumn, word(limit), 0);
  }

  // Aligned columns; the last one takes the room that is left.
  std::string grid(const Table& table) const {
    std::vector<std::size_t> shown;
    for (std::size_t i = 0; i < table.columns.size(); ++i)
      if (table.columns[i].role != Column::page_only) shown.push_back(i);
    const std::size_t last = shown.back();
    shown.pop_back();
    std::vector<std::vector<Cell>> rows = table.rows;
    if (table.shows_titles && !rows.empty()) {
      rows.emplace(rows.begin());
      for (const Column& column : table.columns) rows.front().emplace_back(column.title);
    }
    std::vector<std::size_t> widths(last);
    for (const auto& cells : rows)
      for (const std::size_t i : shown)
        widths[i] = std::max(widths[i], display_width(cell(cells[i])));
    std::string text;
    for (const auto& cells : rows) {
      std::string head = "  ";
      for (const std::size_t i : shown) {
        const std::string value = cell(cells[i]);
        const std::string gap(widths[i] - display_width(value), ' ');
        head += (table.columns[i].number ? gap + value : value + gap) + "  ";
      }
      const std::size_t room = kPageColumns - std::min(kPageColumns, display_width(head) + 1);
      text +=
          hanging(head, table.columns[last].role == Column::detail ? elide(cell(cells[last]), room)
                                                                   : cell(cells[last]));
    }
    return text;
  }

  // No terminal is wide enough for ten columns, so each value comes with its column's title:
  //   ok          users cut off              base 9.2 s · candidate 9.4 s
  //               shift +200 ms · ...
  // A main table's row that needs attention gets a line per value.
  std::string row(const Table& table, const std::vector<Cell>& cells) const {
    const auto column = std::ranges::find(table.columns, Column::verdict, &Column::role);
    const Cell* const verdict = column == table.columns.end()
                                    ? nullptr
                                    : &*(cells.begin() + (column - table.columns.begin()));
    const std::size_t name = verdict == cells.data() ? 1 : 0;
    const std::size_t indent = verdict != nullptr ? kVerdictWidth : 6;
    const bool line_each = table.is_main && verdict != nullptr && verdict->tone != Tone::good;
    std::vector<std::string> values;
    std::vector<std::string> details;
    std::string lines;
    for (std::size_t i = name + 1; i < cells.size(); ++i) {
      const auto& [title, number, role] = table.columns[i];
      const std::string value = cell(cells[i]);
      if (value.empty() || role == Column::verdict || role == Column::page_only) continue;
      const std::string titled =
          title.empty() ? value : word(title) + (table.is_main ? ": " : " ") + value;
      if (line_each)
        lines += indented(indent, titled);
      else
        (role == Column::detail ? details : values).push_back(titled);
    }
    const std::string head = verdict == nullptr ? "  " + cell(cells[name])
                                                : pad_right(word(verdict->text) + " ", indent) +
                                                      cell(with_notes(cells[name], verdict->notes));
    std::string text = pad_right(head + " ", indent + kValueColumn) + join(values, " · ") + "\n";
    if (values.empty() || display_width(text) > kPageColumns + 1)
      text = wrap(head, kPageColumns, indent) + packed(indent, values);
    text += packed(indent, details) + lines;
    return verdict == nullptr ? text : paint(text, verdict->text, verdict->tone);
  }

  bool colour_;
  Language l_;
  std::size_t indent_ = 0;  // of the current section's paragraphs
};

}  // namespace

std::string write_console(const Document& document, bool colour, Language language) {
  return DocumentConsole(colour, language).page(document);
}

}  // namespace ernstfall

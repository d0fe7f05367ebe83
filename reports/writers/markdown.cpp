// markdown: a document for a wiki page or a merge request.
#include <fmt/core.h>

#include "harness/foundation/core/text.h"
#include "harness/foundation/lang/messages.h"
#include "reports/document.h"
#include "reports/writers/markup.h"

namespace ernstfall {
namespace {

class DocumentMarkdown {
 public:
  explicit DocumentMarkdown(Language language) : l_(language) {}

  std::string page(const Document& document) const {
    std::string text = "# " + word(document.title);
    if (document.finding.tone != Tone::none) text += ": " + word(document.finding.word);
    text += "\n\n";
    for (const auto& [name, value] : document.about)
      text += "* " + (name.empty() ? "" : word(name) + ": ") + word(value) + "\n";
    text += meaning(document.finding);
    for (const Section& section : document.sections) {
      std::string parts;
      for (const Part& part : section.parts) parts += std::visit(*this, part);
      const bool found = section.finding.tone != Tone::none;
      if (parts.empty() && !found) continue;
      if (!section.title.empty())
        text += "\n## " + markdown_heading(say(l_, section.title)) +
                (found ? ": " + word(section.finding.word) : "") + "\n";
      text += meaning(section.finding) + parts;
    }
    return text;
  }

  std::string operator()(const Paragraph& paragraph) const {
    if (paragraph.text.empty()) return {};
    const std::string text = word(paragraph.text);
    return paragraph.weight == Weight::alarm ? "\n**" + text + "**\n" : "\n" + text + "\n";
  }

  std::string operator()(const Items& list) const {
    if (list.items.empty()) return {};
    std::string text = heading(list.title) + "\n";
    for (const Cell& item : list.items) text += (list.numbered ? "1. " : "* ") + cell(item) + "\n";
    return text;
  }

  std::string operator()(const Commands& commands) const {
    return heading(commands.title) +
           replace_all("\n" + join(commands.lines, "\n"), "\n", "\n    ") + "\n";
  }

  std::string operator()(const Table& table) const {
    if (table.rows.empty() || table.folded) return {};
    return heading(table.title) + (*this)(Paragraph{table.caption}) + rows(table);
  }

  std::string operator()(const Cards& cards) const {
    std::string text;
    for (const Cards::Card& card : cards.cards) {
      text += "* " + word(card.label) + ": **" + word(card.value) +
              (card.unit.empty() ? "" : " " + word(card.unit)) + "**";
      if (!card.qualifier.empty()) text += " (" + word(card.qualifier) + ")";
      for (const Text* more : {&card.limit, &card.note})
        if (!more->empty()) text += "; " + word(*more);
      text += "\n";
    }
    return text.empty() ? text : "\n" + text;
  }

  std::string operator()(const Bars&) const { return {}; }
  std::string operator()(const Picture&) const { return {}; }
  std::string operator()(const Drawing&) const { return {}; }

  std::string operator()(const Facts& facts) const {
    std::string text;
    for (const auto& [name, value] : facts.facts)
      if (!value.empty()) text += "* " + word(name) + ": " + word(value) + "\n";
    return text.empty() ? text : "\n" + text;
  }

  std::string operator()(const Conclusions& all) const {
    if (all.conclusions.empty()) return {};
    std::string text = heading(all.title);
    text += "\n";
    for (const Conclusion& one : all.conclusions) {
      text += fmt::format("* **{}** {}: {}\n", word(one.word), word(one.name), word(one.message));
      if (one.evidence.rows.empty())
        for (const Cell& line : one.lines) text += "  * " + cell(line) + "\n";
      for (const std::vector<Cell>& row : one.evidence.rows) {
        std::string line;
        for (const Cell& part : row)
          if (const std::string words = cell(part); !words.empty())
            line += (line.empty() ? "" : " · ") + words;
        text += "  * " + line + "\n";
      }
    }
    return text;
  }

 private:
  std::string word(const Text& text) const { return markdown_sentence(say(l_, text)); }
  // Nothing is escaped in it, so that it can be pasted from the file too.
  std::string code(const Text& command) const {
    const std::string text = on_one_line(say(l_, command));
    std::string fence = "`";
    while (text.find(fence) != std::string::npos) fence += '`';
    return fence.size() == 1 ? fence + text + fence : fence + " " + text + " " + fence;
  }
  std::string heading(const Text& title) const {
    return title.empty() ? std::string() : "\n### " + markdown_heading(say(l_, title)) + "\n";
  }
  std::string meaning(const Finding& finding) const {
    if (finding.also.empty()) return (*this)(Paragraph{finding.meaning});
    // A sentence stands on its own, and a phrase explains what precedes it.
    if (const std::string text = word(finding.meaning); text.ends_with('.'))
      return "\n" + text + "\n";
    return "\n**" + word(finding.also) + "** (" + word(finding.meaning) + ")\n";
  }

  std::string rows(const Table& table) const {
    std::string head = "\n|";
    std::string line = "|";
    for (const Column& column : table.columns) {
      head += " " + word(column.title) + " |";
      line += column.number ? "--:|" : "---|";
    }
    std::string text = head + "\n" + line + "\n";
    for (const std::vector<Cell>& row : table.rows) {
      text += "|";
      for (const Cell& one : row) text += " " + cell(one) + " |";
      text += "\n";
    }
    return text;
  }

  // Places within a page are those of its HTML.
  std::string link(const Link& link) const {
    if (link.target.rfind('#', 0) == 0) return word(link.label);
    return fmt::format("[{}](<{}>)", word(link.label), link.target);
  }

  std::string cell(const Cell& cell) const {
    std::string text = cell.mark.empty() ? "" : "**" + word(cell.mark) + "** ";
    text += cell.is_command ? code(cell.text) : word(cell.text);
    std::string more;
    for (const Link& one : cell.links) more += (more.empty() ? "" : ", ") + link(one);
    if (!more.empty()) text += (text.empty() ? "" : " ") + more;
    std::string notes;
    for (const Text& note : cell.notes) notes += (notes.empty() ? "" : "; ") + word(note);
    return notes.empty() ? text : text + " (" + notes + ")";
  }

  Language l_;
};

}  // namespace

std::string write_markdown(const Document& document, Language language) {
  return DocumentMarkdown(language).page(document);
}

}  // namespace ernstfall

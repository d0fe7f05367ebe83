// document: what a page says, whatever its format and its language.
//
//   report -> pages/ -> Document -> writers/ -> HTML, Markdown or plain text
//
// A function in pages/ describes each page once. Only the writers know the formats, and only they
// escape: a text may hold anything that a node printed. Empty parts are left out, with their titles.
#pragma once

#include <filesystem>
#include <optional>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include "harness/foundation/lang/language.h"
#include "harness/foundation/lang/text.h"

namespace ernstfall {

// How something turned out. Never shown by its colour alone: each has a sign, and comes with a word.
enum class Tone { none, good, bad, unclear, between, alarm };

struct Link {
  std::string target;  // see relative_link()
  Text label;
};

struct Cell {
  Text text;
  Tone tone = Tone::none;
  Text mark = {};                // highlighted, before the text
  std::vector<Link> links = {};  // after it
  std::vector<Text> notes = {};  // below it, in small print
  bool is_command = false;       // meant to be pasted, so never wrapped

  // NOLINTNEXTLINE(bugprone-forwarding-reference-overload): a Cell is no Text
  template <typename Words>
  requires std::convertible_to<Words, Text> Cell(Words&& words)  // NOLINT: a text is a cell
      : text(std::forward<Words>(words)) {}
  Cell(Text words, Tone turned_out) : text(std::move(words)), tone(turned_out) {}
  Cell(Link link) { links.push_back(std::move(link)); }  // NOLINT
};

inline Cell with_notes(Cell cell, std::vector<Text> notes) {
  for (Text& note : notes)
    if (!note.empty()) cell.notes.push_back(std::move(note));
  return cell;
}

enum class Weight { usual, lead, small, alarm };
struct Paragraph {
  Text text;
  Weight weight = Weight::usual;
  std::optional<Link> link = {};  // after it; only in HTML
};

struct Items {
  Text title;
  std::vector<Cell> items;
  bool numbered = false;
};

struct Column {
  enum Role {
    plain,
    verdict,    // leads its row on the console
    detail,     // a sentence; on the console below the others, or shortened in a grid
    page_only,  // the console has no room for it
  };
  Text title;
  bool number = false;
  Role role = plain;
};
struct Table {
  Text title;
  std::vector<Column> columns;
  std::vector<std::vector<Cell>> rows = {};
  Text caption = {};
  bool folded = false;        // rarely needed: collapsed until opened
  bool is_main = false;       // each row stands alone: a card on a narrow page
  bool is_grid = false;       // narrow enough to keep its columns on the console
  bool shows_titles = false;  // of a grid's columns, on the console too
};

// Headline numbers.
struct Cards {
  struct Card {
    Text label;
    Text value;              // "1 min 44.4 s ± 0.3 s"
    Text unit = {};          // "of 174"
    Text limit = {};         // "allowed 1 min 00.0 s"
    Text note = {};          // how it was measured; the console has no room for it
    Tone tone = Tone::none;  // by its limit
    Text qualifier = {};     // what the value must not be read without; in every format

    Text in_one_line() const { return with_note(sentences(value, unit), qualifier); }
  };
  std::vector<Card> cards;
};

// Lengths to compare at a glance, where there is room for it: their numbers are in a table, too.
struct Bars {
  struct Bar {
    Text who;
    double length = 0;
    Text value;
    Text note;
  };
  Text title;
  std::vector<Bar> bars;
  std::optional<double> limit = {};
  bool has_long_names = false;
};

// Name and value of things that are looked up.
struct Facts {
  std::vector<std::pair<Text, Text>> facts;
};

// One judgement with its evidence; expanded unless it is good.
struct Conclusion {
  Tone tone = Tone::none;
  Text word;  // "FAIL"
  Text name;
  Text message;
  Table evidence = {};           // too long for the console
  std::vector<Cell> lines = {};  // the gist; pages show it if there is no evidence
};
struct Conclusions {
  Text title = {};
  std::vector<Conclusion> conclusions = {};
};

// Drawn by a script of reports/assets from data of its own; the page holds the same facts in words.
struct Drawing {
  enum class Kind { timeline, curve };
  Kind kind = Kind::timeline;
  std::string json;
  Text caption = {};
};
// An <svg> element, already escaped. Only in HTML.
struct Picture {
  Text title;
  std::string svg;
  Text caption;
};

// Lines to paste into a shell in one piece.
struct Commands {
  Text title;
  std::vector<std::string> lines;
};

using Part = std::variant<Paragraph, Items, Table, Cards, Bars, Facts, Conclusions, Drawing,
                          Picture, Commands>;

struct Finding {
  Tone tone = Tone::none;  // none: there is no finding
  Text word;               // "REGRESSION"
  Text meaning;
  Text also = {};  // "class: BACKUP-LIKE"
};
struct Section {
  Text title;
  std::vector<Part> parts = {};
  Finding finding = {};
  std::string anchor = {};  // links lead here: a chapter, on a page of its own when printed
};
struct Document {
  Text title;
  std::vector<std::pair<Text, Text>> about;  // "base": "runs/before"; the name may be empty
  Finding finding;
  std::vector<Section> sections;
  Text footer;
  bool wide = false;
  bool is_dense = false;
  std::optional<Link> home = {};  // to the status page; only in HTML
};

// `target` as seen from folder `where`, in which the page is; empty: as it is.
std::string relative_link(const std::filesystem::path& target, const std::filesystem::path& where);

std::string write_html(const Document& document, Language language);  // one offline file
std::string write_markdown(const Document& document, Language language);
std::string write_console(const Document& document, bool colour, Language language);  // 80 columns

}  // namespace ernstfall

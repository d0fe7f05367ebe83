// html: a document as one offline page. Text and tables are complete without scripts; only drawings
// need them.
#include <fmt/core.h>

#include <algorithm>

#include "embedded/reports.h"
#include "harness/foundation/lang/messages.h"
#include "reports/document.h"
#include "reports/writers/markup.h"

namespace ernstfall {
namespace {

struct ToneLook {
  std::string_view sign;
  std::string_view badge;  // classes of report.css
  std::string_view verdict;
};

ToneLook look_of(Tone tone) {
  switch (tone) {
    case Tone::good:
      return {"✓", "pass", "pass"};
    case Tone::bad:
      return {"✕", "fail", "violated"};
    case Tone::between:
      return {"–", "unknown", "between"};
    case Tone::alarm:
      return {"⚠", "dirty", "dirty"};
    case Tone::unclear:
    case Tone::none:
      break;
  }
  return {"?", "unknown", "inconclusive"};
}

// A word becomes a badge; a sentence shows its outcome only by colour and symbol.
constexpr std::size_t kMaxBadgeBytes = 48;

class DocumentHtml {
 public:
  explicit DocumentHtml(Language language) : l_(language) {}

  std::string page(const Document& document) const {
    std::string title = say(l_, document.title);
    if (!document.finding.word.empty()) title = say(l_, document.finding.word) + ": " + title;
    std::string html = html_head(title, language_code(l_)) + "<style>";
    const Drawing* const drawing = drawing_of(document);
    if (drawing != nullptr) html += embedded::uplot_package_dist_uPlot_min_css;
    html += embedded::assets_report_css;
    const char* const css = document.wide       ? " class=\"wide\""
                            : document.is_dense ? " class=\"dense\""
                                                : "";
    html += fmt::format("</style></head><body{}><main>", css) + header(document);
    for (const Section& one : document.sections) html += section(one);
    html += "</main><footer>" + sentence(document.footer) + "</footer>";
    if (drawing != nullptr) html += scripts(*drawing);
    return html + "</body></html>\n";
  }

  std::string operator()(const Paragraph& paragraph) const {
    std::string text = sentence(paragraph.text);
    if (paragraph.link) text += (text.empty() ? "" : " ") + link(*paragraph.link);
    if (text.empty()) return {};
    const std::string_view css = paragraph.weight == Weight::lead    ? "why"
                                 : paragraph.weight == Weight::small ? "caption"
                                 : paragraph.weight == Weight::alarm ? "alarm"
                                                                     : "";
    return html_tag("p", css, text);
  }

  std::string operator()(const Items& list) const {
    if (list.items.empty()) return {};
    std::string items;
    for (const Cell& item : list.items) items += "<li>" + cell(item) + "</li>";
    const std::string_view tag = list.numbered ? "ol" : "ul";
    return heading(list.title) + fmt::format("<{0}>{1}</{0}>", tag, items);
  }

  std::string operator()(const Commands& commands) const {
    return heading(commands.title) + html_tag("pre", "", escape_html(join(commands.lines, "\n")));
  }

  std::string operator()(const Table& table) const {
    if (table.rows.empty()) return {};
    const std::string html = table_of(table);
    if (!table.folded) return heading(table.title) + html;
    return "<details><summary>" + word(table.title) + "</summary>" + html + "</details>";
  }

  std::string operator()(const Cards& cards) const {
    std::string html;
    for (const Cards::Card& card : cards.cards) html += card_of(card);
    return html.empty() ? html : html_tag("div", "cards", html);
  }

  std::string operator()(const Bars& bars) const {
    if (bars.bars.empty()) return {};
    double longest = std::max(1.0, bars.limit.value_or(0));
    for (const Bars::Bar& bar : bars.bars) longest = std::max(longest, bar.length);
    std::string line;
    if (bars.limit)
      line = fmt::format("<div class=\"limit-line\" style=\"left:{:.2f}%\"></div>",
                         98 * *bars.limit / longest);
    std::string text = heading(bars.title);
    for (const Bars::Bar& bar : bars.bars)
      text += fmt::format(
          "<div class=\"side{}\"><div class=\"who\">{}</div><div class=\"track\"><div "
          "class=\"bar\" "
          "style=\"width:{:.2f}%\"></div>{}</div><div class=\"how\"><b>{}</b> {}</div></div>",
          bars.has_long_names ? " named" : "", word(bar.who),
          std::clamp(98 * bar.length / longest, 0.4, 98.0), line, word(bar.value), word(bar.note));
    return text;
  }

  std::string operator()(const Facts& facts) const {
    std::string html;
    for (const auto& [name, value] : facts.facts)
      if (!value.empty())
        html += fmt::format("<div><dt>{}</dt><dd>{}</dd></div>", word(name), sentence(value));
    return html.empty() ? html : "<dl>" + html + "</dl>";
  }

  std::string operator()(const Conclusions& all) const {
    if (all.conclusions.empty()) return {};
    std::string html = heading(all.title);
    for (const Conclusion& one : all.conclusions) {
      const std::string head =
          fmt::format("{}<span class=\"name\">{}</span><span class=\"message\">{}</span>",
                      badge(one.tone, one.word), word(one.name), sentence(one.message));
      const std::string body =
          one.evidence.rows.empty() ? (*this)(Items{{}, one.lines}) : table_of(one.evidence);
      if (body.empty())
        html += html_tag("div", "check", head);
      else
        html += fmt::format("<details class=\"check\"{}><summary>{}</summary>{}</details>",
                            one.tone == Tone::good ? "" : " open", head, body);
    }
    return html;
  }

  std::string operator()(const Drawing& drawing) const {
    if (!embedded::uplot_package_dist_uPlot_iife_min_js.empty()) return canvas(drawing);
    // The timeline is drawn by our own script, and only lacks its chart of latency.
    return (drawing.kind == Drawing::Kind::curve ? "" : canvas(drawing)) +
           small(Msg::page_no_charts);
  }

  std::string canvas(const Drawing& drawing) const {
    if (drawing.kind == Drawing::Kind::curve)
      return "<div id=\"curve\"></div><noscript><p class=\"caption\">" +
             word(Msg::suite_curve_noscript) + "</p></noscript>" + small(drawing.caption);
    std::string buttons;
    for (const auto& [range, label] : {std::pair{"all", Msg::page_whole_run},
                                       {"outage", Msg::page_outage},
                                       {"fault", Msg::col_fault}})
      buttons +=
          fmt::format("<button type=\"button\" data-range=\"{}\">{}</button>", range, word(label));
    return fmt::format(
               "<div class=\"tools\" hidden><span class=\"buttons\">{}</span><span "
               "class=\"hint\">{}</span></div><div id=\"timeline\"></div><div id=\"readout\" "
               "class=\"readout\" aria-live=\"off\"></div><noscript><p "
               "class=\"caption\">{}</p></noscript>",
               buttons, word(Msg::page_hint), word(Msg::page_noscript)) +
           small(drawing.caption);
  }

  std::string operator()(const Picture& picture) const {
    return heading(picture.title) + picture.svg + small(picture.caption);
  }

 private:
  std::string word(const Text& text) const { return escape_html(say(l_, text)); }
  std::string sentence(const Text& text) const { return html_sentence(say(l_, text)); }
  std::string link(const Link& link) const {
    return fmt::format("<a href=\"{}\">{}</a>", escape_html(link.target), word(link.label));
  }
  std::string small(const Text& text) const { return (*this)(Paragraph{text, Weight::small}); }
  std::string heading(const Text& title) const {
    return title.empty() ? std::string() : "<h3>" + word(title) + "</h3>";
  }

  // Sentences of a wide table keep a width that can be read; the table scrolls then.
  static std::string_view css_of(const Column& column) {
    return column.number                   ? " class=\"n\""
           : column.role == Column::detail ? " class=\"sentence\""
                                           : "";
  }

  std::string table_of(const Table& table) const {
    std::string head;
    bool titled = false;
    for (const Column& column : table.columns) {
      titled = titled || !column.title.empty();
      head += fmt::format("<th scope=\"col\"{}>{}</th>", css_of(column), word(column.title));
    }
    std::string rows;
    for (const std::vector<Cell>& row : table.rows) {
      std::string cells;
      for (std::size_t i = 0; i < row.size(); ++i) {
        const Column& column = table.columns[i];
        if (table.is_main && i == 0) {
          cells += "<th scope=\"row\">" + cell(row[i]) + "</th>";
          continue;
        }
        // A narrow page shows the column's name beside each value.
        const std::string label =
            table.is_main ? " data-label=\"" + word(column.title) + "\"" : std::string();
        cells += fmt::format("<td{}{}>{}</td>", css_of(column), label, cell(row[i]));
      }
      rows += "<tr>" + cells + "</tr>";
    }
    return fmt::format(
        "<div class=\"scroll{}\"><table>{}{}<tbody>{}</tbody></table></div>",
        table.is_main ? " main" : "",
        table.caption.empty() ? "" : "<caption>" + sentence(table.caption) + "</caption>",
        titled ? "<thead><tr>" + head + "</tr></thead>" : "", rows);
  }

  // The margin after a time is small print.
  std::string card_of(const Cards::Card& card) const {
    std::string value = word(card.value);
    std::string unit = word(card.unit);
    if (const std::size_t margin = value.find("±"); margin != std::string::npos && margin > 0) {
      unit = value.substr(margin) + " " + unit;
      value.resize(margin);
    }
    std::string html = html_tag("div", "label", word(card.label)) + "<div class=\"value\">" + value;
    if (!unit.empty()) html += " <small>" + unit + "</small>";
    html += "</div>";
    if (!card.qualifier.empty()) html += html_tag("div", "qualifier", word(card.qualifier));
    if (!card.limit.empty()) {
      const std::string sign = card.tone == Tone::none
                                   ? ""
                                   : fmt::format("<b class=\"sign\" aria-hidden=\"true\">{}</b> ",
                                                 look_of(card.tone).sign);
      html += html_tag("div", "limit", sign + word(card.limit));
    }
    if (!card.note.empty()) html += html_tag("div", "note", sentence(card.note));
    const std::string_view css = card.tone == Tone::none ? "plain" : look_of(card.tone).badge;
    return fmt::format("<div class=\"card {}\">{}</div>", css, html);
  }

  std::string badge(Tone tone, const Text& text) const {
    const std::string shown = word(text);
    const ToneLook look = look_of(tone);
    return fmt::format("<span class=\"{} {}\"><b aria-hidden=\"true\">{}</b>&nbsp;{}</span>",
                       shown.size() > kMaxBadgeBytes ? "said" : "badge", look.badge, look.sign,
                       shown);
  }

  std::string cell(const Cell& cell) const {
    std::string html = cell.mark.empty() ? "" : "<b>" + word(cell.mark) + "</b> ";
    html += cell.is_command           ? html_tag("code", "", word(cell.text))
            : cell.tone == Tone::none ? sentence(cell.text)
                                      : badge(cell.tone, cell.text);
    std::string links;
    for (const Link& one : cell.links) links += (links.empty() ? "" : ", ") + link(one);
    if (!links.empty()) html += (html.empty() ? "" : " ") + links;
    for (const Text& note : cell.notes) html += html_tag("span", "note", sentence(note));
    return html;
  }

  std::string finding(const Finding& finding) const {
    if (finding.tone == Tone::none) return {};
    const std::string also =
        finding.also.empty() ? "" : html_tag("span", "class", word(finding.also));
    return fmt::format(
        "<div class=\"verdicts\"><span class=\"verdict {}\">{}</span>{}<span "
        "class=\"meaning\">{}</span></div>",
        look_of(finding.tone).verdict, word(finding.word), also, sentence(finding.meaning));
  }

  std::string header(const Document& document) const {
    std::string about;
    for (const auto& [name, value] : document.about)
      about += (about.empty() ? " " : " · ") + (name.empty() ? "" : word(name) + " ") + word(value);
    if (document.home) about += " · " + link(*document.home);
    return html_tag("header", "",
                    html_tag("div", "brand", "<b>Ernstfall</b>" + about) +
                        html_tag("h1", "", word(document.title)) + finding(document.finding));
  }

  std::string section(const Section& section) const {
    std::string parts;
    for (const Part& part : section.parts) parts += std::visit(*this, part);
    if (parts.empty() && section.finding.tone == Tone::none) return {};
    const std::string title = section.title.empty() ? "" : "<h2>" + word(section.title) + "</h2>";
    const std::string anchor = section.anchor.empty() ? ""
                                                      : fmt::format(" class=\"page\" id=\"{}\"",
                                                                    escape_html(section.anchor));
    return "<section" + anchor + ">" + title + finding(section.finding) + parts + "</section>";
  }

  static const Drawing* drawing_of(const Document& document) {
    for (const Section& section : document.sections)
      for (const Part& part : section.parts)
        if (const auto* drawing = std::get_if<Drawing>(&part)) return drawing;
    return nullptr;
  }

  static std::string scripts(const Drawing& drawing) {
    std::string html =
        "<script type=\"application/json\" id=\"data\">" + drawing.json + "</script>";
    html += "<script>/*!\nuPlot\n";
    html += embedded::uplot_package_LICENSE;
    html += "*/\n";
    html += embedded::uplot_package_dist_uPlot_iife_min_js;
    html += "</script><script>";
    html += drawing.kind == Drawing::Kind::curve ? embedded::assets_threshold_js
                                                 : embedded::assets_report_js;
    return html + "</script>";
  }

  Language l_;
};

}  // namespace

std::string write_html(const Document& document, Language language) {
  return DocumentHtml(language).page(document);
}

}  // namespace ernstfall

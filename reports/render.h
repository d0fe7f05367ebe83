// render: turns a report into text or files. Nothing is computed here.
//
// A kind of report has a page_of() in pages/ and a render_json() in json/; every format follows.
#pragma once

#include <filesystem>
#include <string>

#include "harness/foundation/core/files.h"
#include "reports/document.h"

namespace ernstfall {

struct Assessment;
struct ClusterStatus;
struct ComparisonReport;
struct GateReport;
struct History;
struct PlanReport;
struct LimitsReport;
struct LintReport;
struct NightReport;
struct Overview;
struct RunReport;
struct RunsReport;
struct StatusOfAll;
struct SuiteReport;
struct TrendReport;

enum class Format { console, markdown, html, json };

struct View {
  Format format = Format::console;
  Language language = Language::english;  // JSON is always English
  bool colour = false;
  bool all = false;                        // on the console: also list the rules that passed
  std::filesystem::path folder = {};       // links are relative to it; empty: unchanged
  const History* history = nullptr;        // a run's samples, for its timeline
  bool one_screen = false;                 // on the console: only a run's answer
  std::filesystem::path status_page = {};  // to link back to; empty: there is none

  // The console shows the answers and leaves the evidence to the pages.
  bool brief() const { return format == Format::console; }
};

Document page_of(const Assessment& assessment, const View& view);
Document page_of(const ComparisonReport& report, const View& view);
Document page_of(const GateReport& gate, const View& view);
Document page_of(const PlanReport& report, const View& view);
Document page_of(const LimitsReport& report, const View& view);
Document page_of(const LintReport& report, const View& view);
Document page_of(const NightReport& night, const View& view);
Document page_of(const RunReport& report, const View& view);
Document page_of(const SuiteReport& report, const View& view);
Document page_of(const ClusterStatus& status, const View& view);
Document first_screen_of(const ClusterStatus& status, const View& view);
Document page_of(const StatusOfAll& all, const View& view);
Document page_of(const RunsReport& report, const View& view);

std::string render_json(const Assessment& assessment, const View& view = {});
std::string render_json(const ComparisonReport& report, const View& view = {});
std::string render_json(const GateReport& gate, const View& view = {});
std::string render_json(const PlanReport& report, const View& view = {});
std::string render_json(const LimitsReport& report, const View& view = {});
std::string render_json(const LintReport& report, const View& view = {});
std::string render_json(const NightReport& night, const View& view = {});
std::string render_json(const Overview& overview, const View& view = {});
std::string render_json(const RunReport& report, const View& view = {});
std::string render_json(const SuiteReport& report, const View& view = {});
std::string render_json(const TrendReport& trend, const View& view = {});
std::string render_json(const ClusterStatus& status, const View& view = {});  // its trend
std::string render_json(const RunsReport& report, const View& view = {});     // its overview

std::string render_junit(const RunReport& report);
// In Markdown. `taken`: the folders of steps in place, which get only their rollback.
std::string render_instructions(const PlanReport& report, Language language,
                                const std::vector<std::string>& taken = {});
std::string render_rubric_page();  // for `list rules --markdown`
std::string render_lint_page();    // the reference page of the rules of `check`

std::string write_page(Document page, const View& view);  // in any format but JSON

template <typename Report>
std::string render(const Report& report, const View& view = {}) {
  if (view.format == Format::json) return render_json(report, view) + "\n";
  return write_page(page_of(report, view), view);
}

// Writes STEM.json, STEM.md and STEM.html, each atomically. Returns the path of the last.
template <typename Report>
Result<std::filesystem::path> write_report(const std::filesystem::path& folder,
                                           const std::string& stem, const Report& report,
                                           Language language,
                                           const std::filesystem::path& status_page = {}) {
  ERNSTFALL_CHECK(make_directories(folder));
  std::error_code ec;
  const std::filesystem::path real = std::filesystem::canonical(folder, ec);
  for (const auto& [format, extension] :
       {std::pair{Format::json, ".json"}, {Format::markdown, ".md"}, {Format::html, ".html"}})
    ERNSTFALL_CHECK(write_file_atomic(
        folder / (stem + extension),
        render(
            report,
            {.format = format, .language = language, .folder = real, .status_page = status_page})));
  return real / (stem + ".html");
}

// Writes a run's result.json, junit.xml, report.md and report.html, each atomically.
Status write_reports(const std::filesystem::path& run_folder, const RunReport& report,
                     const History& history, Language language = Language::english,
                     const std::filesystem::path& status_page = {});

}  // namespace ernstfall

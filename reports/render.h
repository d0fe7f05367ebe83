// render: what was found becomes text: pages for people, JSON for machines. Nothing is computed here.
#pragma once

#include <filesystem>
#include <string>
#include <vector>

#include "harness/core/result.h"
#include "harness/lang/language.h"

namespace ernstfall {

struct Assessment;
struct ComparisonReport;
struct History;
struct NightReport;
struct Overview;
struct RunSummary;
struct RunReport;
struct SuiteReport;
struct TrendReport;
enum class SuiteKind;

// JSON is English, whatever the language of the pages is. On the console a page has 80 columns. An
// HTML page is one file that needs no other.

// --- a run ---

std::string render_json(const RunReport& report);  // result.json
std::string render_junit(const RunReport& report);
std::string render_console(const RunReport& report, bool colour,
                           Language language = Language::english);
std::string render_markdown(const RunReport& report, Language language = Language::english);
std::string render_html(const RunReport& report, const History& history,
                        Language language = Language::english);
// result.json, report.html, report.md and junit.xml, each whole or not at all.
Status write_reports(const std::filesystem::path& run_folder, const RunReport& report,
                     const History& history, Language language = Language::english);

// --- repeats of a scenario, or a threshold ---

std::string render_suite_console(const SuiteReport& report, bool colour,
                                 Language language = Language::english);
std::string render_suite_json(const SuiteReport& report);
std::string render_suite_markdown(const SuiteReport& report, Language language = Language::english);
std::string render_suite_html(const SuiteReport& report, Language language = Language::english);
// suite.json, suite.md and suite.html; of a threshold threshold.json, threshold.md, threshold.html.
Status write_suite_reports(const std::filesystem::path& folder, const SuiteReport& report,
                           Language language = Language::english);
std::filesystem::path suite_html_path(const std::filesystem::path& folder, SuiteKind kind);

// --- a comparison ---

std::string render_comparison_console(const ComparisonReport& report, bool colour,
                                      Language language = Language::english);
std::string render_comparison_markdown(const ComparisonReport& report,
                                       Language language = Language::english);
std::string render_comparison_json(const ComparisonReport& report);
std::string render_comparison_html(const ComparisonReport& report,
                                   Language language = Language::english);

// --- many runs on one page ---

std::string render_overview_console(const Overview& overview, Language language, bool colour);
// Links and folders are relative to folder `where`; empty: as they are.
std::string render_overview_markdown(const Overview& overview, Language language,
                                     const std::filesystem::path& where = {});
std::string render_overview_html(const Overview& overview, Language language,
                                 const std::filesystem::path& where = {});
// docs/reference/overview-json.md
std::string render_overview_json(const Overview& overview, const std::filesystem::path& where = {});
// overview.html, overview.md and overview.json, each whole or not at all.
Status write_overview(const std::filesystem::path& folder, const Overview& overview,
                      Language language);

// --- a night ---

std::string render_night_json(const NightReport& night);  // docs/reference/night-json.md
Result<NightReport> parse_night(const std::string& text, const std::filesystem::path& night_folder);
std::string render_night_html(const NightReport& night, Language language);
std::string render_night_markdown(const NightReport& night, Language language);
std::string render_night_console(const NightReport& night, Language language, bool colour);
// A line, and a few more: for who is told.
std::string night_title(const NightReport& night, Language language);
std::string night_text(const NightReport& night, Language language);
// night.json, night.html and night.md, each whole or not at all.
Status write_night(const std::filesystem::path& night_folder, const NightReport& night,
                   Language language);
// In the text format of Prometheus, without timestamps. `past`: all runs, those of the night too.
std::string render_night_metrics(const NightReport& night, const std::vector<RunSummary>& past);
// FOLDER/ernstfall-CLUSTER.prom, whole or not at all: the node exporter reads it at any time.
Status write_night_metrics(const std::filesystem::path& folder, const NightReport& night,
                           const std::vector<RunSummary>& past);

// --- many nights ---

std::string render_trend_console(const TrendReport& trend, Language language, bool colour);
std::string render_trend_markdown(const TrendReport& trend, Language language);
std::string render_trend_html(const TrendReport& trend, Language language);
std::string render_trend_json(const TrendReport& trend);  // docs/reference/trend-json.md

// --- the class of a cluster ---

std::string render_assessment_console(const Assessment& assessment, Language language, bool colour);
std::string render_assessment_markdown(const Assessment& assessment, Language language);
// Links to the runs' own pages are relative to folder `where`; empty: the folders as they are.
std::string render_assessment_html(const Assessment& assessment, Language language,
                                   const std::filesystem::path& where = {});
std::string render_assessment_json(const Assessment& assessment);
std::string render_rubric_page();  // docs/reference/rubric.md

}  // namespace ernstfall

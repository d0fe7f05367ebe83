// language_test: both languages are whole, and a German report holds no English sentence.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <regex>
#include <set>

#include "harness/foundation/core/lists.h"
#include "harness/foundation/core/text.h"
#include "harness/foundation/lang/messages.h"
#include "reports/render.h"
#include "reports/writers/text_width.h"
#include "tests/mocks/marked_words.h"
#include "tests/mocks/message_pieces.h"
#include "tests/mocks/synthetic_assessment.h"
#include "tests/mocks/synthetic_runs.h"

namespace ernstfall {
namespace {

std::multiset<std::string> places_of(std::string_view text) {
  static const std::regex kPlace(R"(\{[^}]*\})");
  std::multiset<std::string> places;
  // A plural form is no place of its own, but must belong to one.
  static const std::regex kPlural(R"(\{([0-9]|[a-z_]+)\|[^|{}]+\|[^|{}]+\})");
  const std::string whole(text);
  for (std::sregex_iterator it(whole.begin(), whole.end(), kPlural), end; it != end; ++it)
    EXPECT_THAT(whole, testing::HasSubstr("{" + it->str(1) + "}"));
  const std::string owned = std::regex_replace(whole, kPlural, "");
  for (std::sregex_iterator it(owned.begin(), owned.end(), kPlace), end; it != end; ++it)
    places.insert(it->str());
  return places;
}

TEST(Messages, OneIsSingular) {
  EXPECT_EQ(Text(Msg::status_seen_ago, {CountValue{1}}), "Seen 1 day ago.");
  EXPECT_EQ(Text(Msg::status_seen_ago, {CountValue{0}}), "Seen 0 days ago.");
  EXPECT_EQ(say(Language::german, {Msg::status_seen_ago, {CountValue{1000}}}),
            "Vor 1.000 Tagen festgestellt.");
}

TEST(Messages, NamedPlacesFollowTheOrderOfTheEnglishSentence) {
  const Text tightest(Msg::status_runs_out_first, {"{disk}", "prod", "9"});
  EXPECT_EQ(tightest, "Closest to its limit is the {disk} on prod, with 9 used.");
  EXPECT_THAT(say(Language::german, tightest), testing::HasSubstr("auf prod: {disk}, zu 9"));
  EXPECT_THAT(Text(Msg::risk_no_start, {CountValue{1}, CountValue{3}}).english(),
              testing::HasSubstr("1 of 3 power cuts"));
}

TEST(Messages, EveryShippedScenarioHasAGermanTitle) {
  const std::regex title_line(R"(\ntitle: "?([^"\n]+))");
  std::size_t titles = 0;
  for (const auto& file : std::filesystem::directory_iterator("scenarios")) {
    const std::string text = "\n" + read_file(file.path()).value_or("");
    std::smatch found;
    if (!std::regex_search(text, found, title_line)) continue;
    ++titles;
    EXPECT_EQ(scenario_title(found[1]), found.str(1));
    EXPECT_NE(say(Language::german, scenario_title(found[1])), found.str(1));
  }
  EXPECT_GT(titles, 60U);
  EXPECT_EQ(say(Language::german, scenario_title("my own box hangs")), "my own box hangs");
}

TEST(Messages, BothLanguagesHaveEverySentenceWithTheSamePlaces) {
  std::set<std::string_view> names;
  for (const MessageEntry& entry : all_messages()) {
    EXPECT_FALSE(entry.english.empty()) << entry.name;
    EXPECT_FALSE(entry.german.empty()) << entry.name;
    const auto english = places_of(entry.english);
    EXPECT_EQ(english, places_of(entry.german)) << entry.name;
    for (const std::string& place : english)
      EXPECT_TRUE(std::regex_match(place, std::regex(R"(\{([0-9]|[a-z_]+)\})")))
          << entry.name << place;
    EXPECT_TRUE(names.insert(entry.name).second) << entry.name;
  }
}

TEST(Messages, NumbersAreWrittenAsTheLanguageDoes) {
  EXPECT_EQ(duration_in(Language::german, 341'200), "5\u00a0min\u00a041,2\u00a0s");
  EXPECT_EQ(count_in(Language::german, 1'204), "1.204");
  EXPECT_EQ(outage_in(Language::german, {103'900, 104'100, true}),
            "1\u00a0min\u00a044,0\u00a0s\u00a0±\u00a00,1\u00a0s");
  EXPECT_EQ(outage_in(Language::english, {103'900, 104'100, true}), "1 min 44.0 s ± 0.1 s");
  EXPECT_EQ(outage_in(Language::german, {30'000, std::nullopt, true}),
            "mindestens 30,0\u00a0s, nicht wiederhergestellt");
  EXPECT_EQ(outage_in(Language::german, {}), "unbekannt");
  EXPECT_FALSE(parse_language("fr"));
}

// As one line: the console wraps.
std::string flat(const std::string& text) {
  static const std::regex kSpace("[ \\n]+");
  return std::regex_replace(text, kSpace, " ");
}

std::vector<std::string> english_in(const std::string& text) {
  std::vector<std::string> found;
  const std::string line = flat(text);
  for (const MessageEntry& entry : all_messages()) {
    const std::string piece = longest_piece_of(entry.english);
    if (piece.size() < 12 || entry.german.find(piece) != std::string_view::npos) continue;
    if (line.find(piece) != std::string::npos) found.push_back(std::string(entry.name));
  }
  return found;
}

TEST(Messages, GermanAssessmentHoldsNoEnglishSentence) {
  const std::vector<MadeUpRun> homelab = mocks::homelab_runs();
  std::vector<MadeUpRun> broken = mocks::recovering_runs();
  broken[0].report.verdict = RunVerdict::inconclusive;
  broken[1].report.rpo.lost = 3;
  broken.erase(broken.begin() + 2);
  for (const auto& runs : {homelab, broken}) {
    const auto assessment = assess_runs(rows_of(runs), {30'000.0});
    ASSERT_TRUE(assessment);
    // The search finds what it has to find.
    EXPECT_GE(english_in(render(*assessment, {Format::markdown})).size(), 20U);
    for (const std::string& text : {render(*assessment, {Format::console, Language::german}),
                                    render(*assessment, {Format::markdown, Language::german}),
                                    render(*assessment, {Format::html, Language::german})}) {
      EXPECT_THAT(english_in(text), testing::IsEmpty());
    }
  }
}

// Every report of a run, as a reader gets it.
std::vector<std::string> run_reports(const mocks::RunWithSettings& run, Language language) {
  AssembleInput input{run.history, run.cluster, run.scenario, 71, false, "", mocks::sibling()};
  input.settings = run.settings;
  const RunReport report = assemble(input);
  return {render(report, {Format::console, language}), render(report, {Format::markdown, language}),
          render(report, {.format = Format::html, .language = language, .history = &run.history})};
}

TEST(Messages, AReportOfARunSaysNothingThatCannotBeSaidInGerman) {
  for (const auto& [name, run] : mocks::runs_of_every_kind())
    for (const std::string& text : run_reports(run, Language::marked))
      EXPECT_THAT(mocks::unmarked_words(text), testing::IsEmpty()) << name;
}

// Planted: one sentence that is not in the catalogue.
TEST(Messages, ASentenceThatNobodyTranslatedIsFound) {
  mocks::SyntheticRun run = mocks::kill_prod();
  AssembleInput input{run.history, run.cluster, run.scenario, 71, false, "", {}};
  RunReport report = assemble(input);
  report.why = "Somebody forgot to translate this.";
  for (const std::string& text :
       {render(report, {Format::console, Language::marked}),
        render(report, {Format::markdown, Language::marked}),
        render(report,
               {.format = Format::html, .language = Language::marked, .history = &run.history})})
    EXPECT_THAT(mocks::unmarked_words(text), testing::Contains("forgot"));
}

TEST(Messages, GermanReportOfARunHoldsNoEnglishSentence) {
  for (const auto& [name, run] : mocks::runs_of_every_kind()) {
    EXPECT_GE(english_in(run_reports(run, Language::english)[1]).size(), 5U) << name;
    for (const std::string& text : run_reports(run, Language::german))
      EXPECT_THAT(english_in(mocks::own_text(text)), testing::IsEmpty()) << name;
  }
}

TEST(Messages, TheLanguageOfThePageIsStated) {
  const mocks::RunWithSettings run{mocks::kill_prod(), {}};
  EXPECT_THAT(run_reports(run, Language::german)[2], testing::HasSubstr("<html lang=\"de\">"));
  EXPECT_THAT(run_reports(run, Language::english)[2], testing::HasSubstr("<html lang=\"en\">"));
  EXPECT_THAT(run_reports(run, Language::english)[2],
              testing::Not(testing::HasSubstr("\"words\"")));
}

TEST(Messages, FitsEightyColumnsInGermanToo) {
  for (const auto& [name, run] : mocks::runs_of_every_kind())
    for (const std::string& line : split(run_reports(run, Language::german)[0], '\n'))
      EXPECT_LE(display_width(line), 80U) << name << line;
}

TEST(Recorded, OurOwnClausesAreTranslatedAmongForeignOnes) {
  const Text said("df: 0 bytes available; dd: I/O error; SSH: no connection within 2.0 s");
  EXPECT_EQ(say(Language::german, said),
            "df: 0 Bytes frei; dd: I/O error; SSH: keine Verbindung binnen 2,0\u00a0s");
  EXPECT_EQ(say(Language::german, Text("{0} {x} is gone")), "{0} {x} ist entfernt");
}

// A line that ends with such a sentence gives it to the harness, and not to a file or a pipe.
TEST(Recorded, EveryProofOfAFaultHasItsGerman) {
  const std::regex proof(R"re(\bsay "(.*?)"(; (exit|return) 0; (fi|\})| ;;)?$)re");
  const std::regex value(R"(\$\(\(.*?\)\)+|\$\(.*?\)|\$\{.*?\}|\$\w+)");
  std::size_t proofs = 0;
  for (const auto& file : std::filesystem::recursive_directory_iterator("harness/execution/faults"))
    for (const std::string& line :
         file.path().extension() == ".sh" ? split(read_file(file).value(), '\n') : Argv()) {
      std::smatch found;
      if (!std::regex_search(line, found, proof)) continue;
      const std::string said =
          std::regex_replace(replace_all(found.str(1), "$unit ", "a.service "), value, "7");
      // What a fault tells before it begins is only printed, and a quote begins another argument.
      if (said.starts_with("price ") || said.starts_with("keeps-") || contains(said, '"')) continue;
      ++proofs;
      EXPECT_THAT(mocks::english_passages(say(Language::german, Text(said))), testing::IsEmpty())
          << file;
    }
  EXPECT_GT(proofs, 70U);
}

TEST(Recorded, KnownSentencesAreSaidInGermanAndAllElseIsQuoted) {
  const auto german = [](const std::string& text) { return say(Language::german, recorded(text)); };
  EXPECT_EQ(german("stopped by the user"), "vom Benutzer angehalten");
  EXPECT_EQ(
      german("stopped by a guard: service_down_for: no service probe was answered for 20.5 s"),
      "von einer Abbruchbedingung angehalten: service_down_for: 20,5\u00a0s lang wurde "
      "keine Dienst-Sonde beantwortet");
  EXPECT_EQ(german("no answer in 2 s"), "keine Antwort in 2\u00a0s");
  EXPECT_EQ(german("reset 10.0.0.1 from inside"), "10.0.0.1 von innen zurücksetzen");
  EXPECT_EQ(german("no answer in "), "no answer in ");
  EXPECT_EQ(german("dd: No space left on device"), "dd: No space left on device");
  EXPECT_EQ(german(""), "");
  for (const MessageEntry& entry : all_messages())
    EXPECT_EQ(recorded(std::string(entry.english)).english(), entry.english);
}

}  // namespace
}  // namespace ernstfall

// night_words: the sentences that a night's page and its notifications share.
#pragma once

#include <vector>

#include "harness/analysis/night/night.h"
#include "reports/document.h"

namespace ernstfall {

// What the rehearsal found, or why it was not possible; empty if there was none.
Text night_rehearsal_text(const NightReport& night);
Text night_name(const NightReport& night);
Tone tone_of(NightOutcome outcome);
// "users are cut off"; empty if there is no service.
Text night_users_text(const NightReport& night);
Text night_users_evidence(const NightReport& night);
Text night_loss_text(const RunSummary& run);  // "5 test files lost in kill-prod"
Text night_users_sentence(const NightReport& night);
std::vector<Text> night_new_risks(const NightReport& night);
Finding night_finding(const NightReport& night);
Text night_headline(const NightReport& night);
// Why it ended early, or never began; empty: it did neither.
Text night_ended_text(const NightReport& night);
Text change_text(const SettingChange& change);  // "drbd@prod: 9.2.10 became 9.2.11"
// "kill-prod: accepted until ..."; empty if nothing was accepted, or it is among the news.
Text standing_acceptance(const NightRun& run);
enum class NewsFor : std::uint8_t { page, console, message };
std::vector<Text> night_news_texts(const NightReport& night, NewsFor place);
// The errors of `check`. `brief` cuts long lists.
std::vector<Text> night_error_texts(const NightReport& night, bool brief);
// The same, and what it could not judge.
std::vector<Text> night_check_texts(const NightReport& night, bool brief);
// Why a run's result is missing or partial; else empty.
Text no_answer_text(const RunSummary& run);

std::vector<Text> recorded_lines(const Text& text);

}  // namespace ernstfall

// night: a night's result: what ran, what is new since the previous night, what did not run.
//
//   runs one after the other -> NightReport -> night.json, night.html, console, notifications
//
// A night's folder, RUNS/TIME-night, is written before its first run, so that even for a night that
// was killed it says how far it got.
#pragma once

#include <array>
#include <filesystem>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "harness/analysis/night/news.h"
#include "harness/analysis/night/plan.h"
#include "harness/analysis/risks/risk.h"
#include "harness/analysis/table/select.h"
#include "harness/execution/facts/users.h"
#include "harness/foundation/core/exit_code.h"
#include "harness/foundation/lang/messages.h"
#include "harness/foundation/lang/named.h"

namespace ernstfall {

// Covers all runs; one that is no worse than the owner accepted is good. `slower`: as expected, but
// recoveries take longer than they used to, or now wait for the test. `unwell`: the cluster was not
// fit for a test, which is not a test failure. `idle`: nothing ran, for a reason that says nothing
// about the cluster. Ordered from best to worst.
enum class NightOutcome { good, slower, idle, inconclusive, unwell, violated, dirty };
inline constexpr std::array<Named<NightOutcome>, 7> kNightOutcomes{{
    {NightOutcome::good, "good", Msg::ni_word_good},
    {NightOutcome::slower, "slower", Msg::trend_word_slower},
    {NightOutcome::idle, "idle", Msg::ni_word_idle},
    {NightOutcome::inconclusive, "inconclusive", Msg::verdict_inconclusive},
    {NightOutcome::unwell, "unwell", Msg::ni_word_unwell},
    {NightOutcome::violated, "violated", Msg::verdict_violated},
    {NightOutcome::dirty, "dirty", Msg::verdict_dirty},
}};
inline NameTable<NightOutcome> enum_names(NightOutcome /*outcome*/) {
  return kNightOutcomes;
}

// How a run compares with its scenario's last run that counts.
enum class NightNews { first, same, broke, repaired, unclear };
constexpr auto enum_names(NightNews /*news*/) {
  return std::array{"first", "same", "broke", "repaired", "unclear"};
}

struct NightRun {
  RunSummary run;
  NightNews news = NightNews::unclear;
  std::string since_utc;                     // same outcome since then
  std::optional<OutageValue> outage_before;  // of the last one that counts
  // Since when outages have been longer, if this run confirmed it; else empty.
  std::string longer_since_utc;
  bool can_be_accepted = false;  // it is news, and to_accept() has an entry for it
  // When the cluster last survived this fault, if it no longer does; else empty.
  std::string last_survived_utc = {};
  // Checks that fail, and did not in the scenario's last run that counts. None if it is accepted.
  std::vector<std::string> newly_failed = {};
  Text rehearsed = {};  // `run.rehearsal->summary` in every language; not stored

  bool is_bad() const;  // it has not passed, and is worse than the owner accepted
  bool has_new_loss() const;
};
// A scenario's last two nights were its slowest, so it was rerun and compared.
struct NightDoubt {
  std::string scenario;
  std::size_t runs = 0;               // number of extra runs
  Verdict answer = Verdict::unknown;  // fail: it has become slower
};
struct NightPassedOver {
  std::string scenario;
  NotRun reason = NotRun::not_begun;
  std::string detail;  // message from a node or program; may be empty
};
// A resource that `limits` calls tight or exceeded.
struct NightShortage {
  std::string node;
  std::string resource;
  std::string place;

  News news() const;
};

// An error or a warning of `check`.
struct NightFinding {
  std::string rule;
  std::string node;  // empty: the whole cluster
  bool is_error = false;
  Text what;
  bool is_new = true;
  bool is_stale = false;  // an earlier night found it, and this one could not look
  std::string key = {};   // tells it from the rule's other findings there; empty before 1.4.0

  News news() const;
};

struct NightReport {
  int schema_version = 1;
  std::string night_id;  // the folder's name
  std::string cluster;
  std::string started_utc;
  std::string ended_utc;                              // empty: running, or killed
  NightOutcome outcome = NightOutcome::inconclusive;  // until it has ended
  // Why nothing ran, or why it ended early: one reason for all remaining runs.
  std::optional<NotRun> ended_by;
  Text why;                         // details from a node or the program
  bool was_terminated = false;      // it was stopped by a signal other than that of Ctrl-C
  std::optional<UsersState> users;  // at its end; none: there is no service
  int nights_for_all = 1;
  std::vector<NightRun> runs;  // in run order
  std::vector<NightDoubt> doubts;
  std::vector<NightShortage> shortages;  // bad news, though they leave `outcome` alone
  std::vector<NightShortage> with_room;  // seen to have enough; not stored
  std::string primary;                   // as last seen, perhaps by an earlier night
  Text move;                             // only in the first night that sees another Primary
  bool was_checked = false;
  std::vector<NightFinding> findings;
  std::vector<std::string> unknown_rules;
  Risks risks;                         // all that stand at its end; they leave `outcome` alone
  std::vector<std::string> new_risks;  // the subjects of those that are new or worse
  std::vector<NightPassedOver> passed_over;
  std::vector<SettingChange> changes;  // since the last run before this night
  std::string night_before;            // empty: there is none
  bool night_before_cut = false;       // it was killed, or the machine went down
  std::vector<std::string> finished;   // runs whose pending rest this night has done
  // Recipient -> the bad news that it has received, in this night or an earlier one.
  std::map<std::string, std::vector<News>> told;
  std::vector<std::string> not_told;             // recipients that could not be reached
  std::map<std::string, std::string> heard_utc;  // when each recipient last got a message

  // For the message; not stored.
  std::filesystem::path folder;  // empty: it has none
  std::filesystem::path cluster_file;
  std::optional<ExitCode> failure;  // of an error that has ended it without a result
  std::string run_to_heal;
  bool has_filled_disk = false;  // the result of its last run found no room
  Text first_aid;                // what `check` advises first

  bool are_users_harmed() const { return users && users->are_harmed(); }
};

inline constexpr const char* kNightFile = "night.json";
void json_fields(JsonFields& fields, NightReport& night);
NightReport night_from(const Json& json, const std::filesystem::path& night_folder);

// `past`: the runs before this one, the oldest first.
NightRun night_run(RunSummary run, const std::vector<RunSummary>& past);
std::vector<SettingChange> night_changes(const std::vector<NightRun>& runs,
                                         std::span<const RunSummary> past);
// Half a day short counts too, because nights do not begin at the same minute.
bool have_days_passed(int days, const std::string& since_utc, const std::string& now_utc);
// Whether a night that begins now may run more than the rehearsal.
bool faults_are_due(NightsConfig::Faults allowed, const std::vector<NightReport>& nights,
                    const std::string& now_utc);
// The night's rehearsal found that the standby could not take over.
bool standby_failed(const NightReport& night);
// The rules of `check` that found an error in this night.
std::vector<std::string> rules_with_errors(const NightReport& night);
// Nothing ran because nothing was due.
bool is_night_off(const NightReport& night);
// No run reached its end, although one was due.
bool has_tested_nothing(const NightReport& night);
// Ctrl-C: whoever pressed it knows.
bool was_stopped_by_hand(const NightReport& night);
// Sets `outcome` by what ran and what ended it.
void judge_night(NightReport& night);
// For a night that never wrote its end.
void judge_killed_night(NightReport& night, const Text& why);
// Scenarios that this night confirmed to be slower.
std::vector<std::string> slower_scenarios(const NightReport& night);
// Those whose fault the cluster used to survive, and no longer does.
std::vector<std::string> no_longer_survived(const NightReport& night);
// Sets `risks` and `new_risks`.
void take_risks(NightReport& night, Risks risks);
// Those that a night tells as risks, because neither its findings nor its shortages do.
bool is_news(const Risk& risk);
std::vector<News> bad_news(const NightReport& night);  // sorted
ExitCode exit_code_for(const NightReport& night);

}  // namespace ernstfall

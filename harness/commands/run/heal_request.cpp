// heal_request: opens the run or cluster that is to be healed, and prints what was done.
#include "harness/commands/run/heal_request.h"

#include <fmt/core.h>

#include <cstdio>
#include <nlohmann/json.hpp>

#include "harness/commands/check/first_aid.h"
#include "harness/commands/launch/signals.h"
#include "harness/commands/night/night_tell.h"
#include "harness/commands/results/status_page.h"
#include "harness/execution/run/recovery/heal.h"
#include "harness/execution/run/run_folder.h"
#include "harness/foundation/core/installed.h"
#include "harness/foundation/core/units.h"

namespace ernstfall {
namespace {

Result<HealReport> heal_run_or_cluster(const HealRequest& request) {
  HealOptions heal_options;
  heal_options.say = [](std::string_view text) { fmt::print(stderr, "{}\n", text); };
  heal_options.accept = trim(request.accept.value_or(""));
  if (request.accept && heal_options.accept.empty())
    return fail(Errc::usage, "--accept needs a reason, which is recorded");
  if (!request.cluster.file.empty() || !request.cluster.lab.empty()) {
    if (request.accept)
      return fail(Errc::usage,
                  "--accept needs a run folder, not a cluster: ernstfall heal RUN --accept REASON");
    ERNSTFALL_TRY(const Cluster cluster, open_cluster(request.cluster));
    heal_options.runs_root = request.runs;
    return heal_cluster(cluster, heal_options, stop_on_signals());
  }
  std::error_code ec;
  const auto folder = std::filesystem::canonical(request.run, ec);
  if (ec) return fail_at(Errc::usage, request.run, "no such run folder");
  ERNSTFALL_TRY(const Cluster cluster, load_cluster(folder / "cluster.yaml"));
  ERNSTFALL_CHECK(enter_namespace_of(cluster));
  const std::filesystem::path run = run_to_heal(folder, cluster);
  heal_options.tell = owner_of_run(run);
  heal_options.advise = ask_for_first_aid;
  return heal_run(run, heal_options, stop_on_signals());
}

void print_heal_report(const HealReport& report, const HealRequest& request) {
  if (request.json) {
    const nlohmann::json document{{"schema_version", 1},           {"clean", report.clean()},
                                  {"was_clean", report.was_clean}, {"done", report.done},
                                  {"notes", report.notes},         {"problems", report.problems}};
    fmt::print("{}\n", document.dump(2));
    return;
  }
  if (report.was_clean) fmt::print("nothing to heal\n");
  for (const std::string& done : report.done) fmt::print("done     {}\n", done);
  for (const std::string& note : report.notes) fmt::print("note     not by this run: {}\n", note);
  for (const std::string& problem : report.problems)
    fmt::print("PROBLEM  {}\n", as_usable_here(problem));
  if (report.may_be_accepted)
    fmt::print("to keep it as it is: {} --accept REASON\n",
               as_usable_here("ernstfall heal " + shell_quote_word(request.run)));
  if (!report.was_clean) fmt::print("{}\n", report.clean() ? "clean" : "still dirty");
}

}  // namespace

Result<ExitCode> heal_and_report(const HealRequest& request) {
  ERNSTFALL_TRY(const HealReport report, heal_run_or_cluster(request));
  print_heal_report(report, request);
  if (const auto page = status_page_above(request.run); !page.empty() && !report.was_clean)
    refresh_status(page.parent_path(), read_journal(request.run).value_or(JournalState()).language);
  return report.clean() ? ExitCode::pass : ExitCode::dirty;
}

Status run_keeper(const KeeperRequest& request) {
  ERNSTFALL_TRY(const Nanos timeout, parse_duration(request.timeout));
  const TellOwner tell = owner_of_run(request.run);
  // Unlike fmt::print, this does not throw when the disk of the log is full.
  const auto say = [](std::string_view text) {
    (void)std::fputs(fmt::format("{} supervisor: {}\n", format_utc(wall_now()), text).c_str(),
                     stdout);
    (void)std::fflush(stdout);
  };
  const std::string file = read_journal(request.run).value_or(JournalState()).cluster_file;
  if (const auto cluster = load_cluster(file)) remember_secrets(*cluster);
  return keep_run(request.run, timeout, {.say = say, .tell = tell, .advise = ask_for_first_aid});
}

}  // namespace ernstfall

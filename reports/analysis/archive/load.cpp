// load: assembles a report from a run folder.
#include "reports/analysis/archive/load.h"

#include <algorithm>
#include <nlohmann/json.hpp>
#include <vector>

#include "harness/cluster/cluster.h"
#include "harness/core/lists.h"
#include "harness/lang/messages.h"
#include "harness/lang/stored.h"
#include "reports/analysis/run/stored.h"

namespace ernstfall {
namespace {

namespace fs = std::filesystem;
using Json = nlohmann::json;

struct JournalEnd {
  Text owed;           // pending undo on a node, in words; empty if none
  bool ended = false;  // the harness itself ended the run
  std::vector<Text> pending;
  std::optional<AcceptedResidue> accepted;
};

struct OpenUndo {
  std::int64_t id;
  std::string what;
  Text problem;
  // Before "applying" nothing is touched but what arming leaves on the node; a runbook has no such
  // record.
  bool applied;
  bool armed_there;
  bool pending = false;
};

OpenUndo planned_undo(std::int64_t id, const Json& json) {
  return {
      id, text_of(json, "what"), {}, text_of(json, "stage") != "fault", json.contains("disarm")};
}

Text owed_text(const OpenUndo& undo) {
  const Text what =
      undo.what.empty() ? Text(Msg::owed_undo, {std::to_string(undo.id)}) : recorded(undo.what);
  const Text owed(undo.applied ? Msg::owed_not_undone : Msg::owed_never_applied, {inner(what)});
  return undo.problem.empty() ? owed : with_note(owed, undo.problem);
}

// A line that a crash cut is the last one, and nothing was touched before its flush.
Result<JournalEnd> read_journal_end(const fs::path& path) {
  ERNSTFALL_TRY(const auto records, read_json_lines(path));
  std::vector<OpenUndo> open;
  JournalEnd end;
  for (const Json& json : records) {
    if (text_of(json, "kind") == "run-end") end.ended = true;
    if (text_of(json, "kind") == "accepted")
      end.accepted = {text_of(json, "at"), text_of(json, "reason"), texts_of(json, "differences")};
    if (!json.contains("id") || !json["id"].is_number_integer()) continue;
    const auto id = json["id"].get<std::int64_t>();
    const std::string kind = text_of(json, "kind");
    const auto same = std::ranges::find(open, id, &OpenUndo::id);
    if (same != open.end()) same->pending = flag_of(json, "pending");
    if (kind == "undo-planned" && same == open.end())
      open.push_back(planned_undo(id, json));
    else if ((kind == "applying" || kind == "applied" || kind == "confirmed") && same != open.end())
      same->applied = true;
    else if (kind == "dirty" && same != open.end())
      same->problem = message_at(json, "why");
    else if (kind == "clean" && same != open.end())
      open.erase(same);
  }
  for (const OpenUndo& undo : open)
    if (undo.applied || undo.armed_there) end.owed = clauses(end.owed, owed_text(undo));
  if (std::ranges::all_of(open, &OpenUndo::pending)) end.pending = pluck(open, &OpenUndo::problem);
  return end;
}

}  // namespace

Result<LoadedRun> load_run(const fs::path& run_folder, const Catalogue& catalogue,
                           Siblings* siblings) {
  std::error_code ec;
  if (!fs::is_directory(run_folder, ec))
    return fail_at(Errc::usage, run_folder.string(), "no such run folder");
  ERNSTFALL_TRY(const Cluster cluster, load_cluster(run_folder / "cluster.yaml"));
  ERNSTFALL_TRY(Scenario scenario, load_scenario(run_folder / "scenario.yaml", catalogue));
  ERNSTFALL_TRY(const Json meta, read_json(run_folder / "meta.json"));
  // The copy in the run folder is called scenario.yaml whatever the scenario's own name is.
  if (const std::string name = text_of(meta, "scenario"); !name.empty()) scenario.name = name;
  ERNSTFALL_TRY(History history, read_history(run_folder / "history"));
  ERNSTFALL_TRY(const JournalEnd end, read_journal_end(run_folder / "journal.jsonl"));
  // Killed between two records: nothing in the history itself says that more was to come.
  if (!end.ended && history.damage.empty()) {
    history.truncated = true;
    history.damage = say(Language::english, Msg::rec_harness_ended);
  }
  const auto seed = meta.find("seed");
  // The nodes' settings before the fault; without them, predictions use defaults and say so.
  const auto environment = read_environment(run_folder);
  Siblings own;
  LoadedRun run{{}, std::move(history), std::move(scenario)};
  run.report =
      assemble({run.history, cluster, run.scenario,
                seed != meta.end() && seed->is_number_unsigned() ? seed->get<std::uint64_t>() : 0,
                !end.owed.empty(), end.owed,
                (siblings != nullptr ? *siblings : own)
                    .newest(run_folder, run.scenario.compare_with, cluster.name),
                environment ? *environment : Environment{}});
  run.report.pending = end.pending;
  // A resync that is under way needs no repair.
  if (!end.pending.empty())
    std::erase_if(run.report.next_steps,
                  [](const Text& step) { return step.id == Msg::next_redundancy; });
  run.report.accepted_residue = end.accepted;
  if (const std::string version = text_of(meta, "program_version"); !version.empty())
    run.report.versions.emplace("ernstfall", version);
  return run;
}

Result<RunReport> load_report(const fs::path& run_folder, const Catalogue& catalogue,
                              Siblings* siblings) {
  ERNSTFALL_TRY(LoadedRun run, load_run(run_folder, catalogue, siblings));
  return std::move(run.report);
}

}  // namespace ernstfall

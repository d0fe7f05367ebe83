// rehearsal: any step that found a defect fails it; it passes only if every required step did.
#include "harness/analysis/verdict/rehearsal.h"

#include "harness/execution/faults/fault.h"
#include "harness/foundation/core/json.h"
#include "harness/foundation/core/lists.h"
#include "harness/foundation/history/kinds.h"
#include "harness/foundation/lang/rehearsal_steps.h"
#include "harness/foundation/lang/stored.h"

namespace ernstfall {
namespace rehearsal_check {
namespace {

using nlohmann::json;

struct StepKind {
  const char* name;
  int level;  // of evidence; 0: none
  bool required;
  Msg defect = {};
  Msg advice = {};
};
constexpr int kBlocksLevel = 3;
constexpr std::array<StepKind, 11> kSteps{{
    {"generation", 1, false, Msg::reh_bad_generation, Msg::reh_fix_replica},
    {"verify", 2, false},
    {"blocks", kBlocksLevel, false, Msg::reh_bad_blocks, Msg::reh_fix_blocks},
    {"copy", 0, true},
    {"mount", 4, true, Msg::reh_bad_mount, Msg::reh_fix_mount},
    {"files", 4, true, Msg::reh_bad_files, Msg::reh_fix_replica},
    {"service", 0, true, Msg::reh_bad_service, Msg::reh_fix_service},
    {"pod", 0, true, Msg::reh_bad_pod, Msg::reh_fix_pod},
    {"way", 0, true, Msg::reh_bad_way, Msg::reh_fix_way},
    {"path", 0, true, Msg::reh_bad_path, Msg::reh_fix_path},
    {"fsck", 4, true, Msg::reh_bad_fsck, Msg::reh_fix_fsck},
}};

int evidence_level(const std::vector<RehearsalResult::Step>& steps) {
  int reached = 0;
  for (int level = 1; level <= kSteps.back().level; ++level) {
    Verdict verdict = Verdict::pass;
    for (const RehearsalResult::Step& step : steps)
      if (find_by(kSteps, &StepKind::name, step.name)->level == level)
        verdict = merge(verdict, step.verdict);
    // A copy that mounts says nothing about files that nobody has read.
    if (verdict == Verdict::fail || (verdict != Verdict::pass && level == kBlocksLevel)) break;
    if (verdict == Verdict::pass) reached = level;
  }
  return reached;
}

std::optional<DiskCoverage> coverage_from(const json& blocks) {
  const json& share = json_at(blocks, {"compared_share"});
  if (!share.is_number()) return std::nullopt;
  DiskCoverage coverage;
  coverage.compared_bytes = json_integer_at(blocks, {"compared_bytes"}).value_or(0);
  coverage.used_bytes = json_integer_at(blocks, {"used_bytes"}).value_or(0);
  coverage.compared_share = share.get<double>();
  if (const auto ns = json_integer_at(blocks, {"round_ns"})) coverage.round_ms = to_ms(*ns);
  for (const json& one : json_at(blocks, {"differences"}))
    coverage.differences.push_back({json_integer_at(one, {"offset_bytes"}).value_or(0),
                                    json_integer_at(one, {"bytes"}).value_or(0),
                                    json_text_at(one, {"file"})});
  return coverage;
}

void take_numbers(RehearsalResult& result, const json& steps) {
  result.coverage = coverage_from(json_at(steps, {"blocks"}));
  if (const auto ns = json_integer_at(steps, {"mount", "took_ns"})) result.mounted_ms = to_ms(*ns);
  if (const auto ns = json_integer_at(steps, {"service", "took_ns"}))
    result.service_up_ms = to_ms(*ns);
  result.resync_bytes = json_integer_at(steps, {"", "resync_bytes"});
  if (json_at(steps, {"copy", "paused"}) == false) result.pause_ms = 0;
}

// As the Primary saw it: each time from losing the standby until both were in sync again.
std::optional<double> pause_ms(const DrbdTimeline& drbd, const FaultFacts& fault) {
  if (!fault.effect_at || !fault.undone_at) return std::nullopt;
  for (const DrbdNodeTimeline& node : drbd.nodes) {
    std::optional<TimeNs> since;
    TimeNs paused = 0;
    for (const DrbdObservation& seen : node.stream) {
      if (seen.at < *fault.effect_at || seen.state.role != "Primary") continue;
      if (!seen.state.fully_redundant()) {
        if (!since && seen.at < *fault.undone_at) since = seen.at;
      } else if (since) {
        paused += seen.at - *std::exchange(since, std::nullopt);
      }
    }
    if (paused > 0 && !since) return to_ms(paused);
  }
  return std::nullopt;
}

void sort_by_proof(RehearsalResult& result, const json& steps) {
  for (const RehearsalResult::Step& step : result.steps) {
    if (step.verdict == Verdict::unknown)
      result.not_covered.push_back(step.title);
    else if (contains(Argv{"generation", "verify", "path"}, step.name))
      result.only_read.push_back(step.title);
    else
      result.tried.push_back(with_note(
          step.title, step.name == "way" && step.verdict == Verdict::pass ? step.what : Text()));
  }
  if (!steps.contains("way")) result.not_covered.push_back(rehearsal_step_title("way"));
  for (const json& fields : steps)
    if (fields.contains("left_out")) result.not_covered.push_back(message_at(fields, "left_out"));
  result.not_covered.emplace_back(Msg::reh_never_covered);
}

Text baseline_note(const History& history) {
  Text note;
  for (const Event& event : history.events)
    if (event.kind == kinds::kBaseline) note = message_at(event.fields(), "note");
  return note;
}

RehearsalResult judge_one(const History& history, const RunFacts& facts, const FaultFacts& fault) {
  const json steps = rehearsal_steps(history, fault);
  RehearsalResult result;
  result.node = fault.node;
  take_numbers(result, steps);
  if (contains(facts.cuts_on_copy, &CutOnCopyFacts::node, fault.node))
    result.power_cut = measure_on_copies(history, facts);
  // Both disks would hold the damage, so this is worse than any defect of the standby.
  const Text no_start = result.power_cut ? failed_starts_text(result.power_cut->cuts) : Text();
  std::vector<Text> defects;
  if (!no_start.empty()) defects.push_back(no_start);
  Text open;
  for (const StepKind& kind : kSteps) {
    const json& fields = json_at(steps, {kind.name});
    // Units and older runs lack these steps. A run that ended before them also lacks the last one.
    if (fields.is_null() && contains(Argv{"pod", "way", "path"}, kind.name)) continue;
    auto& step = result.steps.emplace_back(rehearsal_step(kind.name, fields));
    if (step.verdict == Verdict::fail) step.advice = kind.advice;
    const bool required = kind.required && json_at(fields, {"wanted"}) != false;
    if (step.verdict == Verdict::fail) defects.push_back(with_note(kind.defect, step.what));
    if (step.verdict == Verdict::unknown && required && open.empty())
      open = fields.is_null() && facts.aborted ? *facts.aborted : labelled(step.title, step.what);
  }
  result.evidence_level = evidence_level(result.steps);
  sort_by_proof(result, steps);
  const UtcValue when{format_utc(std::chrono::system_clock::time_point(
      Nanos(history.header.wall_base_unix_ns + fault.intended_at.value_or(0))))};
  if (!defects.empty()) {
    result.verdict = Verdict::fail;
    result.summary = {Msg::reh_could_not, {fault.node, when, defects}};
  } else if (!open.empty()) {
    result.summary = {Msg::reh_open, {fault.node, when, inner(open)}};
  } else {
    std::vector<Text> proven;
    for (const char* name : {"mount", "service", "files"})
      if (json_at(steps, {name, "verdict"}) == "pass")
        proven.push_back(message_at(steps[name], "what"));
    if (json_at(steps, {"way", "verdict"}) == "pass") proven.emplace_back(Msg::reh_reachable);
    if (json_at(steps, {"pod", "wanted"}) == false)
      proven.push_back(message_at(steps["pod"], "what"));
    result.verdict = Verdict::pass;
    result.summary = {result.service_up_ms ? Msg::reh_could : Msg::reh_data_only,
                      {fault.node, when, proven}};
    const json& blocks = json_at(steps, {"blocks"});
    result.summary = clauses(
        result.summary, blocks.is_null() ? Text(Msg::reh_blocks_none) : message_at(blocks, "what"));
  }
  result.summary = clauses(result.summary, baseline_note(history));
  if (result.power_cut) result.summary = clauses(result.summary, power_cut_text(*result.power_cut));
  if (!no_start.empty())
    result.steps.push_back({"power_cut", Msg::reh_step_cut, Verdict::fail, no_start,
                            Msg::reh_fix_cut, fault.intended_at.value_or(0)});
  else if (!result.power_cut || result.power_cut->seen == LossSeen::nowhere)
    result.not_covered.emplace_back(Msg::reh_cut_not_covered);
  return result;
}

bool applies(const Cluster&, const Scenario& scenario) {
  return std::ranges::any_of(scenario.faults, rehearses) && !is_upgrade_trial(scenario);
}

CheckResult judge(const CheckContext& context) {
  const auto all = judge_rehearsals(context.history, context.facts, context.drbd);
  if (all.empty()) {
    // The cuts come first, so a run that a guard has ended among them may have its answer already.
    const Text no_start = failed_starts_text(power_cuts_of(context.facts));
    return no_start.empty() ? unknown_because(Msg::reh_none) : fail_because(no_start);
  }
  CheckResult result{.verdict = Verdict::pass};
  for (const RehearsalResult& one : all) {
    result.add({{}, one.verdict, one.summary});
    for (const RehearsalResult::Step& step : one.steps)
      if (step.verdict == Verdict::fail) result.evidence.push_back({step.at, one.node, step.what});
  }
  return result;
}

}  // namespace
}  // namespace rehearsal_check

// A rehearsal begins before its fault and ends after it, so it lasts
// from its first step until the next one's.
nlohmann::json rehearsal_steps(const History& history, const FaultFacts& fault) {
  nlohmann::json steps = nlohmann::json::object();
  for (const Event& event : history.events) {
    if (event.kind != kinds::kRehearsalStep && event.kind != kinds::kRehearsalCost) continue;
    nlohmann::json fields = event.fields();
    if (json_text_at(fields, {"node"}) != fault.node) continue;
    const std::string name = json_text_at(fields, {"step"});
    if (name == rehearsal_check::kSteps.front().name) {
      if (fault.undone_at && event.at > *fault.undone_at) break;
      steps.clear();
    }
    fields["at_ns"] = event.at;
    steps[name] = std::move(fields);
  }
  return steps;
}

RehearsalResult::Step rehearsal_step(std::string_view name, const nlohmann::json& fields) {
  RehearsalResult::Step step{name, rehearsal_step_title(name), Verdict::unknown,
                             Msg::reh_not_reached};
  if (fields.is_null()) return step;
  read_into(json_at(fields, {"verdict"}), step.verdict);
  step.what = message_at(fields, "what");
  step.at = json_integer_at(fields, {"at_ns"}).value_or(0);
  return step;
}

Text cut_details(const RpoResult& cut) {
  Text notes;
  if (cut.lost > 0 && cut.seconds > 0)
    notes = {cut.is_lower_bound ? Msg::loss_window_limited : Msg::loss_window,
             {DurationValue{*cut.seconds * 1000}}};
  if (cut.unaudited > 0) notes = clauses(notes, {Msg::card_unread, {CountValue{cut.unaudited}}});
  return clauses(notes, cut.takes_uploads ? Text() : Msg::rpo_no_uploads);
}

Text power_cut_text(const RpoResult& cut) {
  const CutTally all = cut.cuts.all();
  Text shares = clauses(other_harms_text(cut.cuts), no_harm_text(cut.cuts));
  const bool has_harm = cut.lost + cut.stuck > 0 || !cut.takes_uploads;
  // A harmless or unread copy is no news beside a bad one.
  if (!has_harm && all.bad() > 0) return shares;
  if (cut.seen == LossSeen::nowhere) return {Msg::cut_unknown, {inner(cut.unseen_because)}};
  const Text figure = with_note(
      {Msg::cut_would_lose, {CountValue{cut.lost + cut.stuck}, CountValue{cut.acknowledged}}},
      cut_details(cut));
  return has_harm && all.known() == 1 ? figure : clauses(figure, shares);
}

std::int64_t DiskCoverage::differing_bytes() const {
  std::int64_t bytes = 0;
  for (const Difference& one : differences) bytes += one.bytes;
  return bytes;
}

std::vector<RehearsalResult> judge_rehearsals(const History& history, const RunFacts& facts,
                                              const DrbdTimeline& drbd) {
  std::vector<RehearsalResult> all;
  for (const FaultFacts& fault : facts.faults) {
    if (!fault.traits.has(FaultTrait::rehearsal) || fault.skipped) continue;
    RehearsalResult& one = all.emplace_back(rehearsal_check::judge_one(history, facts, fault));
    // What DRBD showed counts, whatever the method promises.
    if (const auto seen = rehearsal_check::pause_ms(drbd, fault)) one.pause_ms = seen;
  }
  return all;
}

const CheckType kRehearsal{
    .name = "rehearsal",
    .summary = "a copy of the standby's data mounts, is clean and current, and runs the service",
    .applies = rehearsal_check::applies,
    .judge = rehearsal_check::judge,
    .needs_fault = false,  // disks may differ although no copy could be made
};

}  // namespace ernstfall

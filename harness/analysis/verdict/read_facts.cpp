// read_facts: decodes the run's own events; an unreadable one is counted, never fatal.
#include <algorithm>

#include "harness/analysis/verdict/node_time.h"
#include "harness/analysis/verdict/run_facts.h"
#include "harness/execution/faults/fault.h"
#include "harness/foundation/history/kinds.h"
#include "harness/foundation/lang/stored.h"

namespace ernstfall {
namespace {

// Older runs did not record a fault's traits; those come from the catalogue.
void take_nature(FaultFacts& fault, const Json& json) {
  read_into(json_at(json, {"node_fate"}), fault.node_fate);
  if (!json_at(json, {"traits"}).is_array()) return;
  fault.traits = {};
  for (const std::string& trait : texts_of(json, "traits")) fault.traits.add(trait);
}

FaultFacts& fault_of(RunFacts& facts, const Json& json) {
  const int index = static_cast<int>(json_integer_at(json, {"index"}).value_or(0));
  auto it = std::ranges::find(facts.faults, index, &FaultFacts::index);
  if (it == facts.faults.end()) {
    facts.faults.push_back({});
    it = std::prev(facts.faults.end());
    it->index = index;
  }
  if (it->fault.empty()) {
    it->fault = json_text_at(json, {"fault"});
    if (const FaultType* known = find_fault(it->fault)) {
      it->node_fate = known->node_fate;
      it->traits = known->traits;
    }
  }
  take_nature(*it, json);
  if (it->node.empty()) it->node = json_text_at(json, {"node"});
  if (const auto step = json_integer_at(json, {"step"})) it->step = static_cast<int>(*step);
  return *it;
}

bool take_fault(RunFacts& facts, const Event& event, const Json& json) {
  if (!event.kind.starts_with("fault.")) return false;
  FaultFacts& fault = fault_of(facts, json);
  if (event.kind == kinds::kFaultIntended) {
    fault.intended_at = event.at;
    fault.intended = message_at(json, "intended");
  } else if (event.kind == kinds::kFaultApplied) {
    fault.applied_at = event.at;
    fault.begun_from = json_integer_at(json, {"begun_from_ns"});
    fault.begun_until = json_integer_at(json, {"begun_until_ns"});
    fault.begun_by_node = json_text_at(json, {"begun_by"}) == "node";
    fault.begun_node_ns = json_integer_at(json, {"begun_node_ns"});
  } else if (event.kind == kinds::kFaultSkipped) {
    fault.skipped = true;
    fault.problem = message_at(json, "why");
  } else if (event.kind == kinds::kFaultConfirmed) {
    fault.confirmed_at = event.at;
    fault.effect_at = json_integer_at(json, {"effect_from_ns"}).value_or(event.at);
    fault.confirmed_by = message_at(json, "by");
  } else if (event.kind == kinds::kFaultNotConfirmed) {
    fault.not_confirmed = true;
    fault.problem = message_at(json, "why");
  } else if (event.kind == kinds::kFaultUndoBegin) {
    if (!fault.undo_begin_at) fault.undo_begin_at = event.at;
  } else if (event.kind == kinds::kFaultUndone) {
    fault.undone_at = event.at;
    fault.undone_by = message_at(json, "by");
    if (fault.dirty) fault.problem = {};
    fault.dirty = false;  // a later proof beats an earlier doubt
  } else if (event.kind == kinds::kFaultDirty) {
    fault.dirty = true;
    fault.problem = message_at(json, "why");
  }
  return true;
}

void take_moved_pod(RunFacts& facts, const Event& event) {
  for (FaultFacts& fault : facts.faults) {
    if (!fault.undo_begin_at || fault.undone_at || fault.dirty) continue;
    const Json pod = event.fields();
    if (flag_of(pod, "service") && flag_of(pod, "leaving") && !flag_of(pod, "ready") &&
        !flag_of(pod, "gone") && text_of(pod, "node") != fault.node)
      fault.undo_moved_pod = true;
  }
}

bool take_operator(RunFacts& facts, const Event& event, const Json& json) {
  const bool restore = event.kind == kinds::kOperatorRestore;
  const bool repair = event.kind == kinds::kOperatorRepair;
  if (!restore && !repair && event.kind != kinds::kOperatorStep) return false;
  std::vector<OperatorFacts>& steps = repair ? facts.aftermath.repairs : facts.operator_steps;
  const std::string step = json_text_at(json, {"step"});
  const std::string node = json_text_at(json, {"node"});
  const std::string state = json_text_at(json, {"state"});
  if (state == "begin") {
    steps.push_back({step, node, event.at, std::nullopt, false, restore, {}});
    return true;
  }
  for (auto it = steps.rbegin(); it != steps.rend(); ++it) {
    if (it->step != step || it->node != node || it->end) continue;
    it->end = event.at;
    it->failed = state == "failed";
    it->detail = json_text_at(json, {"detail"});
    break;
  }
  return true;
}

// A longer gap starts a new stretch.
constexpr TimeNs kPowerUnasked = 12 * kNsPerSecond;

// The answer was true at some time between request and response.
void take_power(RunFacts& facts, const Event& event, const Json& json) {
  const auto on = json.find("on");
  const auto asked = json_integer_at(json, {"asked_ns"});
  if (on == json.end() || !on->is_boolean() || !asked) return;
  const std::string node = json_text_at(json, {"node"});
  const auto last = std::find_if(facts.powers_off.rbegin(), facts.powers_off.rend(),
                                 [&](const PowerOffFact& off) { return off.node == node; });
  const bool goes_on = last != facts.powers_off.rend() && !last->ended;
  if (on->get<bool>()) {
    if (goes_on) last->ended = true;
  } else if (goes_on && *asked - last->to <= kPowerUnasked) {
    last->to = std::max(last->to, *asked);
  } else {
    facts.powers_off.push_back({node, event.at, event.at, false});
  }
}

CutOnCopyFacts cut_on_copy_of(const Json& json) {
  CutOnCopyFacts cut{json_text_at(json, {"node"}),
                     cut_end_of(json),
                     message_at(json, json.contains("no_start") ? "no_start" : "why"),
                     json_integer_at(json, {"from_ns"}).value_or(0),
                     json_integer_at(json, {"cut_ns"}).value_or(0),
                     {},
                     json_text_at(json, {"cluster_state"}),
                     json_as<CutTally>(json_at(json, {"earlier"}))};
  for (const Json& write : json_at(json, {"bad"}))
    cut.bad[{write.at(0).get<SourceId>(), write.at(1).get<std::uint64_t>()}] =
        write.at(2).is_null() ? std::nullopt
                              : std::optional(static_cast<LedgerStep>(write.at(2).get<int>()));
  return cut;
}

// Release 2.0.0 recorded every failed start after a cut as unknown, with its reason only in words.
void blame_old_cuts(RunFacts& facts, const Json& step) {
  if (json_text_at(step, {"step"}) != "service" || json_text_at(step, {"verdict"}) != "pass")
    return;
  for (CutOnCopyFacts& cut : facts.cuts_on_copy) {
    if (cut.why.id != Msg::cut_no_start || cut.node != json_text_at(step, {"node"})) continue;
    const Text reason(Msg::name_only, cut.why.values);
    if (starts_with_any(reason.english(), {"it was still starting", "it ran out of memory",
                                           "it was killed", "it called other machines"}))
      continue;
    cut.end = CutEnd::does_not_start;
    cut.why = reason;
  }
}

void take_aftermath(Aftermath& aftermath, const Event& event, const Json& json) {
  if (event.kind == kinds::kNote) {
    aftermath.notes.push_back(json_as<Aftermath::Note>(json));
  } else if (event.kind == kinds::kEmergency) {
    aftermath.emergency = message_at(json, "why");
  } else if (event.kind == kinds::kProtected) {
    aftermath.protection_took_ns =
        std::max(aftermath.protection_took_ns, json_integer_at(json, {"took_ns"}));
  } else if (event.kind == kinds::kFilesAtRisk) {
    aftermath.files_at_risk = {json.value("count", std::uint64_t{0}), json.value("first", Argv()),
                               message_at(json, "problem")};
  } else if (event.kind == kinds::kResync) {
    aftermath.resync_bytes = json_integer_at(json, {"bytes"}).value_or(0);
    aftermath.resync_took_ns = json_integer_at(json, {"took_ns"}).value_or(0);
  } else if (event.kind == kinds::kPrice) {
    aftermath.price_json = event.text;
    aftermath.one_copy_min_ms = number_of(json, "one_copy_min_ms");
    aftermath.one_copy_max_ms = number_of(json, "one_copy_max_ms");
  }
}

void take_series(RunFacts& facts, const Event& event, const Json& json) {
  SeriesFacts& series = facts.series;
  if (event.kind == kinds::kSeries) {
    read_into(json_at(json, {"steps"}), series.planned);
    read_into(json_at(json, {"timeouts"}), series.timeouts);
  } else if (event.kind == kinds::kSeriesStep) {
    auto& step = series.steps[static_cast<int>(json_integer_at(json, {"step"}).value_or(0))];
    if (const auto length = json_integer_at(json, {"length_ns"})) step.length_ms = to_ms(*length);
    step.unit = json_text_at(json, {"unit"});
  } else if (event.kind == kinds::kSeriesEnded) {
    series.ended_because = message_at(json, "why");
  } else if (event.kind == kinds::kBoots) {
    facts.boots.push_back({event.at, json_as<std::map<std::string, std::string>>(json)});
  }
}

void take_run(RunFacts& facts, const Event& event, const Json& json) {
  if (event.kind == kinds::kPhase) {
    facts.phases.push_back({json_text_at(json, {"phase"}), event.at});
  } else if (event.kind == kinds::kBaseline) {
    facts.baseline_ok = json_at(json, {"ok"}) == true;
    facts.baseline_why = message_at(json, "why");
    facts.baseline_since = json_integer_at(json, {"since_ns"});
    facts.baseline_until = event.at;
  } else if (event.kind == kinds::kRates) {
    facts.rates = json_as<RateFacts>(json);
  } else if (event.kind == kinds::kSurvival) {
    facts.survival = {flag_of(json, "expected"), message_at(json, "means")};
  } else if (event.kind == kinds::kProduct) {
    facts.product = json_text_at(json, {"name"});
  } else if (event.kind == kinds::kCutOnCopy) {
    facts.cuts_on_copy.push_back(cut_on_copy_of(json));
  } else if (event.kind == kinds::kDiscarded) {
    facts.protection_hid_loss = true;
  } else if (event.kind == kinds::kNodeLost) {
    facts.lost_nodes.push_back(
        {json_integer_at(json, {"after_ns"}).value_or(0), event.at, message_at(json, "what")});
  } else if (event.kind == kinds::kEvidenceKept) {
    facts.evidence_folder = json_text_at(json, {"folder"});
  } else if (event.kind == kinds::kRedundancy) {
    facts.redundancy_at = event.at;
  } else if (event.kind == kinds::kResidue) {
    if (json_text_at(json, {"section"}) == kinds::kRefusedWrites)
      facts.refusing_volumes.push_back({json_text_at(json, {"node"}), json_text_at(json, {"is"})});
  } else if (event.kind == kinds::kAborted) {
    if (!facts.was_taken_over) facts.aborted = message_at(json, "why");
    facts.was_taken_over = facts.aborted->id == Msg::end_taken_over;
  } else if (event.kind == kinds::kWatchEnded) {
    facts.watched_until = event.at;
  } else if (event.kind == kinds::kPowerSeen) {
    take_power(facts, event, json);
  } else if (event.kind == kinds::kAlarms) {
    facts.alarms.push_back({event.at, json_integer_at(json, {"since_ns"}).value_or(event.at),
                            json_integer_at(json, {"alarms"}), json_text_at(json, {"why"})});
  } else if (event.kind == kinds::kMetric) {
    if (json_at(json, {"known"}) == false) {
      ++facts.metric_unknown;
      facts.metric_unknown_why = json_text_at(json, {"why"});
    }
  } else if (event.kind == kinds::kVersions || event.kind == kinds::kSettings) {
    auto& known = event.kind == kinds::kVersions ? facts.versions : facts.settings;
    for (const auto& [key, value] : json.items())
      known[key] = value.is_string() ? value.get<std::string>() : value.dump();
  }
}

// A script has no effect during its initial checks: the start time the node reports, if its clock
// is known, is later than the command.
void place_begins(RunFacts& facts, const History& history) {
  const auto told = [](const FaultFacts& fault) {
    return fault.begun_node_ns && fault.begun_from && fault.begun_until && !fault.begun_by_node;
  };
  if (std::ranges::none_of(facts.faults, told)) return;
  const NodeTimes times(history);
  for (FaultFacts& fault : facts.faults) {
    if (!told(fault)) continue;
    const auto placed =
        times.place(fault.node, *fault.begun_node_ns, *fault.begun_from, *fault.begun_until);
    if (!placed) continue;
    fault.begun_from = placed->lower;
    fault.begun_until = placed->upper;
    fault.begun_by_node = true;
    if (fault.effect_at) fault.effect_at = std::max(*fault.effect_at, placed->lower);
  }
}

TimeNs last_time(const History& history) {
  TimeNs end = 0;
  for (const Sample& sample : history.samples) end = std::max({end, sample.ended, sample.started});
  for (const Event& event : history.events) end = std::max(end, event.at);
  for (const LedgerRecord& record : history.ledger) end = std::max(end, record.at);
  return end;
}

// For runs that did not record when the probes stopped: they all ran until the read-back ended. A
// run that never got that far was watched to its end.
TimeNs last_watched(const History& history, const RunFacts& facts) {
  const auto collect = std::ranges::find(facts.phases, "collect", &PhaseFact::name);
  if (collect == facts.phases.end() || history.samples.empty()) return facts.end;
  TimeNs last = collect->at;
  for (const Sample& sample : history.samples) last = std::max(last, sample.ended);
  return last;
}

}  // namespace

void json_fields(JsonFields& fields, Aftermath::Note& note) {
  fields("node", note.node);
  fields("section", note.section);
  fields("was", note.was);
  fields("is", note.is);
}

void json_fields(JsonFields& fields, SeriesFacts::Timeout& timeout) {
  fields("name", timeout.name);
  fields("ms", timeout.ms);
}

RunFacts read_facts(const History& history) {
  RunFacts facts;
  for (const Event& event : history.events) {
    if (event.kind == kinds::kKubernetesPod) take_moved_pod(facts, event);
    if (event.kind == kinds::kRehearsalStep) blame_old_cuts(facts, event.fields());
    const bool ours = event.kind.starts_with("run.") || event.kind.starts_with("fault.") ||
                      event.kind.starts_with("operator.") || event.kind == kinds::kPowerSeen;
    if (!ours) continue;
    const Json json = Json::parse(event.text, nullptr, false);
    if (!json.is_object()) {
      if (event.kind == kinds::kRedundancy)
        facts.redundancy_at = event.at;  // has no fields
      else
        ++facts.unreadable_events;
      continue;
    }
    if (!take_fault(facts, event, json) && !take_operator(facts, event, json))
      take_run(facts, event, json);
    take_aftermath(facts.aftermath, event, json);
    take_series(facts, event, json);
  }
  std::ranges::sort(facts.faults, {}, &FaultFacts::index);
  place_begins(facts, history);
  facts.end = last_time(history);
  if (facts.watched_until == 0) facts.watched_until = last_watched(history, facts);
  return facts;
}

}  // namespace ernstfall

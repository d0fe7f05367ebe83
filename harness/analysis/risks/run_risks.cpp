// run_risks: what the runs of a cluster say against it. It needs only their summaries, so a risk
// outlives the folder of its run.
#include "harness/analysis/risks/risk.h"
#include "harness/analysis/table/impact_estimate.h"
#include "harness/analysis/table/select.h"
#include "harness/execution/faults/fault.h"
#include "harness/foundation/core/lists.h"

namespace ernstfall {
namespace run_risks {
namespace {

using Runs = std::vector<const RunSummary*>;  // the newest first

constexpr double kSittingS = 12 * 3600;

Risk risk_of(const RunSummary& run, RiskWeight weight, std::string subject, Text what, Text to_do) {
  return {.weight = weight,
          .subject = std::move(subject),
          .what = std::move(what),
          .to_do = std::move(to_do),
          .seen_utc = run.started_utc,
          .run_id = run.run_id,
          .folder = run.folder};
}

// The newest run and its repeats on the same cluster. One bad one is never outweighed by the others,
// but a cure need not show in the inventory, so it gives way once its cuts no longer count.
Runs latest_repeats(const Runs& runs) {
  if (runs.empty()) return {};
  const RunSummary& last = *runs.front();
  const Installed installed = Installed::under(last);
  const double oldest_s = parse_utc(last.started_utc).value_or(0) -
                          std::chrono::duration<double>(kCutsCountFor).count();
  Runs repeats;
  for (const RunSummary* run : runs) {
    if (parse_utc(run->started_utc).value_or(0) < oldest_s) break;
    const bool has_same_options =
        !run->cuts || !last.cuts || run->cuts->cluster_state == last.cuts->cluster_state;
    if (installed.is_that_of(*run) && has_same_options) repeats.push_back(run);
  }
  return repeats;
}

// The newest run that counts and the repeats of that sitting, the longest outage first. An outage
// that was there last night and is gone tonight counts as mended.
Runs latest_sitting(const Runs& all) {
  Runs runs = where(all, &RunSummary::counts);
  if (runs.empty()) return {};
  const RunSummary& last = *runs.front();
  const double oldest_s = parse_utc(last.started_utc).value_or(0) - kSittingS;
  std::erase_if(runs, [&](const RunSummary* run) {
    return parse_utc(run->started_utc).value_or(0) < oldest_s ||
           run->settings->values != last.settings->values;
  });
  std::ranges::stable_sort(runs, std::greater(), [](const RunSummary* run) {
    return std::pair(run->outage.observed && !run->outage.upper_ms, run->outage.lower_ms);
  });
  return runs;
}

bool has_cut_a_copy(const RunSummary* run) {
  if (run->cuts && run->cuts->own.known() > 0) return true;
  return run->rehearsal ? run->rehearsal->cut_lost.has_value()
                        : run->loss_seen == LossSeen::on_copy;
}

// All scenarios cut the power of their copies alike, so the newest cuts speak for all of them.
void add_power_cuts(const Runs& all, Risks& risks) {
  const Runs runs = latest_repeats(where(all, has_cut_a_copy));
  CutTally cuts;
  for (const RunSummary* run : runs) cuts = cuts + (run->cuts ? run->cuts->own : CutTally());
  const CountValue known{cuts.known()};
  for (const RunSummary* run : runs) {
    const auto add = [&](RiskWeight weight, Text what, Msg to_do) {
      risks.push_back(risk_of(*run, weight, "power-cut", std::move(what), to_do));
    };
    const CutTally own = run->cuts ? run->cuts->own : CutTally();
    const auto [lost, acknowledged] = run->uploads_lost();
    if (own.does_not_start > 0)
      add(RiskWeight::does_not_start,
          {Msg::risk_no_start, {CountValue{cuts.does_not_start}, known}}, Msg::do_find_cure);
    else if (own.takes_no_uploads > 0)
      add(RiskWeight::does_not_start,
          {Msg::risk_no_uploads, {CountValue{cuts.takes_no_uploads}, known}}, Msg::do_find_cure);
    // No limit of a rehearsal is about its cuts, so accepting one does not accept their loss.
    else if (lost > 0 && (run->rehearsal || !is_accepted(run->accepted)))
      add(RiskWeight::loses_uploads,
          acknowledged > 0 ? Text(Msg::risk_cut_loses, {CountValue{lost}, CountValue{acknowledged}})
                           : Text(Msg::risk_cut_loses_some, {CountValue{lost}}),
          Msg::do_flush);
  }
}

std::optional<Risk> harm_to_data(const RunSummary& run) {
  const std::string subject = "data:" + run.scenario;
  if (!run.broken_invariants().empty())
    return risk_of(run, RiskWeight::damages_data, subject,
                   {Msg::risk_damages, {inner(test_name(run))}}, Msg::do_read_run);
  if (run.rehearsal || run.loss_seen != LossSeen::on_cluster || run.lost_or_unreadable() == 0 ||
      is_accepted(run.accepted))
    return std::nullopt;
  return risk_of(run, RiskWeight::loses_uploads, subject,
                 {Msg::risk_loses, {inner(test_name(run)), CountValue{run.lost_or_unreadable()}}},
                 Msg::do_flush);
}

// Empty unless the run took one whole node away.
std::string lost_node_of(const RunSummary& run) {
  const auto name = run.settings->values.find("scenario: faults.0.fault");
  const FaultType* const fault =
      name == run.settings->values.end() ? nullptr : find_fault(name->second);
  const bool takes_node =
      fault != nullptr && fault->traits.has_any({FaultTrait::node_dies, FaultTrait::node_isolated});
  return takes_node && run.targets.size() == 1 ? run.targets.front() : "";
}

Risks harm_to_service(const RunSummary& run) {
  if (is_accepted(run.accepted)) return {};
  const std::string node = run.survived == false ? lost_node_of(run) : "";
  const std::string subject = node.empty() ? "test:" + run.scenario : node_subject(node);
  const TextValue test = inner(test_name(run));
  Risks risks;
  const auto add = [&](RiskWeight weight, Text what, Msg to_do) {
    risks.push_back(risk_of(run, weight, subject, std::move(what), to_do));
  };
  const bool fails_by_cuts = run.cuts && run.cuts->own.bad() > run.cuts->own.uploads_lost;
  if (run.rehearsal && run.rehearsal->could_take_over == false && !fails_by_cuts)
    add(RiskWeight::no_standby, Msg::risk_no_standby, Msg::do_read_run);
  if (run.survived == false)
    add(RiskWeight::stays_down, {Msg::risk_stays_down, {test}},
        node.empty() ? Msg::do_read_run : Msg::do_plan);
  if (run.verdict == RunVerdict::violated)
    add(RiskWeight::fails_test, {Msg::risk_fails, {test}}, Msg::do_mend_or_accept);
  return risks;
}

// A loss or a broken invariant counts even in a run that broke off.
Risks risks_of_scenario(const Runs& runs) {
  const Runs telling =
      where(runs, [](const RunSummary* run) { return run->counts || harm_to_data(*run); });
  const RunSummary& last = *runs.front();
  if (telling.empty())
    return {risk_of(last, RiskWeight::untested, "test:" + last.scenario,
                    {Msg::risk_no_result, {inner(test_name(last))}}, Msg::do_read_run)};
  Risks risks;
  for (const RunSummary* run : latest_repeats(telling))
    if (auto harm = harm_to_data(*run)) risks.push_back(std::move(*harm));
  for (const RunSummary* run : latest_sitting(runs))
    std::ranges::move(harm_to_service(*run), std::back_inserter(risks));
  return risks;
}

}  // namespace
}  // namespace run_risks

Text test_name(const RunSummary& run) {
  const auto title = run.settings->values.find("scenario: title");
  if (title == run.settings->values.end() || title->second.empty()) return run.scenario;
  return scenario_title(title->second);
}

Risks risks_of_runs(const std::vector<RunSummary>& past) {
  // A trial is about a version that the cluster does not run.
  const auto all = newest(past, past.size(), [](const RunSummary& run) {
    return !run.scenario.empty() && run.scenario != kUpgradeTrialTag;
  });
  Risks risks;
  run_risks::add_power_cuts(all, risks);
  for (const auto& [name, runs] : group_by(all, &RunSummary::scenario))
    std::ranges::move(run_risks::risks_of_scenario(runs), std::back_inserter(risks));
  const Installed today = Installed::last_seen_in(past);
  for (Risk& risk : risks) {
    const RunSummary& run = *find_by(all, &RunSummary::run_id, risk.run_id);
    risk.is_outdated = !today.is_that_of(run);
    if (risk.is_outdated) risk.to_do = {Msg::do_repeat, {run.scenario}};
  }
  // Of equal weights, the longer outage leads.
  std::ranges::stable_sort(risks, std::greater(), [&all](const Risk& risk) {
    return find_by(all, &RunSummary::run_id, risk.run_id)->outage.lower_ms;
  });
  return risks;
}

const RunSummary& telling_run(const std::vector<RunSummary>& past, const std::string& scenario) {
  const auto runs = forerunners_of(scenario, past, {});
  const Risks risks = sort_risks({run_risks::risks_of_scenario(runs)}).standing;
  if (!risks.empty()) return *find_by(runs, &RunSummary::run_id, risks.front().run_id);
  const auto sitting = run_risks::latest_sitting(runs);
  return *(sitting.empty() ? runs : sitting).front();
}

}  // namespace ernstfall

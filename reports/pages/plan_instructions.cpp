// plan_instructions: the README beside a plan's files: the commands for each step, to paste.
#include "harness/analysis/remedy/steps.h"
#include "harness/foundation/core/lists.h"
#include "harness/foundation/lang/messages.h"
#include "reports/pages/plan_words.h"
#include "reports/render.h"

namespace ernstfall {
namespace {

Cell to_paste(std::string line) {
  Cell cell(std::move(line));
  cell.is_command = true;
  return cell;
}

Items step_command(Msg title, const PlanStep& planned, const char* action) {
  if (planned.step.scripts.empty()) return {};
  return {title, {to_paste(shell_quote({"sh", planned.folder + "/" + kStepScriptFile, action}))}};
}

Section renewal(const PlanReport& report) {
  Section section{Msg::plan_renew_title};
  const auto outdated = [](const PlanStep& planned) {
    return planned.is_outdated && planned.is_recommended();
  };
  if (std::ranges::none_of(report.steps, outdated)) return section;
  section.parts.emplace_back(Paragraph{Msg::plan_renew});
  for (auto planned = report.steps.rbegin(); planned != report.steps.rend(); ++planned)
    if (outdated(*planned) && planned->needs_rollback)
      section.parts.emplace_back(step_command(Msg::plan_renew_first, *planned, "undo"));
  return section;
}

Section step_instructions(const PlanReport& report, const PlanStep& planned) {
  const Remedy& remedy = planned.step.remedy;
  const ClusterFileChange& change = remedy.cluster_file;
  const std::string cluster_file = planned.folder + "/cluster.yaml";
  Section section{plan_step_title(report, planned)};
  const auto say_if = [&section](bool holds, const Text& text) {
    if (holds) section.parts.emplace_back(Paragraph{text});
  };
  say_if(true, labelled(Msg::plan_result, plan_step_result(report, planned).text));
  say_if(!remedy.before.english.empty(), labelled(Msg::plan_first, remedy.before));
  say_if(!planned.step.unset.empty(), {Msg::plan_unset, {join(planned.step.unset, ", ")}});
  section.parts.emplace_back(Items{Msg::plan_refusals, plan_step_refusals(planned)});
  say_if(remedy.stops_service && !planned.is_outdated, Msg::plan_stops_service);
  say_if(true, plan_step_downtime_in_full(planned));
  section.parts.emplace_back(step_command(Msg::plan_take, planned, "apply"));
  say_if(change.runbook || change.usual_runbook || change.moves_address || !change.roles.empty(),
         {Msg::plan_new_cluster_file, {cluster_file}});
  Items verify{Msg::plan_verify, {}};
  for (const std::string& scenario : remedy.proven_by)
    verify.items.push_back(
        to_paste(shell_quote({"ernstfall", "run", scenario, "--cluster", cluster_file, "--yes"})));
  section.parts.emplace_back(std::move(verify));
  section.parts.emplace_back(step_command(Msg::plan_take_back, planned, "undo"));
  return section;
}

}  // namespace

std::string render_instructions(const PlanReport& report, Language language,
                                const std::vector<std::string>& taken) {
  Document page;
  page.title = {Msg::plan_how_title, {report.cluster}};
  page.sections.push_back({{}, {Paragraph{Msg::plan_how}}});
  page.sections.push_back(renewal(report));
  std::string last;
  for (const PlanStep& planned : report.steps) {
    if (contains(taken, planned.folder))
      page.sections.push_back({plan_step_title(report, planned),
                               {Paragraph{labelled(Msg::plan_result, Msg::plan_in_place)},
                                step_command(Msg::plan_take_back, planned, "undo")}});
    if (!planned.is_recommended()) continue;
    page.sections.push_back(step_instructions(report, planned));
    last = planned.folder;
  }
  if (last.empty()) return write_markdown(page, language);
  // A new folder of runs, because those from before the steps would count.
  const std::string assess =
      shell_quote({"ernstfall", "assess", "--cluster", last + "/cluster.yaml", "--scenario", "all",
                   "--runs", "../real", "--output", "../real", "--target",
                   fmt::format("{:g}s", report.target_ms / 1000), "--yes"});
  page.sections.push_back(
      {Msg::plan_at_last,
       {Items{{}, {to_paste(assess)}}, Paragraph{{Msg::plan_pair_consent, {report.cluster}}}}});
  return write_markdown(page, language);
}

}  // namespace ernstfall

// ladder_instructions: the README beside a plan's files: the commands for each step, to paste.
#include "harness/core/lists.h"
#include "harness/lang/messages.h"
#include "harness/remedy/step_script.h"
#include "reports/pages/ladder_words.h"
#include "reports/render.h"

namespace ernstfall {
namespace {

Cell to_paste(std::string line) {
  Cell cell(std::move(line));
  cell.is_command = true;
  return cell;
}

Items step_command(Msg title, const Rung& rung, const char* action) {
  if (rung.step.scripts.empty()) return {};
  return {title, {to_paste(shell_quote({"sh", rung.folder + "/" + kStepScriptFile, action}))}};
}

// A step that holds the volume cannot be changed while it runs; the others are just taken again.
Section renewal(const Ladder& ladder) {
  Section section{Msg::la_renew_title};
  const auto outdated = [](const Rung& rung) { return rung.is_outdated && rung.is_recommended(); };
  if (std::ranges::none_of(ladder.rungs, outdated)) return section;
  section.parts.emplace_back(Paragraph{Msg::la_renew});
  for (auto rung = ladder.rungs.rbegin(); rung != ladder.rungs.rend(); ++rung)
    if (outdated(*rung) && rung->step.remedy.stops_service)
      section.parts.emplace_back(step_command(Msg::la_renew_first, *rung, "undo"));
  return section;
}

Section step_instructions(const Ladder& ladder, const Rung& rung) {
  const Remedy& remedy = rung.step.remedy;
  const ClusterFileChange& change = remedy.cluster_file;
  const std::string cluster_file = rung.folder + "/cluster.yaml";
  Section section{rung_title(ladder, rung)};
  const auto say_if = [&section](bool holds, const Text& text) {
    if (holds) section.parts.emplace_back(Paragraph{text});
  };
  say_if(true, labelled(Msg::la_result, rung_result(ladder, rung).text));
  say_if(!remedy.before.english.empty(), labelled(Msg::la_first, remedy.before));
  say_if(!rung.step.unset.empty(), {Msg::la_unset, {join(rung.step.unset, ", ")}});
  say_if(remedy.stops_service, Msg::la_stops_service);
  section.parts.emplace_back(step_command(Msg::la_take, rung, "apply"));
  say_if(change.runbook || change.usual_runbook || change.moves_address || !change.roles.empty(),
         {Msg::la_new_cluster_file, {cluster_file}});
  Items verify{Msg::la_verify, {}};
  for (const std::string& scenario : remedy.proven_by)
    verify.items.push_back(
        to_paste(shell_quote({"ernstfall", "run", scenario, "--cluster", cluster_file, "--yes"})));
  section.parts.emplace_back(std::move(verify));
  section.parts.emplace_back(step_command(Msg::la_take_back, rung, "undo"));
  return section;
}

}  // namespace

std::string render_instructions(const Ladder& ladder, Language language,
                                const std::vector<std::string>& taken) {
  Document page;
  page.title = {Msg::la_how_title, {ladder.cluster}};
  page.sections.push_back({{}, {Paragraph{Msg::la_how}}});
  page.sections.push_back(renewal(ladder));
  std::string last;
  for (const Rung& rung : ladder.rungs) {
    if (contains(taken, rung.folder))
      page.sections.push_back({rung_title(ladder, rung),
                               {Paragraph{labelled(Msg::la_result, Msg::la_in_place)},
                                step_command(Msg::la_take_back, rung, "undo")}});
    if (!rung.is_recommended()) continue;
    page.sections.push_back(step_instructions(ladder, rung));
    last = rung.folder;
  }
  if (last.empty()) return write_markdown(page, language);
  // A new folder of runs, because those from before the steps would count.
  const std::string assess = shell_quote(
      {"ernstfall", "assess", "--cluster", last + "/cluster.yaml", "--runs", "../real", "--output",
       "../real", "--target", fmt::format("{:g}s", ladder.target_ms / 1000), "--yes"});
  page.sections.push_back(
      {Msg::la_at_last,
       {Items{{}, {to_paste(assess)}}, Paragraph{{Msg::la_pair_consent, {ladder.cluster}}}}});
  return write_markdown(page, language);
}

}  // namespace ernstfall

// ladder_instructions: the README beside a plan's files: the commands for each step, to paste.
#include "harness/core/lists.h"
#include "harness/lang/messages.h"
#include "reports/pages/ladder_words.h"
#include "reports/render.h"

namespace ernstfall {
namespace {

Cell to_paste(std::string line) {
  Cell cell(std::move(line));
  cell.is_command = true;
  return cell;
}

Items step_commands(Msg title, const Rung& rung, bool undo) {
  Items items{title, {}};
  for (const StepCommand& command : rung.step.commands(undo))
    items.items.push_back(
        to_paste(shell_quote({"ssh", "root@" + command.script->node, "sh", "-s", command.action}) +
                 " <" + shell_quote_word(rung.folder + "/" + command.script->file)));
  return items;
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
  section.parts.emplace_back(step_commands(Msg::la_take, rung, false));
  say_if(change.runbook || change.usual_runbook || change.moves_address || !change.roles.empty(),
         {Msg::la_new_cluster_file, {cluster_file}});
  Items verify{Msg::la_verify, {}};
  for (const std::string& scenario : remedy.proven_by)
    verify.items.push_back(
        to_paste(shell_quote({"ernstfall", "run", scenario, "--cluster", cluster_file, "--yes"})));
  section.parts.emplace_back(std::move(verify));
  section.parts.emplace_back(step_commands(Msg::la_take_back, rung, true));
  return section;
}

}  // namespace

std::string render_instructions(const Ladder& ladder, Language language,
                                const std::vector<std::string>& taken) {
  Document page;
  page.title = {Msg::la_how_title, {ladder.cluster}};
  page.sections.push_back({{}, {Paragraph{Msg::la_how}}});
  std::string last;
  for (const Rung& rung : ladder.rungs) {
    if (contains(taken, rung.folder))
      page.sections.push_back({rung_title(ladder, rung),
                               {Paragraph{labelled(Msg::la_result, Msg::la_in_place)},
                                step_commands(Msg::la_take_back, rung, true)}});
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

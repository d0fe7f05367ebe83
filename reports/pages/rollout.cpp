// rollout: each stage with what users notice of it, then the way back.
#include "reports/pages/rollout.h"

#include "harness/foundation/lang/messages.h"
#include "reports/pages/situation.h"

namespace ernstfall {

Section rollout_section(const Rollout& rollout) {
  if (rollout.empty()) return {};
  Section section{Msg::roll_heading, {Paragraph{rollout.summary}}};
  const auto add = [&section](Procedure stage) {
    stage.note = sentences(stage.title, stage.note);
    for (const Part& part : procedure_section(stage, Secrets::masked).parts)
      section.parts.push_back(part);
  };
  std::size_t number = 0;
  for (Procedure stage : rollout.stages) {
    if (stage.steps.empty() && stage.note.empty()) continue;
    stage.title = sentences(fmt::format("{}.", ++number), stage.title);
    add(stage);
  }
  for (const Procedure& stage : rollout.way_back) add(stage);
  return section;
}

}  // namespace ernstfall

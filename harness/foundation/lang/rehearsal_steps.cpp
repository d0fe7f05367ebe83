// rehearsal_steps: the title of each step.
#include "harness/foundation/lang/rehearsal_steps.h"

#include <array>

#include "harness/foundation/lang/messages.h"

namespace ernstfall {

Text rehearsal_step_title(std::string_view name) {
  static constexpr auto kTitles = std::to_array<std::pair<std::string_view, Msg>>({
      {"generation", Msg::reh_step_generation},
      {"verify", Msg::reh_step_verify},
      {"blocks", Msg::reh_step_blocks},
      {"copy", Msg::reh_step_copy},
      {"mount", Msg::reh_step_mount},
      {"files", Msg::reh_step_files},
      {"service", Msg::reh_step_service},
      {"path", Msg::reh_step_path},
      {"pod", Msg::reh_step_pod},
      {"way", Msg::reh_step_way},
      {"fsck", Msg::reh_step_fsck},
      {"ahead", Msg::try_step_ahead},
      {"fetch", Msg::try_step_fetch},
      {"old", Msg::try_step_old},
      {"stock", Msg::try_step_stock},
      {"stop", Msg::try_step_stop},
      {"prepare", Msg::try_step_prepare},
      {"new", Msg::try_step_new},
      {"migration", Msg::try_step_migration},
      {"contents", Msg::try_step_contents},
      {"upload", Msg::try_step_upload},
      {"rollback", Msg::try_step_rollback},
      {"cuts", Msg::try_step_cuts},
  });
  for (const auto& [step, title] : kTitles)
    if (step == name) return title;
  return std::string(name);
}

}  // namespace ernstfall

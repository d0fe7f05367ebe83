// output: from the options to a view.
#include "harness/commands/output.h"

#include "harness/commands/launch/terminal.h"
#include "harness/foundation/lang/messages.h"

namespace ernstfall {

View Output::view() const {
  const Format chosen = json || format == "json" ? Format::json
                        : format == "md"         ? Format::markdown
                        : format == "html"       ? Format::html
                                                 : Format::console;
  return {.format = chosen,
          .language = language,
          .colour = colour_on_stdout(),
          .all = all,
          .one_screen = chosen == Format::console && format.empty() && !verbose};
}

void Output::print_path(const std::filesystem::path& page) const {
  if (view().brief()) fmt::print(to, "\n{}\n", say(language, Msg::run_report_at, page.string()));
}

}  // namespace ernstfall

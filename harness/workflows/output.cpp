// output: from the options to a view.
#include "harness/workflows/output.h"

#include "harness/lang/messages.h"
#include "harness/launch/terminal.h"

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

// page: chooses the writer for a format.
#include "harness/foundation/lang/messages.h"
#include "reports/render.h"

namespace ernstfall {

std::string write_page(Document page, const View& view) {
  if (!view.status_page.empty())
    page.home = {relative_link(view.status_page, view.folder), Msg::status_link};
  if (view.format == Format::html) return write_html(page, view.language);
  if (view.format == Format::markdown) return write_markdown(page, view.language);
  return write_console(page, view.colour, view.language);
}

}  // namespace ernstfall

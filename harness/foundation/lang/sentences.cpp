// sentences: the only file that includes the wording, so that rewording recompiles nothing else.
#include "harness/foundation/lang/messages.h"

namespace ernstfall {

const std::vector<MessageEntry>& all_messages() {
  using namespace std::string_view_literals;
  static const std::vector<MessageEntry> kMessages{
#define MESSAGE(id, english, german) {Msg::id, #id ""sv, english ""sv, german ""sv},
#include "harness/foundation/lang/messages.inc"
#undef MESSAGE
  };
  return kMessages;
}

}  // namespace ernstfall

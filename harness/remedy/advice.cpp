// advice: takes the words from the remedy's own file.
#include "harness/remedy/advice.h"

#include "harness/core/lists.h"
#include "harness/lang/messages.h"
#include "harness/remedy/remedy.h"

namespace ernstfall {

RemedyAdvice advice_of(std::string_view remedy) {
  static const Remedies kShipped = load_remedies().value_or(Remedies());
  const std::string name(remedy);
  const Remedy* found = find_by(kShipped.all, &Remedy::name, name);
  if (found == nullptr) return {"ernstfall plan --only " + name, {}};
  return {{Msg::la_advice, {found->change, name}}, found->cost};
}

}  // namespace ernstfall

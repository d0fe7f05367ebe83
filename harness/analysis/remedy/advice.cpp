// advice: takes the words from the remedy's own file.
#include "harness/analysis/remedy/advice.h"

#include "harness/analysis/remedy/remedy.h"
#include "harness/foundation/core/lists.h"
#include "harness/foundation/lang/messages.h"

namespace ernstfall {

RemedyAdvice advice_of(std::string_view remedy) {
  static const Result<Remedies> kShipped = load_remedies();
  const std::string name(remedy);
  const Text bare = "ernstfall plan --only " + name;
  if (!kShipped) return {with_note(bare, to_string(kShipped.error())), {}};
  const Remedy* found = find_by(kShipped->all, &Remedy::name, name);
  if (found == nullptr) return {bare, {}};
  Phrase limit = found->unproven;
  for (const RemedyPart& part : found->parts)
    if (limit.english.empty()) limit = part.unproven;
  return {{Msg::plan_advice, {found->change, name}}, found->cost, limit};
}

}  // namespace ernstfall

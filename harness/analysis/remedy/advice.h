// advice: what reports, `assess` and `check` say where a shipped remedy is the answer.
#pragma once

#include <string_view>

#include "harness/foundation/lang/text.h"

namespace ernstfall {

struct RemedyAdvice {
  Text change;   // half a sentence, which also names the step
  Text cost;     // whole sentences
  Text limit{};  // what may still go wrong with the step in place; whole sentences
};
// If the remedies cannot be read, the step's name and the error: a report must not fail for that.
RemedyAdvice advice_of(std::string_view remedy);

}  // namespace ernstfall

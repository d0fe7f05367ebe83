// early_end: goes by the ids of recorded sentences, which never change.
#include "harness/analysis/night/early_end.h"

#include "harness/foundation/lang/messages.h"

namespace ernstfall {

EarlyEnd early_end_of(const Text& aborted) {
  EarlyEnd end{.users = users_named_in(aborted)};
  if (aborted.id == Msg::rec_postponed)
    end.kind = EarlyEnd::Kind::postponed;
  else if (aborted.id == Msg::rec_not_steady || aborted.id == Msg::rec_nothing_touched)
    end.kind = EarlyEnd::Kind::not_steady;
  else if (end.users && end.users->is_hidden())
    end.kind = EarlyEnd::Kind::out_of_sight;
  return end;
}

}  // namespace ernstfall

// keep_apart: with a quorum, DRBD 9 ends a split brain by itself when the copies meet again, and
// overwrites the one that lacks the quorum. Only the owner may decide that.
#include "harness/analysis/outage/parts.h"
#include "harness/foundation/core/lists.h"

namespace ernstfall::outage {
namespace {

bool could_be_overwritten(const Member& copy, const Member& other) {
  if (!(copy.uses_quorum || other.uses_quorum) || !copy.has_data() || !other.has_data() ||
      !is_cut(copy, other))
    return false;
  const DataAge age = age_of(copy, other);
  return age == DataAge::newer || age == DataAge::diverged;
}

bool leads_to_overwriting(const Option& option, const Member& copy, const Member& other) {
  const auto does_on_other = [&](Act act) {
    return contains(option.actions, Action{act, other.node});
  };
  if (does_on_other(Act::serve) || does_on_other(Act::drop_quorum)) return true;
  // Whoever repairs one link may repair the others with it.
  return contains(option.actions, &Action::act, Act::repair_link) && !copy.can_write() &&
         compare_generations(copy.generations, other.generations) == DataAge::diverged;
}

}  // namespace

void keep_apart(const State& state, Advice& advice) {
  for (const Member& copy : state.members)
    for (const Member* other : other_copies(state, copy)) {
      if (!could_be_overwritten(copy, *other)) continue;
      for (Option& option : advice.options)
        if (leads_to_overwriting(option, copy, *other) &&
            !contains(option.actions, Action{Act::disconnect, other->node, copy.node}))
          option.actions.insert(option.actions.begin(), {Act::disconnect, copy.node, other->node});
    }
}

}  // namespace ernstfall::outage

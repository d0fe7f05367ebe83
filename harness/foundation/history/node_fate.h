// node_fate: a fault's effect on its node as a whole. Declared by the fault, recorded in the
// history, and read by checks and reports, which never rely on fault names.
#pragma once

#include "harness/foundation/core/enum_names.h"

namespace ernstfall {

enum class NodeFate {
  stays,     // it keeps working; only the fault's target is affected
  away,      // it serves nothing meanwhile; its memory is preserved
  restarts,  // its memory is gone, and it starts again without the undo
  off,       // its memory is gone, and it has no power until the fault is undone
};
constexpr auto enum_names(NodeFate) {
  return std::array{"stays", "away", "restarts", "off"};
}

constexpr bool loses_memory(NodeFate fate) {
  return fate == NodeFate::restarts || fate == NodeFate::off;
}

}  // namespace ernstfall

// node_fate: a fault's effect on its node as a whole. Declared by the fault, recorded in the
// history, and read by checks and reports, which never rely on fault names.
#pragma once

#include <array>
#include <optional>
#include <string_view>

namespace ernstfall {

enum class NodeFate {
  stays,     // it keeps working; only the fault's target is affected
  away,      // it serves nothing meanwhile; its memory is preserved
  restarts,  // its memory is gone, and it starts again without the undo
  off,       // its memory is gone, and it has no power until the fault is undone
};

inline constexpr std::array<std::string_view, 4> kNodeFateNames{"stays", "away", "restarts", "off"};

constexpr std::string_view node_fate_name(NodeFate fate) {
  return kNodeFateNames[static_cast<std::size_t>(fate)];
}

constexpr std::optional<NodeFate> node_fate_from(std::string_view name) {
  for (std::size_t i = 0; i < kNodeFateNames.size(); ++i)
    if (kNodeFateNames[i] == name) return static_cast<NodeFate>(i);
  return std::nullopt;
}

constexpr bool loses_memory(NodeFate fate) {
  return fate == NodeFate::restarts || fate == NodeFate::off;
}

}  // namespace ernstfall

// twin: first what the copy lacks, then the versions that differ.
#include "reports/pages/twin.h"

#include "harness/foundation/lang/messages.h"

namespace ernstfall {
namespace {

Msg lack_word(const std::string& lack) {
  return lack == "kubernetes"      ? Msg::twin_kubernetes
         : lack == "service"       ? Msg::twin_service
         : lack == "manifests"     ? Msg::twin_manifests
         : lack == "control-plane" ? Msg::twin_control_plane
         : lack == "firewall"      ? Msg::twin_firewall
         : lack == "members"       ? Msg::twin_members
         : lack == "quorum"        ? Msg::twin_quorum
                                   : Msg::twin_fencing;
}

}  // namespace

Section twin_section(const TwinOf& twin, const std::map<std::string, std::string>& versions) {
  Items lacks{Msg::twin_lacks, {}};
  for (const std::string& lack : twin.lacks) lacks.items.emplace_back(lack_word(lack));
  Table table{{}, {{{}}, {{Msg::twin_there, {twin.name}}}, {Msg::twin_here}}};
  for (const auto& [what, there] : twin.versions) {
    const auto here = versions.find(what);
    if (here != versions.end() && here->second != there)
      table.rows.push_back({what, there, here->second});
  }
  Section section{{Msg::twin_title, {twin.name}}, {std::move(lacks)}};
  if (table.rows.empty())
    section.parts.emplace_back(Paragraph{Msg::twin_same});
  else
    section.parts.emplace_back(std::move(table));
  return section;
}

}  // namespace ernstfall

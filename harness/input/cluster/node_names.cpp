// node_names: compares names label by label, ignoring case: Kubernetes writes them in lowercase.
#include "harness/input/cluster/node_names.h"

#include "harness/foundation/core/lists.h"
#include "harness/foundation/core/text.h"

namespace ernstfall {
namespace {

bool is_short_for(const std::string& name, const std::string& whole) {
  return whole.size() > name.size() && whole.starts_with(name) && whole[name.size()] == '.';
}

}  // namespace

std::string own_name(const std::vector<std::string>& names, std::string_view called) {
  if (contains(names, called)) return std::string(called);
  const std::string wanted = lower_case(called);
  std::string
      in_short;  // the longest: of "cloud" and "cloud.berlin" the second is "cloud.berlin.example"
  std::vector<std::string> in_full;
  for (const std::string& name : names) {
    const std::string small = lower_case(name);
    if (small == wanted) return name;
    if (is_short_for(small, wanted) && name.size() > in_short.size()) in_short = name;
    if (is_short_for(wanted, small)) in_full.push_back(name);
  }
  if (!in_short.empty()) return in_short;
  return in_full.size() == 1 ? in_full.front() : std::string();
}

std::string drbd_peer(const std::vector<std::string>& members, std::string_view node,
                      std::string_view conn_name) {
  const std::string named = own_name(members, conn_name);
  if (!named.empty()) return named;
  if (members.size() == 2) return members[members[0] == node ? 1 : 0];
  return std::string(conn_name);
}

}  // namespace ernstfall

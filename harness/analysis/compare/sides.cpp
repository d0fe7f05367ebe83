// sides: identifies folders by disk identity, and copies by their records.
#include "harness/analysis/compare/sides.h"

#include <sys/stat.h>

#include <map>

namespace ernstfall {
namespace {

struct SideMember {
  std::string_view what;
  std::string folder;
  bool is_candidate = false;
};

// A cluster is locked by one run at a time, so no two begin in the same millisecond.
template <typename Recorded>
Status add_member(std::map<std::string, SideMember>& known, const SideMember& member,
                  const Recorded& made) {
  std::vector<std::string> keys;
  if (struct stat st{}; ::stat(member.folder.c_str(), &st) == 0)
    keys.push_back(fmt::format("on disk {} {}", st.st_dev, st.st_ino));
  if (!made.scenario.empty() && !made.cluster.empty() && !made.started_utc.empty())
    keys.push_back(fmt::format("{} of {} on {} at {}", member.what, made.scenario, made.cluster,
                               made.started_utc));
  for (const std::string& key : keys) {
    const auto [same, is_new] = known.emplace(key, member);
    if (is_new) continue;
    const std::string& other = same->second.folder;
    if (same->second.is_candidate == member.is_candidate)
      return fail_at(Errc::usage, member.folder,
                     "this {} is there twice, and would count as two: also as {}", member.what,
                     other);
    return fail_at(Errc::usage, member.folder,
                   "this {} is on both sides{}: against itself a candidate is never worse",
                   member.what, other == member.folder ? "" : ", the base has it as " + other);
  }
  return {};
}

}  // namespace

Status check_sides_differ(const ComparedSide& base, const ComparedSide& candidate) {
  std::map<std::string, SideMember> known;
  for (const bool is_candidate : {false, true}) {
    const ComparedSide& side = is_candidate ? candidate : base;
    for (const Row& run : side.runs)
      ERNSTFALL_CHECK(add_member(known, {"run", run->folder, is_candidate}, *run));
    for (const ComparedThreshold& one : side.thresholds)
      ERNSTFALL_CHECK(add_member(known, {"search", one.folder, is_candidate}, one.report));
  }
  return {};
}

}  // namespace ernstfall

// answers_fuzz: whatever a node or a service answers is read or refused, and never a crash. tests/README.md says how it runs.
#include <cstddef>
#include <cstdint>
#include <string_view>

#include "harness/analysis/check/lint.h"
#include "harness/analysis/init/survey.h"
#include "harness/foundation/drbd/events2.h"
#include "harness/foundation/remote/remote_script.h"
#include "probes/service_trash.h"

namespace ernstfall {
namespace {

Cluster pair() {
  Cluster cluster;
  for (const char* name : {"prod", "mirror"}) {
    Node& node = cluster.nodes.emplace_back();
    node.name = name;
    node.address = "10.77.0.11";
  }
  cluster.drbd = DrbdConfig{"r0", {"prod", "mirror"}};
  return cluster;
}

// Rules see what was read, so that a number nobody expected is met there too.
[[maybe_unused]] void judge(ClusterFacts facts) {
  facts.cluster = pair();
  facts.read_utc = "2026-12-24";
  static_cast<void>(lint(facts, {}));
}

[[maybe_unused]] void host(std::string_view said) {
  ClusterFacts facts;
  facts.nodes.push_back(host_facts({"prod", std::string(said)}));
  judge(std::move(facts));
}
[[maybe_unused]] void drbd(std::string_view said) {
  ClusterFacts facts;
  facts.drbd.push_back(drbd_facts({"prod", std::string(said)}, *pair().drbd));
  judge(std::move(facts));
}
[[maybe_unused]] void k8s(std::string_view said) {
  ClusterFacts facts;
  facts.k8s.push_back(k8s_facts({"prod", std::string(said)}, pair()));
  judge(std::move(facts));
}
[[maybe_unused]] void survey(std::string_view said) {
  ClusterFacts facts;
  add_surveyed_node(facts, {}, {"prod", std::string(said)});
  const SurveyedNode node = surveyed_nodes(facts).front();
  static_cast<void>(
      std::tuple(node.unknown(), node.reached(), node.listeners(), read_pod_owners(node)));
}
[[maybe_unused]] void events2(std::string_view said) {
  if (const auto state = parse_events2_dump(said, "r0")) static_cast<void>(state->summary());
}
// In pieces, as a socket hands it over: the first byte says how long they are.
[[maybe_unused]] void marks(std::string_view said) {
  MarkedOutput out("mark", 64);
  const std::size_t length = said.empty() ? 1 : 1 + static_cast<unsigned char>(said[0]) % 16U;
  for (std::size_t at = 0; at < said.size(); at += length) out.feed(said.substr(at, length));
  out.end();
  if (out.text().size() > 64) __builtin_trap();
}
[[maybe_unused]] void trash(std::string_view said) {
  static_cast<void>(find_in_trash(said, "ernstfall-1"));
}

}  // namespace
}  // namespace ernstfall

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  ernstfall::FUZZED({reinterpret_cast<const char*>(data), size});
  return 0;
}

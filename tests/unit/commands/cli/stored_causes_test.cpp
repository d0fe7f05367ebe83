// stored_causes_test: the first screen of each recorded run on stock-k3s names what was planted, and nothing else.
#include <gmock/gmock.h>

#include "harness/foundation/core/text.h"
#include "tests/unit/commands/cli/program_testing.h"

namespace ernstfall {
namespace {

using StoredCauses = program_testing::Program;

struct StoredCause {
  const char* run;
  const char* named;  // patterns
  const char* not_named;
};

constexpr auto kStoredCauses = std::to_array<StoredCause>({
    {"nothing-planted", "last hop to come back was the service's pod",
     "Traefik|CoreDNS|backend|The new pod|unexplained"},
    {"traefik-on-prod",
     "last hop to come back was the ingress controller Traefik.*outage: keep the ingress "
     "controller",
     "CoreDNS"},
    {"coredns-on-prod", "only after the cluster DNS CoreDNS.*outage: keep the cluster DNS",
     "Traefik"},
    {"database-on-prod",
     "only after the backend postgres.*outage: keep the backend postgres off prod",
     "Traefik|CoreDNS"},
    {"image-not-on-mirror", "ErrImageNeverPull: lab/cloud:3.*outage: keep the image",
     "Traefik|FailedMount"},
    {"volume-bound-to-prod", "Unschedulable.*volume thumbnails is bound to prod", "Traefik|Image"},
    {"drain", "waited on mirror.*FailedMount.*pod-follows-volume", "came back by itself"},
    {"full-root-disk", "waited on mirror.*FailedMount.*restart the kubelet",
     "waiting for the eviction"},
});

TEST_F(StoredCauses, AreOnTheFirstScreen) {
  ASSERT_NO_FATAL_FAILURE(unpack("tests/golden/stock-k3s/runs.tar.xz"));
  for (const StoredCause& cause : kStoredCauses) {
    std::string screen = run({"report", (elsewhere_.path() / cause.run).string()}).out;
    std::ranges::replace(screen, '\n', ' ');
    screen = join(words_of(screen), " ");
    EXPECT_THAT(screen, testing::ContainsRegex(cause.named)) << cause.run;
    EXPECT_THAT(screen, testing::Not(testing::ContainsRegex(cause.not_named))) << cause.run;
  }
}

// Its outage broke the limit only after the undo, and its diskless node was silent for 92 s.
TEST_F(StoredCauses, TheFigureThatBrokeALimitStandsBesideIt) {
  ASSERT_NO_FATAL_FAILURE(unpack("tests/golden/stock-k3s/drain-on-real-k3s.tar.xz"));
  const std::string folder = elsewhere_.path() / "0dd2c60-drain-on-real-k3s";
  const std::string screen = run({"report", folder}).out;
  EXPECT_THAT(screen,
              testing::ContainsRegex(
                  "cut off +1 min 36.8 s ± 0.5 s \\(ended only after the undo\\)\\s+limit 1 min"));
  EXPECT_THAT(screen, testing::ContainsRegex("redundancy restored +never lost"));
  EXPECT_THAT(run({"report", folder, "--json"}).out,
              testing::HasSubstr(R"("verdict": "violated")"));
}

TEST_F(StoredCauses, FaultsThatMissedEachOtherAreNotHeldAgainstTheRunbook) {
  ASSERT_NO_FATAL_FAILURE(unpack("tests/golden/four-faults/missed-overlap.tar.xz"));
  const std::string folder = elsewhere_.path() / "79835929-two-faults-miss-each-other";
  EXPECT_THAT(
      join(words_of(replace_all(run({"report", folder}).out, "\n", " ")), " "),
      testing::AllOf(testing::HasSubstr("INCONCLUSIVE"),
                     testing::HasSubstr("net.throttle on mirror was over before node.power-off"),
                     testing::Not(testing::HasSubstr("unbook"))));
}

}  // namespace
}  // namespace ernstfall

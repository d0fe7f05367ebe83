// replicas: what DRBD itself knows about the two replicas.
#include "harness/execution/rehearsal/replicas.h"

#include "embedded/rehearsal.h"
#include "harness/foundation/core/parallel.h"
#include "harness/foundation/lang/stored.h"

namespace ernstfall {

Result<std::array<Argv, 2>> ask_both(const Replicas& replicas, const Argv& call) {
  const std::array sides{replicas.primary, replicas.standby};
  const auto said =
      in_parallel(sides, [&](const NodeCall& side) { return side(embedded::replicas_sh, call); });
  for (const auto& answer : said) ERNSTFALL_CHECK(answer);
  return std::array{*said[0], *said[1]};
}

Result<Text> compare_generations(const Replicas& replicas) {
  ERNSTFALL_TRY(const auto said, ask_both(replicas, {"generation"}));
  if (said[0].empty() || said[1].empty()) return fail(Errc::protocol, "drbdadm get-gi failed");
  if (said[0] == said[1]) return Text(Msg::reh_same_generation, {join(said[0], ", ")});
  return fail_with(Errc::corrupt,
                   {Msg::reh_other_generation, {join(said[1], ", "), join(said[0], ", ")}});
}

Result<Text> find_online_verify(const Replicas& replicas) {
  ERNSTFALL_TRY(const Argv day,
                replicas.standby(embedded::replicas_sh, {"last_verify", replicas.drbd.disk}));
  if (!day.empty()) return Text(Msg::reh_verified, {day.front()});
  return fail_with(Errc::unsupported, {Msg::reh_not_verified, {replicas.drbd.resource}});
}

}  // namespace ernstfall

// read_survey: logs in to each node as it was typed, and runs survey.sh there as root if it may.
#include "embedded/facts.h"
#include "harness/execution/facts/read_facts.h"
#include "harness/foundation/core/parallel.h"
#include "harness/foundation/core/units.h"
#include "harness/foundation/remote/ssh_settings.h"
#include "harness/foundation/remote/sudo.h"

namespace ernstfall {
namespace {

constexpr Nanos kSurveyMax = std::chrono::seconds(60);

Deadline survey_deadline(double time_scale) {
  return Deadline::after(std::chrono::duration_cast<Nanos>(kSurveyMax * time_scale));
}

// With `transport: openssh` a file without a user means root.
SshAccess said_by_openssh(SshAccess typed) {
  if (typed.transport == Transport::openssh && typed.user.empty())
    if (const auto settings = ssh_settings(typed)) typed.user = settings->access.user;
  return typed;
}

// Spells out the SSH settings if they work that way too. The file then works with another
// ssh_config, such as that of the nightly service.
SshAccess for_cluster_file(const SshAccess& typed, double time_scale, const std::stop_token& stop) {
  if (typed.transport == Transport::docker) return typed;
  const auto full = said_in_full(typed);
  if (!full) return said_by_openssh(typed);
  const auto remote = make_remote(full->host, *full, time_scale);
  const bool reached = remote && exec_ok(**remote, {"true"}, survey_deadline(time_scale), stop);
  return reached ? *full : said_by_openssh(typed);
}

// The best of three: one hiccup does not make a slow node.
Nanos round_trip_of(Remote& remote, Deadline deadline, const std::stop_token& stop) {
  Nanos best = Nanos::max();
  for (int i = 0; i < 3; ++i) {
    const RunClock clock;
    if (exec_ok(remote, {"true"}, deadline, stop)) best = std::min(best, Nanos(clock.now()));
  }
  return best == Nanos::max() ? Nanos() : best;
}

// Adds the sections "lacks-root", which says why, and "survey-ns" and "round-trip-ns".
Result<NodeFacts> survey(SshAccess& ssh, double time_scale, const std::stop_token& stop) {
  ERNSTFALL_TRY(const auto remote, make_remote(ssh.host, ssh, time_scale));
  ERNSTFALL_TRY(const std::string lacks_root,
                why_not_root(*remote, survey_deadline(time_scale), stop));
  const RemoteCommand command{.argv = {"sh", "-s"},
                              .stdin_text = with_time_scale(embedded::survey_sh, time_scale),
                              .max_output_bytes = 16U << 20U,
                              .by_sudo = lacks_root.empty()};
  const RunClock clock;
  const auto result = remote->exec(command, survey_deadline(time_scale), stop);
  const Nanos took(clock.now());
  if (!result && result.error().code == Errc::timeout)
    return fail_at(Errc::timeout, ssh.host,
                   "its settings were not read after {}, and nothing was changed there; if the "
                   "node is slow or busy, try --time-scale {:g}",
                   format_duration(took), 4 * time_scale);
  ERNSTFALL_CHECK(result);
  NodeFacts said(ssh.host, result->out);
  if (!said.whole) return fail_at(Errc::protocol, ssh.host, "{}", said.whole.error().what);
  ssh = for_cluster_file(ssh, time_scale, stop);
  said.sections["lacks-root"] = lacks_root;
  said.sections["survey-ns"] = std::to_string(took.count());
  said.sections["round-trip-ns"] =
      std::to_string(round_trip_of(*remote, survey_deadline(time_scale), stop).count());
  return said;
}

}  // namespace

Result<ClusterFacts> read_survey(const std::vector<SshAccess>& nodes, double time_scale,
                                 const std::stop_token& stop) {
  std::vector<SshAccess> spelled_out = nodes;
  const auto said =
      in_parallel(spelled_out, [&](SshAccess& ssh) { return survey(ssh, time_scale, stop); });
  Result<ClusterFacts> facts;
  for (std::size_t i = 0; i < nodes.size(); ++i) {
    if (said[i] && facts) add_surveyed_node(*facts, spelled_out[i], *said[i]);
    if (said[i]) continue;
    if (facts)
      facts = fail(said[i].error().code, "{}", to_string(said[i].error()));
    else
      facts.error().what += "\n" + to_string(said[i].error());
  }
  return facts;
}

}  // namespace ernstfall

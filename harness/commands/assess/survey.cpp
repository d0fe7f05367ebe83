// survey: `check`, and then the rehearsal, always anew.
#include "harness/commands/assess/survey.h"

#include "harness/analysis/table/read_rows.h"
#include "harness/commands/allowed_tests.h"
#include "harness/commands/check/check_until_fit.h"
#include "harness/commands/launch/catalogue.h"

namespace ernstfall {
namespace {

// No row: there is no standby, or no rehearsal is wanted.
Result<Row> rehearse_with_cut(const Cluster& written, RunRequest request, const Argv& named,
                              const std::stop_token& stop) {
  ERNSTFALL_TRY(const Cluster cluster, with_roles_now(written, request));
  ERNSTFALL_TRY(const auto scenario, allowed_rehearsal(cluster, request.cluster.file, named));
  if (!scenario) return Row();
  request.cuts_power_on_copy = true;
  ERNSTFALL_TRY(const MadeRun made, run_once(cluster, scenario_once(*scenario), request, stop));
  return rows_of_folders({made.folder}, catalogue()).front();
}

}  // namespace

Result<Survey> survey_cluster(const Cluster& cluster, const RunRequest& request, const Argv& named,
                              const std::stop_token& stop) {
  ERNSTFALL_CHECK(check_ignored_rules(cluster));
  Survey survey{cluster, format_utc(wall_now()), {}};
  ERNSTFALL_TRY(LintReport check, check_until_fit(cluster, {}, {}, stop, *request.world));
  check.situation.may_show_secrets = false;
  survey.check = std::make_shared<const LintReport>(std::move(check));
  if (stop.stop_requested()) return fail(Errc::cancelled, "stopped before the rehearsal");
  const Result<Row> rehearsal = rehearse_with_cut(cluster, request, named, stop);
  if (rehearsal) {
    survey.rehearsal = *rehearsal;
    return survey;
  }
  const Errc code = rehearsal.error().code;
  if (code == Errc::cancelled || code == Errc::busy || code == Errc::internal)
    return tl::unexpected(rehearsal.error());
  warn_on(rehearsal);
  survey.why_no_rehearsal = to_string(rehearsal.error());
  return survey;
}

}  // namespace ernstfall

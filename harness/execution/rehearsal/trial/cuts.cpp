// cuts: all hit the same copy, one after the other, so the first failure ends them.
#include "harness/execution/rehearsal/trial/cuts.h"

#include "embedded/rehearsal.h"
#include "harness/execution/rehearsal/cut_timing.h"
#include "harness/foundation/core/lists.h"
#include "harness/foundation/lang/stored.h"

namespace ernstfall::trial {
namespace {

class Cuts {
 public:
  Cuts(const Site& site, Versions& versions) : site_(site), versions_(versions) {}

  // This start follows no cut, so a failure of it is not held against the version.
  Status prepare() {
    ERNSTFALL_CHECK(stop({"move_to_slow_disk", site_.file_system, site_.mount_options}));
    if (const Status started = start(); !started)
      return fail_with(Errc::unsupported, message_of(started.error()));
    // After the rollback it may migrate again, and nobody was promised that a cut spares that.
    if (!site_.request.migrated_when.empty()) return {};
    const auto quiet =
        site_.copy(embedded::trial_cuts_sh, {"await_migration", site_.seconds_max(), ""});
    if (!quiet) return fail_with(Errc::unsupported, message_of(quiet.error()));
    return {};
  }

  // Errc::corrupt has the reason of the first start, which the later ones take for harmless.
  Status cut_and_start() {
    const auto busy_ms = std::chrono::duration_cast<std::chrono::milliseconds>(time_until_cut());
    ERNSTFALL_CHECK(
        stop({"cut_power", site_.file_system, site_.mount_options, std::to_string(busy_ms.count()),
              site_.served.host, site_.served.folder}));
    Status first = start();
    for (int tries = 1; is_defect(first) && tries < kStartsAfterCut; ++tries) {
      ERNSTFALL_CHECK(stop({}));
      if (Status again = start(); !is_defect(again)) return again;
    }
    return first;
  }

 private:
  static bool is_defect(const Status& status) {
    return !status && status.error().code == Errc::corrupt;
  }

  Status stop(const Argv& how) {
    const Argv call{"stop_service", fmt::format("cut{}", ++round_)};
    ERNSTFALL_CHECK(site_.copy(embedded::trial_cuts_sh, with_more(call, how)));
    return {};
  }

  Status start() {
    ERNSTFALL_CHECK(versions_.choose(Version::next));
    ERNSTFALL_CHECK(versions_.start());
    ERNSTFALL_CHECK(site_.copy(embedded::trial_cuts_sh,
                               {"try_upload", site_.served.host, site_.served.folder}));
    return {};
  }

  const Site& site_;
  Versions& versions_;
  int round_ = 0;
};

std::uint64_t failures_of(const CutTally& cuts) {
  return cuts.does_not_start + cuts.takes_no_uploads;
}

Text record_of_old_version(const CutTally& cuts) {
  if (cuts.known() == 0) return Msg::try_old_never_cut;
  return {Msg::try_old_cuts, {CountValue{failures_of(cuts)}, CountValue{cuts.known()}}};
}

}  // namespace

Result<Text> cut_power(const Site& site, Versions& versions, nlohmann::json& numbers) {
  if (!site.why_no_cuts.empty()) return fail_with(Errc::unsupported, site.why_no_cuts);
  Cuts cuts(site, versions);
  ERNSTFALL_CHECK(cuts.prepare());
  for (std::uint64_t number = 1; number <= site.cuts; ++number) {
    site.announce(fmt::format("power cut {} of {}", number, site.cuts));
    numbers["cuts"] = number;
    const Status back = cuts.cut_and_start();
    if (back) continue;
    if (back.error().code != Errc::corrupt) return tl::unexpected(back.error());
    numbers["old_fails"] = failures_of(site.cuts_of_old) > 0;
    const Text failed(Msg::try_cut_fails, {CountValue{number}, inner(message_of(back.error()))});
    return fail_with(Errc::corrupt, clauses(failed, record_of_old_version(site.cuts_of_old)));
  }
  return Text(Msg::try_cuts_survived, {CountValue{site.cuts}});
}

}  // namespace ernstfall::trial

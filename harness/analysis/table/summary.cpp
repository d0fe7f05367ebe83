// summary: the JSON of a run's summary.
#include "harness/analysis/table/summary.h"

#include "harness/analysis/verdict/check.h"
#include "harness/foundation/core/lists.h"
#include "harness/foundation/lang/stored.h"

namespace ernstfall {

std::optional<double> RunSummary::cost_ms() const {
  if (all_outages) return all_outages->upper_ms;
  const std::optional<double>& longest_ms = longest_outage().upper_ms;
  return longest_ms ? std::optional(*longest_ms + way_back_ms.value_or(0)) : std::nullopt;
}

UploadsLost RunSummary::uploads_lost() const {
  if (!rehearsal) return {lost_or_unreadable(), acknowledged};
  return {static_cast<std::uint64_t>(rehearsal->cut_lost.value_or(0)),
          static_cast<std::uint64_t>(rehearsal->cut_acknowledged.value_or(0))};
}

std::vector<std::string> RunSummary::broken_invariants() const {
  return where(failed,
               [](const std::string& check) { return invariant_of(check) != Invariant::none; });
}

void RunSummary::set_outages(const OutageValue& longest, const std::optional<OutageValue>& own) {
  outage = own.value_or(longest);
  if (longest.lower_ms != outage.lower_ms || longest.upper_ms != outage.upper_ms)
    longer_outage = longest;
}

void json_fields(JsonFields& fields, PastRehearsal& rehearsal) {
  fields("could_take_over", rehearsal.could_take_over);
  fields("summary", rehearsal.summary);
  fields("mounted_ms", rehearsal.mounted_ms);
  fields("service_up_ms", rehearsal.service_up_ms);
  fields("pause_ms", rehearsal.pause_ms);
  fields("predicted_outage_ms", rehearsal.predicted_outage_ms);
  fields("compared_share", rehearsal.compared_share);
  fields("round_ms", rehearsal.round_ms);
  fields("differing_bytes", rehearsal.differing_bytes);
  if (fields.input() == nullptr && !rehearsal.cut_lost) return;
  fields.object("power_cut", [&rehearsal](JsonFields& cut) {
    cut("acknowledged", rehearsal.cut_acknowledged);
    cut("lost", rehearsal.cut_lost);
    cut("window_ms", rehearsal.cut_window_ms);
  });
}

void json_fields(JsonFields& fields, RunSummary& run) {
  const bool is_read = fields.input() != nullptr;
  OutageValue longest = run.longest_outage();
  std::optional<OutageValue> own = is_read ? std::nullopt : std::optional(run.outage);
  fields("run_id", run.run_id);
  fields.or_null("started", run.started_utc);
  fields.only_if(run.problem.empty(), "verdict", run.verdict);
  fields("counts", run.counts);
  fields("outage_ms", longest);
  fields("outage_allowed_ms", run.outage_allowed_ms);
  fields("latency_before_ms", run.latency_before_ms);
  fields("latency_during_ms", run.latency_during_ms);
  fields("lost", run.lost);
  fields("fault_outage_ms", own);
  fields("all_outages_ms", run.all_outages);
  fields("survived", run.survived);
  fields("unreadable", run.unreadable);
  fields.if_set("not_read", run.not_read);
  fields.if_set("loss_seen_on", run.loss_seen);
  fields.if_set("way_back_ms", run.way_back_ms);
  fields.if_set("rehearsal", run.rehearsal);
  fields.if_set("accepted", run.accepted);
  if (is_read) run.set_outages(longest, own);
}

void ending_fields(JsonFields& fields, RunSummary& run) {
  json_fields(fields, run);
  fields("scenario", run.scenario);
  fields("duration_s", run.duration_s);
  fields("why", run.why);
  fields("not_judged", run.not_judged);
  fields.if_set("failed", run.failed);
  fields("aborted", run.aborted);
}

void kept_fields(JsonFields& fields, RunSummary& run) {
  ending_fields(fields, run);
  optional_message_field(fields, "aborted", run.aborted);
  fields("cluster", run.cluster);
  fields.if_set("attended", run.attended);
  fields("class", run.cluster_class);
  fields("recovered_by", run.recovered_by);
  fields.if_set("takeover_ms", run.takeover_ms);
  fields.if_set("acknowledged", run.acknowledged);
  fields("targets", run.targets);
  fields.if_set("one_copy_ms", run.one_copy_ms);
  fields.if_set("resync_bits_per_s", run.resync_bits_per_s);
  fields.if_set("product", run.product);
  fields.if_set("power_cuts", run.cuts);
  fields.if_set("crash_resyncs", run.crash_costs);
}

}  // namespace ernstfall

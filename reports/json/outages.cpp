// outages: `rto` and each entry of `outages` share the fields of one outage.
#include "reports/json/outages.h"

#include "harness/analysis/run/recovery/steps.h"

namespace ernstfall {
namespace outage_json {
namespace {

OrderedJson last_hop_json(const PathCause& path) {
  if (!path.cause) return nullptr;
  return {{"kind", hop_kind_name(path.cause->kind)},
          {"name", path.cause->name},
          {"reason", or_null(path.reason)}};
}

OrderedJson past_ingress_json(const std::optional<PastIngress>& answers) {
  if (!answers) return nullptr;
  return {{"node", answers->node}, {"answered_ms", answers->answered_ms}};
}

OrderedJson failback_json(const std::optional<OutageValue>& outage) {
  if (!outage) return nullptr;
  return {{"lower_ms", or_null(outage->lower_ms)},
          {"upper_ms", or_null(outage->upper_ms)},
          {"outage_observed", outage->observed}};
}

OrderedJson verdict_json(const std::optional<Verdict>& verdict) {
  return verdict ? OrderedJson(verdict_name(*verdict)) : OrderedJson();
}

OrderedJson shared_fields(const OutageResult& outage) {
  return {{"probe", outage.probe},
          {"lower_ms", or_null(outage.lower_ms)},
          {"upper_ms", or_null(outage.upper_ms)},
          {"probe_period_ms", outage.probe_period_ms},
          {"recovered_by", recovered_by_name(outage.recovered_by)},
          {"down_at", at_ms(outage.down_at)},
          {"up_at", at_ms(outage.up_at)},
          {"past_ingress", past_ingress_json(outage.past_ingress)},
          {"last_hop", last_hop_json(outage.cause)},
          {"only_slow_from_ms", at_ms(outage.cause.slow_from)},
          {"problem", outage.problem},
          {"ended_by_test_ms", or_null(outage.ended_by_test_ms)},
          {"reaction_ms", or_null(outage.reaction_ms)}};
}

}  // namespace
}  // namespace outage_json

OrderedJson at_ms(const std::optional<TimeNs>& at) {
  return at ? OrderedJson(to_ms(*at)) : OrderedJson();
}

OrderedJson phases_json(const std::vector<PhaseSpan>& phases) {
  return json_list(phases, [](const PhaseSpan& phase) -> OrderedJson {
    return {{"until", phase.until->name},
            {"begin_ms", to_ms(phase.begin)},
            {"end_ms", to_ms(phase.end)},
            {"lower_ms", to_ms(phase.lower_ns)},
            {"upper_ms", to_ms(phase.upper_ns)},
            {"unordered", phase.unordered},
            {"governed_by", phase.governed_by},
            {"beside", phase.beside},
            {"proof", phase.proof}};
  });
}

OrderedJson rto_json(const RunReport& report) {
  const OutageResult& longest = report.longest_outage();
  const std::optional<Bounds>& redundancy_ms = report.rto.redundancy_ms;
  OrderedJson rto = outage_json::shared_fields(longest);
  rto.update(
      {{"outage_observed", longest.outage_observed},
       {"outages", longest.outages},
       {"allowed_ms", or_null(report.rto_allowed_ms)},
       {"back_after_allowed_ms", or_null(report.back_after_allowed_ms)},
       {"redundancy_restored_ms", or_null(upper_of(redundancy_ms))},
       {"redundancy_lower_ms", or_null(lower_of(redundancy_ms))},
       {"redundancy_allowed_ms", or_null(report.redundancy_allowed_ms)},
       {"redundancy_ended_by_test_ms", or_null(redundancy_ms.value_or(Bounds()).ended_by_test)},
       {"way_back", outage_json::failback_json(report.rto.failback)}});
  return rto;
}

OrderedJson outages_json(const RunReport& report) {
  return json_list(report.outages, [&report](const OutageResult& outage) {
    OrderedJson json{{"number", outage.number},
                     {"is_faults_own", outage.number == report.rto.number},
                     {"is_judged", outage.is_judged},
                     {"followed", followed_name(outage.followed)},
                     {"followed_at", at_ms(outage.followed_at)},
                     {"kind", outage_kind_name(outage.kind)},
                     {"affected", affected_name(outage.affected)},
                     {"sent", outage.sent},
                     {"failed", outage.failed}};
    json.update(outage_json::shared_fields(outage));
    json.update({{"until_undo_ms", or_null(outage.until_undo_ms)},
                 {"within_limit", outage_json::verdict_json(outage.within_limit)},
                 {"back_in_time", outage_json::verdict_json(outage.back_in_time)},
                 {"phases", phases_json(outage.phases)}});
    return json;
  });
}

}  // namespace ernstfall

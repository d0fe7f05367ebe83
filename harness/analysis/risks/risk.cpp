// risk: the names of the weights, the order of risks, and their JSON.
#include "harness/analysis/risks/risk.h"

#include "harness/foundation/core/lists.h"
#include "harness/foundation/lang/stored.h"

namespace ernstfall {
namespace {

Risks worst_of_each_subject(Risks risks) {
  // Of equal weights, what was measured comes before what is only predicted.
  std::ranges::stable_sort(risks, std::greater(), [](const Risk& risk) {
    return std::tuple(risk.weight, !risk.is_outdated, risk.source != Risk::Source::prediction);
  });
  Risks each_once;
  for (Risk& risk : risks)
    if (!contains(each_once, &Risk::subject, risk.subject)) each_once.push_back(std::move(risk));
  return each_once;
}

}  // namespace

NameTable<RiskWeight> enum_names(RiskWeight /*weight*/) {
  static constexpr std::array<Named<RiskWeight>, 14> kNames{{
      {RiskWeight::untested, "untested", Msg::weight_untested},
      {RiskWeight::warning, "warning", Msg::weight_warning},
      {RiskWeight::slower, "slower", Msg::weight_slower},
      {RiskWeight::no_alert, "no-alert", Msg::weight_no_alert},
      {RiskWeight::fails_test, "fails-test", Msg::weight_fails_test},
      {RiskWeight::needs_person, "needs-person", Msg::weight_needs_person},
      {RiskWeight::stays_down, "stays-down", Msg::weight_stays_down},
      {RiskWeight::short_of_room, "short-of-room", Msg::weight_short_of_room},
      {RiskWeight::error, "error", Msg::weight_error},
      {RiskWeight::no_standby, "no-standby", Msg::weight_no_standby},
      {RiskWeight::loses_uploads, "loses-uploads", Msg::weight_loses_uploads},
      {RiskWeight::does_not_start, "does-not-start", Msg::weight_does_not_start},
      {RiskWeight::damages_data, "damages-data", Msg::weight_damages_data},
      {RiskWeight::left_dirty, "left-dirty", Msg::weight_left_dirty},
  }};
  return kNames;
}

void json_fields(JsonFields& fields, Risk& risk) {
  fields("weight", risk.weight);
  fields("subject", risk.subject);
  fields("source", risk.source);
  fields("seen", risk.seen_utc);
  fields.or_null("run_id", risk.run_id);
  fields("outdated", risk.is_outdated);
  message_field(fields, "what", risk.what);
  message_field(fields, "to_do", risk.to_do);
}

bool Risk::can_be_accepted() const {
  return contains(std::array{RiskWeight::slower, RiskWeight::no_alert, RiskWeight::needs_person,
                             RiskWeight::stays_down, RiskWeight::loses_uploads},
                  weight);
}

SortedRisks sort_risks(const std::vector<Risks>& lists, const std::vector<AcceptedRisk>& accepted,
                       const std::string& now_utc) {
  const auto in_force =
      where(accepted, [&now_utc](const AcceptedRisk& one) { return now_utc < one.until; });
  SortedRisks risks;
  for (const Risks& list : lists)
    for (const Risk& risk : list)
      if (const AcceptedRisk* const by = find_by(in_force, &AcceptedRisk::subject, risk.subject);
          by != nullptr && risk.can_be_accepted())
        risks.accepted.emplace_back(risk).to_do = {Msg::risk_accepted, {by->until, by->reason}};
      else
        risks.standing.push_back(risk);
  return {worst_of_each_subject(std::move(risks.standing)),
          worst_of_each_subject(std::move(risks.accepted))};
}

}  // namespace ernstfall

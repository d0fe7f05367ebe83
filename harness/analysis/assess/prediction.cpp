// prediction: a node's loss as `check` and a rehearsal foresee it. What is in doubt stays unknown,
// because a prediction can rule a class out.
#include "harness/analysis/assess/node_cost.h"
#include "harness/analysis/check/lint.h"
#include "harness/foundation/core/lists.h"
#include "harness/foundation/core/units.h"

namespace ernstfall {
namespace node_prediction {
namespace {

using Until = TimeCost::Until;

TimeCost unknown_time(Text why) {
  return {.note = std::move(why)};
}

FigureValue roughly(double ms) {
  return {format_roughly(std::chrono::milliseconds(static_cast<std::int64_t>(ms)))};
}

struct Takeover {
  std::optional<double> ms = {};
  Text why_unknown = {};
  Text why_impossible = {};
  Text may_not_start = {};  // on any node, after a power cut
};

// One standby that can take over is enough, and the slowest of those sets the time.
Takeover rehearsed_takeover(const Row& rehearsal) {
  if (!rehearsal) return {.why_unknown = Msg::cost_no_rehearsal};
  if (rehearsal->standbys.empty()) return {.why_unknown = rehearsal->why_not};
  Takeover takeover;
  for (const RehearsedStandby& standby : rehearsal->standbys) {
    takeover.may_not_start = failed_starts_text(standby.cut.cuts);
    takeover.ms = std::max(takeover.ms, standby.predicted_ms);
    takeover.why_unknown =
        standby.predicted_by.id == Msg::reh_predicted_by ? standby.summary : standby.predicted_by;
  }
  const auto has_failed = [](const RehearsedStandby& one) { return one.verdict == Verdict::fail; };
  if (std::ranges::all_of(rehearsal->standbys, has_failed))
    takeover.why_impossible = rehearsal->standbys.front().summary;
  return takeover;
}

struct Promoter {
  Text name = {};  // empty: there is none, unless that is unknown
  Text why_unknown = {};
};

// A cluster manager that runs only on the Primary is lost with it.
Promoter promoter_of(const Survey& survey, const std::string& primary) {
  if (const auto own = survey.cluster.takeover_after)
    return {*own > Nanos() ? Text(Msg::cost_own_automation) : Text()};
  if (survey.cluster.serves_from_pods() && survey.cluster.drbd &&
      survey.cluster.drbd->mount.empty())
    return {"Kubernetes"};
  const auto standbys =
      where(survey.check->situation.state.members, [&primary](const outage::Member& member) {
        return member.has_copy && member.node != primary;
      });
  for (const outage::Member& member : standbys)
    if (!member.manager.empty()) return {member.manager};
  for (const outage::Member& member : standbys)
    if (member.may_promote && !member.may_promote->empty())
      return {.why_unknown = {Msg::cost_may_promote, {member.may_promote->front(), member.node}}};
  const auto is_read = [](const outage::Member& one) { return one.is_up() && one.may_promote; };
  if (standbys.empty() || !std::ranges::all_of(standbys, is_read))
    return {.why_unknown = Msg::cost_manager_unread};
  return {};
}

TimeCost time_of_primary(const Takeover& takeover, const Promoter& promoter) {
  if (!takeover.may_not_start.empty())
    return {Basis::predicted, Until::person, Msg::cost_person_repairs, takeover.may_not_start};
  if (!takeover.why_impossible.empty())
    return {.basis = Basis::predicted,
            .until = Until::node_back,
            .words = Msg::loss_node_back,
            .note = takeover.why_impossible,
            .mend = GapOption{Msg::opt_mend_standby, Msg::opt_reading_cost}};
  const Text length = takeover.ms ? Text(Msg::cost_takeover_alone, {roughly(*takeover.ms)})
                                  : Text(Msg::cost_takeover_unknown, {inner(takeover.why_unknown)});
  if (!promoter.why_unknown.empty()) return unknown_time(clauses(promoter.why_unknown, length));
  if (promoter.name.empty() && !takeover.ms)
    return {Basis::predicted, Until::person, Msg::cost_person,
            clauses(Msg::cost_no_manager, length)};
  if (!takeover.ms) return unknown_time(length);
  if (promoter.name.empty())
    return {Basis::predicted,
            Until::person,
            {Msg::cost_person_and, {roughly(*takeover.ms)}},
            Msg::cost_no_manager,
            takeover.ms};
  return {Basis::predicted,
          Until::by_itself,
          {Msg::cost_manager_and, {roughly(*takeover.ms), inner(promoter.name)}},
          {},
          takeover.ms};
}

// None: something could stand in for each hop that users certainly need.
std::optional<TimeCost> lasting_outage(const NodeLoss& loss) {
  const std::vector<HopLoss> gone = where(loss.hops, [&loss](const HopLoss& one) {
    return one.until == HopLoss::Until::node_back && one.hop.is_certain &&
           one.hop.is_only_on(loss.node);
  });
  if (gone.empty()) return std::nullopt;
  const auto title = [](const HopLoss& one) { return with_note(one.hop.title(), one.why); };
  TimeCost cost{Basis::predicted,
                Until::node_back,
                Msg::loss_node_back,
                {Msg::cost_needs, {pluck(gone, title)}}};
  const Hop& first = gone.front().hop;
  if (first.kind == HopKind::entry || loss.is_only_control) return cost;
  if (!first.on_volume && first.kind != HopKind::drbd)
    cost.mend = {{Msg::next_spread_hop, {inner(first.title()), loss.node}}, Msg::opt_hop_cost};
  else
    cost.mend = {first.has_pods() ? Text(Msg::next_unblock_pod, {inner(first.title())})
                                  : Text(Msg::opt_resync),
                 Msg::opt_reading_cost};
  return cost;
}

// The hops come with the slowest first.
TimeCost passing_outage(const NodeLoss& loss, const UserPath& path) {
  if (!loss.hops.empty()) {
    const HopLoss& slowest = loss.hops.front();
    const Text what =
        with_note(slowest.hop.title(), slowest.hop.is_certain ? Text() : Msg::hop_if_needed);
    const bool is_timed =
        slowest.until == HopLoss::Until::eviction || slowest.until == HopLoss::Until::not_ready;
    if (!is_timed || !slowest.hop.is_certain)
      return unknown_time(labelled(what, slowest.how_long()));
    return {Basis::predicted, Until::by_itself, slowest.how_long(), what, slowest.wait_ms};
  }
  if (const std::vector<Text> parts = unplaced_parts(path); !parts.empty())
    return unknown_time({Msg::name_only, {parts}});
  if (!path.unread.empty()) return unknown_time({Msg::path_unread, {join(path.unread, ", ")}});
  if (loss.has_second_copy) return {Basis::predicted, Until::by_itself, Msg::cost_writes_pause};
  return {Basis::predicted, Until::no_outage, Msg::cost_not_at_all};
}

// The path has only the hops of today's way in, so it cannot say what the other way would need.
bool has_other_way_in(const Survey& survey, const std::string& node) {
  const Hop* const entry = survey.check->path.find(HopKind::entry);
  return entry != nullptr && contains(entry->nodes, node) && !entry->is_only_on(node);
}

// A loss is worse than a doubt, and a doubt worse than no loss.
const RehearsedStandby* worst_cut(const Row& rehearsal) {
  if (!rehearsal || rehearsal->standbys.empty()) return nullptr;
  return &*std::ranges::max_element(rehearsal->standbys, {}, [](const RehearsedStandby& one) {
    return std::pair(one.cut.unusable(), one.cut.acknowledged == 0 || one.cut.not_read_back() > 0);
  });
}

}  // namespace
}  // namespace node_prediction

TimeCost predict_time(const std::string& node, const std::string& primary, const Survey* survey,
                      const Row& rehearsal) {
  using namespace node_prediction;
  const Takeover takeover = rehearsed_takeover(rehearsal);
  if (survey == nullptr)
    return node == primary && rehearsal
               ? time_of_primary(takeover, {.why_unknown = Msg::cost_manager_unread})
               : unknown_time(Msg::cost_not_checked);
  const NodeLoss* const loss = find_by(survey->check->losses, &NodeLoss::node, node);
  const bool has_path = loss != nullptr && survey->cluster.service;
  if (has_path && node != primary && has_other_way_in(*survey, node))
    return unknown_time(Msg::cost_second_ingress);
  if (auto lasting = has_path ? lasting_outage(*loss) : std::nullopt) return std::move(*lasting);
  if (node == primary) return time_of_primary(takeover, promoter_of(*survey, primary));
  return has_path ? passing_outage(*loss, survey->check->path) : unknown_time(Msg::cost_no_path);
}

DataCost predict_data(const std::string& node, const std::string& primary, const Survey* survey,
                      const Row& rehearsal) {
  using namespace node_prediction;
  if (node != primary)
    return survey != nullptr && !survey->check->path.primary.empty()
               ? DataCost{Basis::predicted, Msg::cost_no_data}
               : DataCost();
  const RehearsedStandby* const standby = worst_cut(rehearsal);
  if (standby == nullptr || standby->cut_words.empty()) return {.note = Msg::cost_no_cut};
  const RpoResult& cut = standby->cut;
  const bool is_sure =
      cut.acknowledged > 0 && cut.not_read_back() == 0 && cut.cuts.all().rules_out_loss();
  if (cut.unusable() == 0 && !is_sure) return {.note = standby->cut_words};
  return {Basis::predicted,
          {Msg::cost_lost, {CountValue{cut.unusable()}, CountValue{cut.acknowledged}}},
          clauses(clauses(Msg::loss_on_copy, cut_details(cut)), no_harm_text(cut.cuts)),
          cut.unusable(),
          cut.acknowledged};
}

}  // namespace ernstfall

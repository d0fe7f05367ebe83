// situation: tells a split brain, a lost Primary and a finished move apart.
#include "harness/lint/situation.h"

#include "harness/cluster/roles.h"
#include "harness/core/lists.h"
#include "harness/core/units.h"
#include "harness/lang/messages.h"
#include "harness/lint/drbd_advice.h"
#include "harness/lint/lint.h"
#include "harness/lint/promotion.h"
#include "harness/scenario/directions.h"

namespace ernstfall {
namespace {

std::uint64_t unshared_bytes(const DrbdNodeState& state) {
  std::int64_t most_kib = 0;
  for (const auto& [name, link] : state.connections) {
    std::int64_t kib = 0;
    for (const auto& [number, volume] : link.volumes)
      if (volume.peer_client != true) kib += volume.out_of_sync_kib.value_or(0);
    most_kib = std::max(most_kib, kib);
  }
  return static_cast<std::uint64_t>(most_kib) * 1024;
}

// An ignored finding does not serve anybody.
std::optional<bool> are_users_served(const LintFacts& facts) {
  const LintOutcome outcome = lint(facts, {.rules = {"service.answers"}}).outcomes.front();
  if (outcome.state == LintOutcome::State::found) return false;
  if (outcome.state != LintOutcome::State::passed || !facts.service) return std::nullopt;
  // The status page answers without the volume, and the user's files do not.
  constexpr int kServerError = 500;
  const Result<int>& files = facts.service->login;
  return files ? *files < kServerError : files.error().code != Errc::unreachable;
}

class SituationReader {
 public:
  using Promotion = Situation::Promotion;

  explicit SituationReader(const LintFacts& facts) : facts_(facts) {
    for (const DrbdFacts& one : facts.drbd)
      if (one.state ? !one.state->diskless_on_purpose()
                    : facts.cluster.find_node(one.node)->has_copy() || facts.drbd.size() == 2)
        copies_.push_back(&one);
    for (const HostFacts& host : facts.hosts)
      if (!host.answered && !is_observed(host.node)) silent_.push_back(host.node);
  }

  Situation read() {
    now_.users_served = are_users_served(facts_);
    now_.primary = facts_.primary();
    now_.moved_from = facts_.cluster.moved_from;
    const DrbdFacts* primary = find_by(facts_.drbd, &DrbdFacts::node, now_.primary);
    if (primary != nullptr && primary->log.promoted_s)
      now_.primary_since_utc = utc_of_log(*primary->log.promoted_s);
    const bool is_apart =
        std::ranges::any_of(copies_, [this](const auto* one) { return is_alone(*one); });
    const bool all_secondary =
        !copies_.empty() && std::ranges::all_of(facts_.drbd, [](const auto& one) {
          return one.state && one.state->role == "Secondary";
        });
    now_.is_outage = !silent_.empty() || is_apart || all_secondary;
    if (now_.is_outage) describe_nodes();
    if (is_split())
      offer_both_sides();
    else if (now_.is_outage && copies_.size() > 1)
      advise(is_apart);
    else if (!now_.moved_from.empty())
      now_.procedures.push_back(failback_procedure(facts_.cluster, now_.primary));
    return now_;
  }

 private:
  bool is_observed(const std::string& node) const {
    const DrbdFacts* member = find_by(facts_.drbd, &DrbdFacts::node, node);
    return member != nullptr && member->state;
  }

  bool is_alone(const DrbdFacts& copy) const {
    return copy.state && !copy.state->fully_redundant() &&
           std::ranges::all_of(copies_, [&copy](const DrbdFacts* other) {
             return role_seen_by(copy, other->node).empty();
           });
  }

  // A Primary that has crashed also marks blocks, so two sides with changes prove no split brain.
  bool is_split() const {
    int primaries = 0;
    for (const DrbdFacts* copy : copies_)
      if (is_alone(*copy) &&
          (copy->log.has_split_brain || (copy->state->role == "Primary" && ++primaries > 1)))
        return true;
    return false;
  }

  void describe_nodes() {
    for (const std::string& node : silent_)
      now_.nodes.push_back(
          labelled(node, contains(facts_.switched_off, node) ? Msg::now_off : Msg::now_silent));
    for (const DrbdFacts* copy : copies_) {
      if (contains(silent_, copy->node)) continue;
      Text line = copy->state ? copy->state->summary() : copy->state.error().what;
      if (is_alone(*copy) && unshared_bytes(*copy->state) > 0)
        line = clauses(
            line, {Msg::now_unshared, {FigureValue{format_bytes(unshared_bytes(*copy->state))}}});
      now_.nodes.push_back(labelled(copy->node, line));
    }
  }

  void offer_both_sides() {
    now_.promotion = Promotion::split_brain;
    now_.reasons.emplace_back(Msg::now_split_why);
    if (copies_.size() != 2) return;
    for (const auto& [kept, dropped] :
         {std::pair(copies_[0], copies_[1]), {copies_[1], copies_[0]}}) {
      const std::string& resource = kept->resource;
      now_.procedures.push_back(
          {{Msg::now_keep, {kept->node, dropped->node}},
           {{{}, dropped->node, {"drbdadm", "secondary", resource}},
            {{}, dropped->node, {"drbdadm", "disconnect", resource}},
            {{}, dropped->node, {"drbdadm", "connect", "--discard-my-data", resource}},
            {{}, kept->node, {"drbdadm", "adjust", resource}}},
           {Msg::now_keep_first, {dropped->node}}});
      // DRBD 8.4 fails to disconnect what stands alone already.
      if (const auto& state = dropped->state;
          state && state->stands_alone() && state->connections.size() == 1)
        std::erase_if(now_.procedures.back().steps,
                      [](const OperatorStep& step) { return contains(step.run, "disconnect"); });
    }
  }

  // Without a Primary in sight, any copy that cannot be seen may have been it.
  std::string old_primary() const {
    if (!now_.primary.empty()) return now_.primary;
    std::string preferred = preferred_primary(facts_.cluster);
    if (!preferred.empty() && !is_observed(preferred)) return preferred;
    for (const DrbdFacts* copy : copies_)
      if (!copy->state) return copy->node;
    return preferred.empty() ? copies_.front()->node : preferred;
  }

  const DrbdFacts& best_standby(const std::string& old) const {
    return **std::ranges::max_element(copies_, {}, [&old](const DrbdFacts* one) {
      return std::array{one->node != old, one->state.has_value(),
                        one->state && one->state->up_to_date()};
    });
  }

  void advise(bool is_apart) {
    const std::string old = old_primary();
    const DrbdFacts& standby = best_standby(old);
    if (!now_.primary.empty() && (!is_apart || !standby.state)) return stay_with_primary();
    now_.candidate = standby.node;
    judge_promotion(facts_, facts_.drbd, old, now_);
    std::map<std::string, std::vector<DrbdFacts>> further;
    for (const DrbdFacts& one : facts_.further_drbd) further[one.resource].push_back(one);
    for (const auto& [resource, members] : further) judge_promotion(facts_, members, old, now_);
    if (now_.promotion == Promotion::unsafe) return;
    Argv gone = silent_;
    gone.insert(gone.begin(), old);
    Procedure& failover =
        now_.procedures.emplace_back(failover_procedure(facts_.cluster, gone, standby.node));
    if (now_.promotion == Promotion::only_if) failover.title = {Msg::now_only_then, {standby.node}};
    for (const char* manager : {"pacemaker", "drbd-reactor"})
      if (standby.is_managed_by(manager))
        failover = {{Msg::now_managed, {manager}},
                    {{{}, standby.node, words_of(promote_drbd(standby))}}};
  }

  void stay_with_primary() {
    const DrbdNodeState& state = *find_by(facts_.drbd, &DrbdFacts::node, now_.primary)->state;
    now_.reasons.push_back(state.up_to_date() ? Text(Msg::now_is_primary, {now_.primary})
                                              : labelled(now_.primary, state.summary()));
    if (contains(silent_, now_.moved_from) && !contains(facts_.switched_off, now_.moved_from))
      now_.reasons.push_back({Msg::now_old_may_write, {now_.moved_from}});
    if (now_.users_served != false || !contains(silent_, now_.moved_from)) return;
    Argv gone = silent_;
    gone.insert(gone.begin(), now_.moved_from);
    now_.procedures.emplace_back(failover_procedure(facts_.cluster, gone, now_.primary)).title =
        Msg::now_finish;
  }

  const LintFacts& facts_;
  std::vector<const DrbdFacts*> copies_;
  Argv silent_;
  Situation now_;
};

Procedure procedure_of(const Text& title, const Result<std::vector<OperatorStep>>& steps) {
  if (!steps) return {title, {}, {Msg::now_no_commands, {steps.error().what}}};
  return {title, *steps, steps->empty() ? Msg::now_no_steps : Msg::now_how_to_type};
}

}  // namespace

std::string_view Situation::promotion_name() const {
  constexpr std::array kNames{"not-needed", "safe", "only-if", "unsafe", "split-brain"};
  return kNames.at(static_cast<std::size_t>(promotion));
}

Text Situation::move() const {
  return {Msg::now_moved,
          {primary, inner(primary_since_utc.empty() ? Text(Msg::now_unknown_time)
                                                    : Text(UtcValue{primary_since_utc}))}};
}

Situation situation_of(const LintFacts& facts) {
  return SituationReader(facts).read();
}

Procedure failover_procedure(const Cluster& cluster, const Argv& gone, const std::string& standby) {
  const Cluster before = with_primary(cluster, gone.front());
  return procedure_of(
      {Msg::now_failover, {standby, gone.front()}},
      runbook_between(cluster, gone.front(), standby).and_then([&](const Runbook& all) {
        return steps_without(all.steps, before, gone);
      }));
}

Procedure failback_procedure(const Cluster& cluster, const std::string& from) {
  const std::string home = preferred_primary(cluster);
  Procedure back =
      procedure_of({Msg::now_failback, {from, home}},
                   runbook_between(cluster, home, from).and_then([&](const Runbook& all) {
                     return steps_without(all.restore, with_primary(cluster, home), {});
                   }));
  if (!back.steps.empty()) back.note = sentences({Msg::now_failback_when, {home}}, back.note);
  return back;
}

}  // namespace ernstfall

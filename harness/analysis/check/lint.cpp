// lint: asks each rule, and sums up.
#include "harness/analysis/check/lint.h"

#include <algorithm>
#include <functional>

#include "harness/analysis/check/outage_state.h"
#include "harness/analysis/remedy/advice.h"
#include "harness/foundation/core/lists.h"
#include "harness/foundation/lang/messages.h"
#include "harness/input/config/yaml_decoder.h"
#include "harness/input/kubernetes/objects.h"

namespace ernstfall {
namespace {

// Asks a judge for each of the facts that it takes.
template <typename Judge>
void ask_judge(const Judge& judge, Look& look) {
  const ClusterFacts& facts = look.facts;
  if constexpr (std::is_invocable_v<Judge, NodeFacts, Look&>) {
    for (const NodeFacts& host : facts.nodes) judge(host, look.at(host.node));
  } else if constexpr (std::is_invocable_v<Judge, DrbdFacts, Look&>) {
    for (const DrbdFacts& one : facts.drbd) judge(one, look.at(one.node));
    for (const DrbdFacts& one : facts.other_drbd) judge(one, look.at(one.node, one.resource));
  } else if constexpr (std::is_invocable_v<Judge, K8sFacts, Look&>) {
    if (const K8sFacts* api = facts.k8s_that_answers()) judge(*api, look.at(api->node));
  } else if constexpr (std::is_invocable_v<Judge, ServiceFacts, Look&>) {
    if (facts.service) judge(*facts.service, look);
  } else {
    judge(facts, look);
  }
}

bool is_forbidden(const Restarts& restarts, Forbids forbids, const std::string& node,
                  const Cluster& cluster) {
  if (forbids == Forbids::restart_of_any_member)
    return std::ranges::any_of(restarts.nodes,
                               [&cluster](const auto& name) { return cluster.runs_drbd(name); });
  return contains(restarts.nodes, node) &&
         (forbids == Forbids::restart ||
          (forbids == Forbids::unattended_restart && !restarts.is_attended) ||
          (forbids == Forbids::restart_without_peer && restarts.peer_is_away));
}

// Errors and warnings decide, notices never do. What is unknown decides where nothing is found.
template <typename Counts>
LintOutcome::State worst_state(const LintReport& report, Counts counts) {
  for (const auto state : {LintOutcome::State::found, LintOutcome::State::unknown})
    for (const LintOutcome& one : report.outcomes)
      if (one.state == state && one.severity != LintSeverity::notice && counts(one)) return state;
  return LintOutcome::State::passed;
}

bool has_safe_rollout(const LintReport& report) {
  return worst_state(report, [](const LintOutcome& one) {
           return !one.rule->hinders.has_way_around || !one.unknown.empty();
         }) == LintOutcome::State::passed;
}

}  // namespace

void EachLine::operator()(const NodeFacts& host, Look& look) const {
  for (const std::string& line : look.each(host.lines(section))) {
    if (has_figures) look.about(line.substr(0, line.find_first_of(" :")));
    look.found(line, replace_all(std::string(command), "{}", shell_quote_word(line)));
  }
}

const Json& Look::items(const ApiLists& api, const std::string& section) {
  static const Json kNone;
  return knows(api.check_list(section)) ? api.items(section) : kNone;
}

std::set<std::string> Look::replicated_places() {
  std::set<std::string> all;
  for (const NodeFacts& host : facts.nodes) {
    Fact<std::set<std::string>> places = ernstfall::replicated_places(host);
    if (places) all.merge(*places);
    if (is_unknown(places) && facts.cluster.runs_drbd(host.node) &&
        !contains(unknown_, &LintPlace::node, host.node))
      unknown_.push_back({host.node, places.error().what});
  }
  return all;
}

std::string Look::name_of(const Json& node) const {
  return own_node_name(facts.cluster, node);
}

void Look::settle() {
  if (has_fact_ && lacking_.empty()) judged_ = true;
  if (has_fact_) unknown_.insert(unknown_.end(), lacking_.begin(), lacking_.end());
  has_fact_ = false;
  lacking_.clear();
}

LintOutcome::LintOutcome(const LintRule& judged, Look look)
    : rule(&judged), severity(judged.severity) {
  look.settle();
  remedy_is_in_place = look.remedy_is_in_place_;
  found = std::move(look.found_);
  unknown = std::move(look.unknown_);
  ignore(found, look.facts);
  ignore(unknown, look.facts);
  if (!found.empty())
    state = State::found;
  else if (!unknown.empty())
    state = State::unknown;
  else if (!ignored.empty())
    state = State::ignored;
  else if (look.judged_)
    state = State::passed;
}

void LintOutcome::ignore(std::vector<LintPlace>& places, const ClusterFacts& facts) {
  for (const IgnoredFinding& by : facts.cluster.ignored) {
    if (by.rule != rule->id) continue;
    const auto is_meant = [&by](const LintPlace& place) {
      return (by.node.empty() || by.node == place.node) &&
             place.what.english().find(by.what) != std::string::npos;
    };
    const auto meant = std::stable_partition(places.begin(), places.end(), std::not_fn(is_meant));
    if (meant == places.end()) continue;
    if (by.until <= facts.read_utc.substr(0, 10)) {
      no_longer_ignored.push_back(by);
      continue;
    }
    for (auto place = meant; place != places.end(); ++place) ignored.emplace_back(*place, by);
    places.erase(meant, places.end());
  }
}

std::vector<const LintRule*> lint_rules() {
  std::vector<const LintRule*> all;
  for (const auto* table : {&kHostRules, &kHostRecoveryRules, &kDrbdStateRules, &kDrbdOptionRules,
                            &kDrbdVersionRules, &kHaRules, &kK8sNodeRules, &kK8sPodRules,
                            &kPathRules, &kServiceRules, &kUpgradeRules, &kRolloutRules})
    for (const LintRule& rule : *table) all.push_back(&rule);
  return all;
}

Text LintRule::explanation() const {
  if (remedy.empty()) return why();
  const RemedyAdvice advice = advice_of(remedy);
  return sentences(why(), {Msg::plan_advice_sentence, {inner(advice.change), inner(advice.cost)}});
}

const LintRule* find_lint_rule(std::string_view id) {
  return find_by(lint_rules(), &LintRule::id, id);
}

Status check_ignored_rules(const Cluster& cluster) {
  std::vector<std::string> known;
  for (const LintRule* rule : lint_rules()) known.emplace_back(rule->id);
  for (const IgnoredFinding& ignored : cluster.ignored)
    if (find_lint_rule(ignored.rule) == nullptr)
      return fail_at(Errc::usage, ignored.place, "ignore: there is no rule \"{}\"{}", ignored.rule,
                     yaml::suggestion(ignored.rule, known));
  return {};
}

std::string_view lint_severity_name(LintSeverity severity) {
  return severity == LintSeverity::error     ? "error"
         : severity == LintSeverity::warning ? "warning"
                                             : "notice";
}

std::string_view lint_state_name(LintOutcome::State state) {
  switch (state) {
    case LintOutcome::State::found:
      return "found";
    case LintOutcome::State::unknown:
      return "unknown";
    case LintOutcome::State::ignored:
      return "ignored";
    case LintOutcome::State::passed:
      return "passed";
    case LintOutcome::State::skipped:
      return "skipped";
  }
  return "unknown";
}

bool LintChoice::takes(const LintRule& rule) const {
  return (!for_upgrade || rule.blocks_upgrade || rule.hinders.applies_to(target)) &&
         (rules.empty() || contains(rules, rule.id));
}

LintReport lint(const ClusterFacts& facts, const LintChoice& choice) {
  LintReport report;
  report.cluster = facts.cluster.name;
  report.for_upgrade = choice.for_upgrade;
  for (const NodeFacts& host : facts.nodes) report.nodes.push_back(host.node);
  for (const Node& node : facts.cluster.nodes)
    if (node.is_in_docker()) report.nodes.push_back(node.name);
  for (const LintRule* rule : lint_rules()) {
    if (!choice.takes(*rule)) continue;
    Look look(facts);
    std::visit([&look](const auto& judge) { ask_judge(judge, look); }, rule->judge);
    LintOutcome& outcome = report.outcomes.emplace_back(*rule, std::move(look));
    if (choice.for_upgrade && rule->hinders.any())
      outcome.severity = std::min(outcome.severity, LintSeverity::warning);
  }
  if (choice.for_upgrade && choice.rules.empty()) {
    report.facts = std::make_shared<ClusterFacts>(facts);
    if (!facts.target.names_version() && has_safe_rollout(report))
      report.rollout = node_rollout(facts, report.found_rules());
  }
  if (choice.for_upgrade || !choice.rules.empty()) return report;
  report.situation = situation_of(facts);
  report.path = facts.path().value_or(UserPath());
  take_todays_copies(report.path, report.situation.state);
  for (const Node& node : facts.cluster.nodes)
    if (!report.path.hops.empty())
      report.losses.push_back(forecast_loss(report.path, facts.cluster, node.name));
  return report;
}

void add_trial(LintReport& report, const TriedVersion& tried) {
  if (!report.facts) return;
  ClusterFacts facts = *report.facts;
  facts.target.was_tried = true;
  facts.target.tried_image = tried.image;
  const Nanos took = report.took;
  report = lint(facts, {.for_upgrade = true, .target = facts.target});
  report.took = took;
  if (has_safe_rollout(report)) report.rollout = version_rollout(facts, tried.downtime_ms);
}

Argv findings_against(const Restarts& restarts, const ClusterFacts& facts) {
  LintChoice choice;
  for (const LintRule* rule : lint_rules())
    if (rule->forbids != Forbids::nothing) choice.rules.emplace_back(rule->id);
  Argv lines;
  for (const LintOutcome& outcome : lint(facts, choice).outcomes) {
    const LintRule& rule = *outcome.rule;
    for (const LintPlace& place : outcome.found)
      if (is_forbidden(restarts, rule.forbids, place.node, facts.cluster))
        lines.push_back(fmt::format("{} on {}: {}", rule.id, place.node,
                                    with_note(rule.title, place.what).english()));
    for (const LintPlace& place : outcome.unknown)
      if (restarts.needs_certainty &&
          is_forbidden(restarts, rule.forbids, place.node, facts.cluster))
        add_once(lines, fmt::format("{} on {} is unknown, and nobody watches this run: {}", rule.id,
                                    place.node, place.what.english()));
  }
  return lines;
}

std::size_t LintReport::count(LintOutcome::State state) const {
  return static_cast<std::size_t>(std::ranges::count(outcomes, state, &LintOutcome::state));
}

std::size_t LintReport::count(LintOutcome::State state, LintSeverity severity) const {
  return static_cast<std::size_t>(std::ranges::count_if(outcomes, [&](const LintOutcome& outcome) {
    return outcome.state == state && outcome.severity == severity;
  }));
}

Argv LintReport::found_rules() const {
  Argv ids;
  for (const LintOutcome& one : outcomes)
    if (!one.found.empty() || !one.ignored.empty()) ids.emplace_back(one.rule->id);
  return ids;
}

LintOutcome::State LintReport::verdict() const {
  return worst_state(*this, [](const LintOutcome&) { return true; });
}

LintOutcome::State LintReport::may_be_tested() const {
  return worst_state(
      *this, [this](const LintOutcome& one) { return !for_upgrade || one.rule->blocks_upgrade; });
}

}  // namespace ernstfall

// lint: what every rule says of a cluster.
#pragma once

#include "harness/analysis/check/rollout/rollout.h"
#include "harness/analysis/check/rule.h"
#include "harness/analysis/outage/situation.h"
#include "harness/execution/path/forecast.h"

namespace ernstfall {

// What a run of this cluster has measured of a finding.
struct MeasuredCost {
  Text what;
  std::string scenario;
  std::string started_utc;
  std::string folder;
};

struct LintOutcome {
  enum class State { found, unknown, ignored, passed, skipped };
  const LintRule* rule = nullptr;
  LintSeverity severity;  // the rule's; before an upgrade, no obstacle to its rollout is a notice
  // The worst state across nodes. skipped: the rule does not apply here.
  State state = State::skipped;
  std::vector<LintPlace> found;
  std::vector<LintPlace> unknown;  // `what` is why
  // Found or unknown, and not counted, by the cluster file; and what it says no longer counts.
  std::vector<std::pair<LintPlace, IgnoredFinding>> ignored;
  std::vector<IgnoredFinding> no_longer_ignored;
  std::optional<MeasuredCost> measured;  // of what is found; none: no run has met it

  bool remedy_is_in_place = false;

  Text explanation() const { return remedy_is_in_place ? Text(rule->why()) : rule->explanation(); }
  LintOutcome(const LintRule& judged, Look look);

 private:
  void ignore(std::vector<LintPlace>& places, const ClusterFacts& facts);
};

struct LintChoice {
  std::vector<std::string> rules = {};  // by id; empty: all
  bool for_upgrade = false;  // only those that say whether the cluster may be touched now
  UpgradeTarget target = {};
  bool hurries = false;  // a person waits: if a node is dead, slow answers stay unknown

  bool takes(const LintRule& rule) const;
};

struct LintReport {
  std::string cluster;
  std::vector<std::string> nodes;
  bool for_upgrade = false;
  Nanos took{};
  std::vector<LintOutcome> outcomes;  // in the order of the catalogue
  UserPath path;                      // empty if only some rules were asked for
  std::vector<NodeLoss> losses;
  Situation situation;
  // Empty unless its commands are safe. A new version of the service gets one from add_trial().
  Rollout rollout;
  std::shared_ptr<const ClusterFacts> facts;  // only before an upgrade; they are never recorded

  // How many are in this state, of this severity or of any.
  std::size_t count(LintOutcome::State state) const;
  std::size_t count(LintOutcome::State state, LintSeverity severity) const;
  // Errors and warnings decide, notices never do. What is unknown decides where nothing is found.
  LintOutcome::State verdict() const;  // found, unknown or passed
  // The same, without the rules that concern only the rollout of an upgrade.
  LintOutcome::State may_be_tested() const;
  Argv found_rules() const;  // their ids, also of those that are ignored
};

// Errc::usage at its place when the cluster file ignores a rule that does not exist.
Status check_ignored_rules(const Cluster& cluster);

std::string_view lint_severity_name(LintSeverity severity);
std::string_view lint_state_name(LintOutcome::State state);

LintReport lint(const ClusterFacts& facts, const LintChoice& choice);

// What an upgrade trial has passed.
struct TriedVersion {
  std::string image;  // by digest; empty for a unit
  double downtime_ms = 0;
};
// Adds the rollout of that version. The digest can bring a finding, so ask for the verdict afterwards.
void add_trial(LintReport& report, const TriedVersion& tried);

struct Restarts {
  std::vector<std::string> nodes = {};
  bool is_attended = false;
  bool peer_is_away = false;
  bool needs_certainty = false;  // nobody would help a node up, so what is unknown forbids too
};
// The findings that forbid them, a line each.
std::vector<std::string> findings_against(const Restarts& restarts, const ClusterFacts& facts);

}  // namespace ernstfall

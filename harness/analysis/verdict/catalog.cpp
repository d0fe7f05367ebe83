// catalog: the list of all checks, and the guard around running one.
#include <exception>

#include "harness/analysis/verdict/check.h"
#include "harness/analysis/verdict/samples.h"
#include "harness/foundation/core/lists.h"
#include "harness/foundation/lang/messages.h"

namespace ernstfall {
namespace {

// As long as a run that nobody stops waits at least, before it gives the service up.
constexpr TimeNs kTimeToComeBack = 30 * kNsPerSecond;

void take_worst_resource(const CheckType& check, const CheckContext& context, CheckResult& worst) {
  std::string resources = context.cluster.drbd->resource;
  for (const Cluster& view : context.cluster.further_resources()) {
    CheckResult other = check.judge({context.history, view, context.scenario});
    if (other.verdict == Verdict::pass && worst.verdict == Verdict::pass)
      resources += ", " + view.drbd->resource;
    if (other.verdict <= worst.verdict) continue;
    worst = std::move(other);
    resources = view.drbd->resource;
  }
  worst.message = labelled(resources, worst.message);
}

}  // namespace

bool CheckContext::ends_early() const {
  return (is_cut(history) || facts.was_taken_over) && !facts.judged_until() &&
         !facts.first_restore_at();
}

bool CheckContext::stays_down(const Outage& outage, TimeNs observed_until) const {
  const std::optional<TimeNs> undone = facts.undone_at();
  if (outage.ended_by || outage.answers_at_end || !undone || ends_early()) return false;
  return outage.ended_after >= *undone + (facts.aborted ? kTimeToComeBack : 0) &&
         outage.ended_after >= observed_until - 2 * scenario.stable.count();
}

std::span<const CheckType* const> all_checks() {
  return kAllChecks;
}

const CheckType* find_check(std::string_view name) {
  return find_by(all_checks(), &CheckType::name, name);
}

Invariant invariant_of(std::string_view check) {
  const CheckType* const type = find_check(check);
  return type == nullptr ? Invariant::none : type->invariant;
}

NameTable<Verdict> enum_names(Verdict) {
  static constexpr Named<Verdict> kNames[] = {{Verdict::pass, "pass", Msg::check_pass},
                                              {Verdict::fail, "fail", Msg::check_fail},
                                              {Verdict::unknown, "unknown", Msg::check_unknown}};
  return kNames;
}

void CheckResult::add(const CheckResult& part) {
  verdict = merge(verdict, part.verdict);
  message = clauses(message, part.message);
  evidence.insert(evidence.end(), part.evidence.begin(), part.evidence.end());
}

void CheckResult::worsen(Verdict worse, const Text& why) {
  if (worse > verdict) message = why;
  verdict = merge(verdict, worse);
}

CheckResult pass_because(Text message, std::vector<Evidence> evidence) {
  return {{}, Verdict::pass, std::move(message), std::move(evidence)};
}

CheckResult fail_because(Text message, std::vector<Evidence> evidence) {
  return {{}, Verdict::fail, std::move(message), std::move(evidence)};
}

CheckResult unknown_because(Text message, std::vector<Evidence> evidence) {
  return {{}, Verdict::unknown, std::move(message), std::move(evidence)};
}

CheckResult run_check(const CheckType& check, const CheckContext& context) {
  CheckResult result;
  try {
    result = check.judge(context);
    if (check.per_resource && context.cluster.drbd && !context.cluster.drbd->also.empty())
      take_worst_resource(check, context, result);
  } catch (const std::exception& error) {
    result.verdict = Verdict::unknown;
    result.message = {Msg::check_itself_failed, {error.what()}};
  }
  // An observer that is unknown would mean a blind stretch.
  if (result.verdict == Verdict::pass && context.ends_early() && &check != &kObserver)
    result.worsen(Verdict::unknown, {Msg::check_record_ends, {inner(result.message)}});
  result.name = std::string(check.name);
  if (result.evidence.size() > CheckResult::kMaxEvidence)
    result.evidence.resize(CheckResult::kMaxEvidence);
  return result;
}

}  // namespace ernstfall

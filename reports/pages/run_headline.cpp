// run_headline: recovery during the fault comes first, then the limits that were missed.
#include "harness/foundation/core/lists.h"
#include "harness/foundation/lang/messages.h"
#include "reports/pages/run_sections.h"
#include "reports/pages/run_words.h"

namespace ernstfall {
namespace run_headline_words {
namespace {

// The outage that outlasted its fault, and took most to end.
const OutageResult& outlasting_outage(const RunReport& report) {
  const OutageResult* found = &report.worst_ended_outage();
  for (const OutageResult& outage : report.outages)
    if (outage.followed == OutageOrigin::fault && outage.needed_the_test() &&
        (found->followed != OutageOrigin::fault || outage.back_in_time > found->back_in_time))
      found = &outage;
  return *found;
}

Text not_survived(const RunReport& report) {
  const OutageResult& outage = outlasting_outage(report);
  if (outage.recovered_by == RecoveredBy::nobody)
    return outage.answers_at_end ? Msg::run_not_in_fault : Msg::run_not_in_fault_nor_after;
  if (outage.recovered_by == RecoveredBy::repair) return Msg::run_only_by_repair;
  const bool had_recovered = std::ranges::any_of(report.outages, [&](const OutageResult& earlier) {
    return earlier.number < outage.number && earlier.followed == OutageOrigin::fault &&
           earlier.followed_at == outage.followed_at && !earlier.needed_the_test();
  });
  if (had_recovered) return Msg::run_relapsed;
  if (outage.back_in_time == Verdict::pass) return Msg::run_in_time_after_fault;
  return outage.back_in_time == Verdict::fail ? Msg::run_late_after_fault
                                              : Msg::run_only_after_fault;
}

// Empty if that is not known, or there is no single fault to say it of.
Text survival(const RunReport& report) {
  const std::optional<bool> survived = report.survived();
  if (!survived || report.has_many_faults()) return {};
  if (!*survived) return not_survived(report);
  if (!report.rto.outage_observed) return Msg::run_no_outage_in_fault;
  const bool by_operator = std::ranges::any_of(report.outages, [](const OutageResult& outage) {
    return outage.followed == OutageOrigin::fault &&
           outage.recovered_by == RecoveredBy::operator_steps;
  });
  if (by_operator) return Msg::run_survived_by_runbook;
  // A restart is over before the test ends it.
  const bool is_in_fault = std::ranges::any_of(report.faults, [&report](const FaultResult& fault) {
    return fault.undo_begin_at > report.rto.up_at && !fault.traits.has(FaultTrait::ends_by_itself);
  });
  return is_in_fault ? Msg::run_survived : Msg::run_recovered_by_itself;
}

Text too_long(const RunReport& report) {
  std::vector<Text> numbers;
  for (const OutageResult& outage : report.outages)
    if (outage.within_limit == Verdict::fail) numbers.emplace_back(plain_number(outage.number));
  if (numbers.empty()) return {};
  if (report.outages.size() == 1) return Msg::run_missed_outage;
  if (numbers.size() == 1) return {Msg::run_missed_one_outage, {numbers}};
  const Text last = numbers.back();
  numbers.pop_back();
  return {Msg::run_missed_outages, {inner({Msg::and_last, {numbers, inner(last)}})}};
}

// Any other limit has a line of its own among the checks.
Text missed_limits(const RunReport& report) {
  const RpoResult& rpo = report.rpo;
  Text files;
  const CutTally cuts = rpo.cuts.all();
  if (cuts.does_not_start > 0)
    files = Msg::run_missed_start_on_copy;
  else if (cuts.uploads_lost > 0 && report.lost_allowed == 0)
    files = Msg::run_missed_loss_on_copy;
  else if (rpo.unusable() > report.lost_allowed)
    files = rpo.seen == LossSeen::on_copy ? Msg::run_missed_loss_on_copy
            : rpo.lost > 0                ? Msg::run_missed_loss
                                          : Msg::run_missed_unreadable;
  const bool is_unsafe = report.cluster_class == ClusterClass::unsafe;
  return sentences({is_unsafe ? Msg::run_broke_invariant : Text(),
                    failed_check(report, kOnVolume) != nullptr ? Msg::run_missed_volume : Text(),
                    too_long(report), files});
}

Text of_violated_run(const RunReport& report) {
  const Text recovery = survival(report);
  Text missed = missed_limits(report);
  const bool is_late = contains(report.outages, &OutageResult::back_in_time, Verdict::fail);
  if (is_late && recovery.id != Msg::run_late_after_fault && report.aftermath.repairs.empty())
    missed = sentences(Msg::run_back_too_late, missed);
  const bool is_explained =
      failed_check(report, kSurvives) != nullptr || recovery.id == Msg::run_late_after_fault ||
      recovery.id == Msg::run_only_by_repair || recovery.id == Msg::run_not_in_fault_nor_after;
  if (missed.empty() && (recovery.empty() || !is_explained))
    missed = report.aftermath.repairs.empty() ? Msg::run_means_violated : Msg::run_needed_repair;
  // The verdict's reason stands next to it.
  return report.survived() == false ? sentences(recovery, missed) : sentences(missed, recovery);
}

Text of_passed_run(const RunReport& report) {
  const Text recovery = survival(report);
  if (recovery.empty() || report.survived() == true)
    return sentences(recovery, Msg::run_means_pass);
  const bool lacks_means = report.survival && !report.survival->is_expected;
  return sentences(recovery, lacks_means ? Msg::run_has_no_means : Msg::run_allows_that);
}

// Different shortcomings lead to the same class.
Text class_reason(const RunReport& report) {
  const OutageResult& worst = report.worst_ended_outage();
  if (report.cluster_class == ClusterClass::data_ha &&
      worst.recovered_by != RecoveredBy::operator_steps)
    return Msg::run_class_data_ha_unattended;
  if (report.cluster_class == ClusterClass::backup_like && report.rpo.unusable() > 0 &&
      worst.outage_observed && !worst.needed_the_test())
    return Msg::run_class_backup_like_lost;
  return words_for(report.cluster_class);
}

Text class_sentence(const RunReport& report) {
  if (report.cluster_class == ClusterClass::unknown) return {};
  return {Msg::run_means_class, {class_word(report.cluster_class), inner(class_reason(report))}};
}

}  // namespace
}  // namespace run_headline_words

Text run_headline(const RunReport& report) {
  using namespace run_headline_words;
  const Text meaning = report.verdict == RunVerdict::pass       ? of_passed_run(report)
                       : report.verdict == RunVerdict::violated ? of_violated_run(report)
                       : report.verdict == RunVerdict::dirty    ? Msg::run_means_dirty
                                                                : Msg::run_means_inconclusive;
  return sentences(meaning, class_sentence(report));
}

}  // namespace ernstfall

// headline_conditions: what makes the sentences beside the verdict true.
#include <algorithm>

#include "tests/claims/claim.h"

namespace ernstfall::claims {
namespace {

template <typename Holds>
bool in_some_outage(C claim, const Holds& holds) {
  return std::ranges::any_of(claim.seen.outages, holds);
}

bool may_outlast_fault(C c, O o) {
  return c.seen.may_begin_in_fault(o) &&
         (c.seen.may_need_undo(o) || c.seen.repair_in(o) != kNever || o.ended_by == kNever);
}

bool surely_outlasts_fault(C c, O o) {
  return c.seen.surely_begins_in_fault(o) &&
         (c.seen.surely_needs_undo(o) || c.seen.repair_in(o) != kNever ||
          o.lead().answered_at == kNever);
}

bool is_survived(C c) {
  return !in_some_outage(c, [&c](O o) { return surely_outlasts_fault(c, o); });
}

bool has_recovered(C c) {
  return is_survived(c) && in_some_outage(c, [&c](O o) { return c.seen.may_begin_in_fault(o); });
}

bool operator_helped(C c) {
  return in_some_outage(c, [&c](O o) {
    return o.began_after < c.seen.first("operator.step") &&
           c.seen.first("operator.step") < o.ended_by;
  });
}

bool is_judged(C c, O o) {
  return o.lead().first_ended < std::min(c.seen.first("operator.restore"), c.seen.inspection());
}

// With a limit for the time after the undo, `rto_max` is about the time before it.
TimeNs judged_until(C c, O o, TimeNs end) {
  return c.scenario.expect.back_after_max ? std::min(c.seen.undo_in(o), end) : end;
}

bool may_be_too_long(C c, O o) {
  const auto& limit = c.scenario.expect.rto_max;
  return limit && judged_until(c, o, o.ended_by) - o.began_after > limit->count();
}

bool is_surely_too_long(C c, O o) {
  const auto& limit = c.scenario.expect.rto_max;
  return limit && is_judged(c, o) && o.is_unbroken() &&
         judged_until(c, o, o.lead().last_sent) - o.lead().first_ended > limit->count();
}

// `in_time` gets the outage and the moment of its undo.
template <typename Holds>
Condition is_back_after_undo(Holds in_time) {
  return [in_time](C c) {
    return in_some_outage(c, [&](O o) {
      return may_outlast_fault(c, o) && c.seen.may_need_undo(o) && c.seen.repair_in(o) == kNever &&
             o.lead().answered_at != kNever && in_time(c, o, c.seen.undo_in(o));
    });
  };
}

bool keeps_limits(C c) {
  const bool must_survive = c.seen.has("run.survival", R"("expected":true)");
  return !in_some_outage(c, [&c](O o) { return is_surely_too_long(c, o); }) &&
         c.seen.writes.lost <= c.scenario.expect.lost_max.value_or(0) &&
         c.seen.writes.stuck + c.seen.writes.unread == 0 && !c.seen.has("operator.repair") &&
         (!must_survive || is_survived(c));
}

void add_recovery(Conditions& table) {
  const auto limit_ns = [](C c) {
    return c.scenario.expect.back_after_max.value_or(Nanos(-1)).count();
  };
  table.add({"run_survived", "run_recovered_by_itself"},
            [](C c) { return has_recovered(c) && !operator_helped(c); });
  table.add({"run_survived_by_runbook"},
            [](C c) { return has_recovered(c) && operator_helped(c); });
  table.add({"survives_recovered", "survives_unaffected"}, is_survived);
  table.add({"run_only_after_fault"}, is_back_after_undo([](C, O, TimeNs) { return true; }));
  table.add({"run_in_time_after_fault"}, is_back_after_undo([=](C c, O o, TimeNs undo) {
              return o.lead().answered_at - undo <= limit_ns(c);
            }));
  table.add({"run_late_after_fault"}, is_back_after_undo([=](C c, O o, TimeNs undo) {
              return limit_ns(c) >= 0 && o.ended_by - undo > limit_ns(c);
            }));
  table.add({"run_back_too_late"}, [=](C c) {
    return in_some_outage(c, [&](O o) {
      return limit_ns(c) >= 0 && c.seen.may_need_undo(o) &&
             o.ended_by - c.seen.undo_in(o) > limit_ns(c);
    });
  });
  table.add({"run_relapsed"}, is_back_after_undo([](C c, O o, TimeNs) {
              if (&o == &c.seen.outages.front()) return false;
              return std::ranges::none_of(c.seen.faults, [&o](const SeenFault& fault) {
                return (&o - 1)->ended_by < fault.effect && fault.effect < o.began_after + 1;
              });
            }));
  table.add({"run_only_by_repair"}, [](C c) {
    return in_some_outage(
        c, [&c](O o) { return may_outlast_fault(c, o) && c.seen.repair_in(o) != kNever; });
  });
  table.add({"run_not_in_fault", "run_not_in_fault_nor_after"}, [](C c) {
    return in_some_outage(c, [&c](O o) { return may_outlast_fault(c, o) && o.ended_by == kNever; });
  });
}

void add_verdict(Conditions& table) {
  table.add({"run_means_pass"}, [](C c) { return keeps_limits(c) && is_survived(c); });
  table.add({"run_allows_that"},
            [](C c) { return keeps_limits(c) && !c.seen.has("run.survival"); });
  table.add({"run_has_no_means"}, [](C c) {
    return keeps_limits(c) && c.seen.has("run.survival", R"("expected":false)");
  });
  table.add({"run_missed_outage"}, [](C c) {
    return c.seen.outages.size() == 1 && may_be_too_long(c, c.seen.outages.front());
  });
  // Every outage that is named was too long, and none that was too long is left out.
  table.add({"run_missed_one_outage", "run_missed_outages"}, [](C c) {
    for (std::size_t i = 0; i < c.seen.outages.size(); ++i) {
      O o = c.seen.outages[i];
      const bool is_named = c.text.quotes(plain_number(i + 1));
      if (is_named ? !may_be_too_long(c, o) || o.began_after >= c.seen.first("operator.restore")
                   : is_surely_too_long(c, o))
        return false;
    }
    return true;
  });
  table.add({"run_missed_loss"}, [](C c) { return c.seen.writes.lost > 0; });
  table.add({"run_missed_unreadable"}, [](C c) { return c.seen.writes.stuck > 0; });
  table.add({"run_needed_repair", "alarm_repaired"},
            [](C c) { return c.seen.has("operator.repair"); });
  table.add({"run_missed_volume", "why_off_volume"}, [](C c) { return c.seen.has("mounts.seen"); });
  // It stands only where no plainer reason does, beside the line of the check that failed.
  table.add({"run_means_violated"},
            [](C c) { return c.seen.writes.lost <= c.scenario.expect.lost_max.value_or(0); });
  table.add_without_claim({"run_means_inconclusive", "run_means_dirty", "run_means_class"});
}

void add_classes(Conditions& table) {
  const auto has_all_files = [](C c) { return c.seen.writes.lost + c.seen.writes.stuck == 0; };
  table.add({"run_class_ha", "run_class_data_ha_unattended"},
            [=](C c) { return has_all_files(c) && is_survived(c) && !operator_helped(c); });
  table.add({"run_class_data_ha"},
            [=](C c) { return has_all_files(c) && is_survived(c) && operator_helped(c); });
  table.add({"run_class_backup_like_lost"},
            [=](C c) { return !has_all_files(c) && has_recovered(c); });
  const auto lost_an_overwrite = [](C c) {
    std::map<SourceId, std::uint64_t> newest;
    for (const LedgerRecord& record : c.seen.history.ledger) {
      if (c.seen.history.sources.at(record.source).kind != "ledger.versions") continue;
      if (record.step == LedgerStep::acknowledged) newest[record.source] = record.seq;
      if (record.step == LedgerStep::found && record.seq < newest[record.source]) return true;
    }
    return false;
  };
  table.add({"run_class_backup_like"}, [=](C c) {
    return !has_all_files(c) || lost_an_overwrite(c) || in_some_outage(c, [&c](O o) {
      return c.seen.may_need_undo(o) || c.seen.repair_in(o) != kNever || o.ended_by == kNever;
    });
  });
  // Two writers need a second promotion or a second pod, and lost blocks need a canary.
  table.add({"run_class_unsafe", "run_broke_invariant", "why_apart", "why_two_pods"}, [](C c) {
    return c.seen.has("drbd.line", "change resource") || c.seen.has("k8s.pod") ||
           c.seen.has("canary.audit");
  });
}

}  // namespace

void add_headline_conditions(Conditions& table) {
  for (const auto add : {add_recovery, add_verdict, add_classes}) add(table);
}

}  // namespace ernstfall::claims

// outage_conditions: what makes the lines and sentences about one outage true.
#include <algorithm>

#include "tests/claims/claim.h"

namespace ernstfall::claims {
namespace {

bool fails_only(O outage, std::string_view kind) {
  return std::ranges::all_of(outage.by_probe,
                             [kind](const Failures& one) { return one.probe->kind == kind; });
}

// A repair stops the service for every kind of request.
bool has_worked(C claim, O outage, std::string_view kind) {
  const Failures* const failed = outage.of(kind);
  const Source* const probe = claim.seen.history.find_source(kind);
  return probe != nullptr &&
         (failed == nullptr || failed->first_ended >= claim.seen.repair_in(outage)) &&
         std::ranges::any_of(claim.seen.requests(*probe), [&outage](const Sample* request) {
           return request->outcome <= Outcome::degraded && outage.may_include(request->started);
         });
}

// Between the first failure and the last, where the outage is certain.
bool has_surely_worked(C claim, O outage, std::string_view kind) {
  return has_worked(claim, outage, kind) &&
         std::ranges::any_of(claim.seen.requests(*claim.seen.history.find_source(kind)),
                             [&outage](const Sample* request) {
                               return request->started >= outage.lead().first_sent &&
                                      request->ended <= outage.lead().last_ended;
                             });
}

bool lets_some_through(const Failures& one) {
  return one.longest_run <= 3 * one.probe->timeout_ns && 4 * (one.sent - one.failed) >= one.failed;
}

bool is_slow(O outage) {
  return std::ranges::any_of(outage.by_probe, [](const Failures& one) {
    return one.timed_out == one.failed && (lets_some_through(one) || one.failed <= 2);
  });
}

bool is_down(O outage) {
  return std::ranges::any_of(outage.by_probe,
                             [](const Failures& one) { return !lets_some_through(one); });
}

// The card's figure is the whole length, or the time until the test stepped in.
bool has_its_figure(C claim, O outage) {
  const OutageValue shown = claim.shown();
  const TimeNs stepped_in = claim.seen.repair_in(outage) != kNever ? claim.seen.repair_in(outage)
                                                                   : claim.seen.undo_in(outage);
  return is_length_of(shown, outage) ||
         (shown.lower_ms && !shown.upper_ms && had_lasted(*shown.lower_ms, outage, stepped_in));
}

bool has_share(O outage, std::string_view kind, std::uint64_t failed, std::uint64_t sent) {
  std::size_t all_failed = 0;
  std::size_t pieces = 0;
  for (const Failures& one : outage.by_probe) {
    if (one.probe->kind != kind) continue;
    if (one.failed == failed && one.sent == sent) return true;
    all_failed += one.failed;
    ++pieces;
  }
  // Another probe's failures may bridge a time in which this one was served, or begin long before.
  const bool is_wider = outage.of(kind) != nullptr &&
                        outage.of(kind)->last_good_sent > outage.began_by + 5 * kNsPerSecond;
  return (pieces > 1 || is_wider) && failed == all_failed && sent > failed;
}

bool is_ended_by_undo(C claim, O outage) {
  return claim.seen.may_need_undo(outage) && claim.seen.repair_in(outage) == kNever &&
         outage.lead().answered_at != kNever;
}

bool is_ended_by_repair(C claim, O outage) {
  return claim.seen.repair_in(outage) != kNever && outage.lead().answered_at != kNever;
}

bool needs_no_test(C claim, O outage) {
  return !claim.seen.surely_needs_undo(outage) && claim.seen.repair_in(outage) == kNever &&
         outage.lead().answered_at != kNever;
}

bool has_operator(C claim, O outage) {
  const TimeNs step = claim.seen.first("operator.step", "", outage.began_after);
  return step != kNever && step <= outage.ended_by;
}

bool is_promoted_by(C claim, TimeNs until) {
  return claim.seen.first("drbd.line", "change resource name:r0 role:Primary",
                          claim.seen.effect()) <= until;
}

bool is_in_resync(C claim, O outage) {
  const TimeNs began = claim.seen.first("drbd.line", "replication:Sync");
  const auto ends = claim.seen.events("drbd.line", "replication:Established");
  const TimeNs bitmap = claim.seen.first("drbd.line", "replication:WFBitMap", claim.seen.effect());
  return std::min(began, bitmap) <= outage.lead().first_ended &&
         (ends.empty() || ends.back()->at <= began || ends.back()->at >= outage.began_after);
}

void add_kinds(Conditions& table) {
  table.add({"run_cut_off"}, [](C c) {
    if (c.outage != nullptr)
      return has_its_figure(c, *c.outage) && is_down(*c.outage) &&
             !(fails_only(*c.outage, "webdav.write") &&
               has_surely_worked(c, *c.outage, "webdav.read"));
    return !c.shown().observed || !c.shown().lower_ms;
  });
  table.add({"run_slow"}, [](C c, O o) { return has_its_figure(c, o) && is_slow(o); });
  table.add({"run_some_failed"}, [](C c, O o) {
    return has_its_figure(c, o) && (std::ranges::any_of(o.by_probe, lets_some_through) ||
                                    (o.by_probe.size() == 1 && o.lead().failed <= 2));
  });
  for (const auto& [word, kind, other] : {std::tuple{"uploads", "webdav.write", "webdav.read"},
                                          std::tuple{"downloads", "webdav.read", "webdav.write"}}) {
    const std::string name = word;
    const auto is_alone = [failing = kind, working = other](C c, O o) {
      return has_its_figure(c, o) && o.of(failing) != nullptr && has_worked(c, o, working);
    };
    table.add({"run_" + name + "_failed"}, is_alone);
    table.add({"run_" + name + "_slow"},
              [is_alone](C c, O o) { return is_alone(c, o) && is_slow(o); });
    table.add({"card_" + name + "_worked"},
              [working = kind](C c, O o) { return has_worked(c, o, working); });
  }
  for (const auto& [word, kind] : {std::pair{"upload", "webdav.write"},
                                   {"download", "webdav.read"},
                                   {"request", "http.get"}}) {
    const std::string name = word;
    table.add({"share_" + name + "s"},
              [probe = kind](C c, O o) { return has_share(o, probe, c.count(0), c.count(1)); });
    table.add({"share_one_" + name}, [probe = kind](C, O o) { return has_share(o, probe, 1, 1); });
  }
  table.add({"share_timed_out"}, [](C c, O o) {
    return std::ranges::any_of(o.by_probe, [&c](const Failures& one) {
      return one.timed_out == one.failed && to_ms(one.probe->timeout_ns) == c.ms(1);
    });
  });
  table.add({"card_by"}, [](C c) {
    const Source* const probe = c.seen.history.find_source(c.words(0));
    return probe != nullptr && to_ms(probe->period_ns) == c.ms(1);
  });
  table.add_without_claim({"share_failed", "card_more_than"});
}

void add_origins(Conditions& table) {
  const auto before_failback = [](C c, O o) {
    return o.began_after < std::min(c.seen.first("operator.restore"), c.seen.inspection());
  };
  table.add({"followed_fault"}, [](C c, O o) { return c.seen.may_begin_in_fault(o); });
  table.add({"followed_undo"}, [=](C c, O o) {
    return o.lead().first_ended >= c.seen.faults.front().undo && before_failback(c, o);
  });
  table.add({"followed_resync"},
            [=](C c, O o) { return is_in_resync(c, o) && before_failback(c, o); });
  table.add({"followed_failback"}, [](C c, O o) {
    return o.lead().first_ended >= c.seen.first("operator.restore") &&
           o.began_after < c.seen.inspection();
  });
  table.add({"followed_own_load"}, [](C c, O o) {
    return o.lead().first_ended >= c.seen.inspection() || c.scenario.has_user_load();
  });
  table.add({"followed_node_lost"}, [](C c, O o) {
    return std::ranges::any_of(c.seen.events("run.node-lost"), [&o](const Event* loss) {
      return nlohmann::json::parse(loss->text).value("after_ns", kNever) <= o.began_by;
    });
  });
  table.add({"followed_nothing"}, [](C c, O o) { return o.began_after <= c.seen.effect(); });
}

void add_ends(Conditions& table) {
  table.add({"card_ended_by_undo", "why_undo"}, is_ended_by_undo);
  table.add({"card_ended_by_repair", "why_only_repair", "card_until_repair_only"},
            is_ended_by_repair);
  table.add({"card_not_by_itself"}, [](C c, O o) {
    return is_ended_by_undo(c, o) ||
           had_lasted(c.shown().lower_ms.value_or(-1), o, c.seen.repair_in(o));
  });
  table.add({"card_until_undo"}, [](C c, O o) {
    return is_ended_by_undo(c, o) &&
           had_lasted(c.shown().lower_ms.value_or(-1), o, c.seen.undo_in(o));
  });
  table.add({"card_until_repair"}, [](C c, O o) {
    return had_lasted(c.shown().lower_ms.value_or(-1), o, c.seen.repair_in(o));
  });
  table.add({"run_after_undo"}, [](C c, O o) {
    return is_ended_by_undo(c, o) && ended_after(c.shown(), o, c.seen.undo_in(o));
  });
  table.add({"run_after_repair"},
            [](C c, O o) { return ended_after(c.shown(), o, c.seen.repair_in(o)); });
  table.add({"card_end_unseen", "why_end_unseen"}, [](C, O o) {
    return std::ranges::any_of(o.by_probe, [](const Failures& one) {
      return one.answered_at == kNever && one.answered_again;
    });
  });
  table.add({"recovered_never", "why_nobody"}, [](C, O o) {
    return std::ranges::any_of(o.by_probe, [](const Failures& one) { return !one.answered_again; });
  });
  table.add({"why_itself", "why_passed"},
            [](C c, O o) { return needs_no_test(c, o) && !has_operator(c, o); });
  table.add({"why_operator_in_fault"},
            [](C c, O o) { return needs_no_test(c, o) && has_operator(c, o); });
  table.add({"why_operator_on"}, [](C c, O o) {
    return needs_no_test(c, o) && c.seen.has("operator.step", c.words(0)) &&
           c.words(1) == c.seen.faults.front().node && is_promoted_by(c, o.ended_by);
  });
  table.add({"card_reaction"}, [](C c, O o) {
    return has_operator(c, o) && c.scenario.attended &&
           c.ms(0) == to_ms(c.scenario.attended->reaction.count());
  });
  table.add({"why_not_back_within", "survives_not"}, [](C c) {
    return std::ranges::any_of(c.seen.outages, [&c](O o) {
      return had_lasted(c.ms(0), o, c.seen.undo_in(o)) ||
             had_lasted(c.ms(0), o, c.seen.repair_in(o)) ||
             (o.ended_by == kNever && is_length_of({c.ms(0), {}, true}, o));
    });
  });
  table.add({"why_no_takeover"}, [](C c, O o) {
    return had_lasted(c.ms(1), o, c.seen.undo_in(o)) && !is_promoted_by(c, c.seen.undo_in(o));
  });
  table.add({"why_takeover_unfinished"}, [](C c, O o) {
    return had_lasted(c.ms(1), o, c.seen.undo_in(o)) && is_promoted_by(c, c.seen.undo_in(o));
  });
  table.add({"why_repair", "why_repair_after_undo"}, [](C c, O o) {
    return ended_after(c.span(0), o, c.seen.repair_in(o)) && is_length_of(c.span(1), o);
  });
  const auto is_served_after_undo = [](C c, O o) {
    return is_ended_by_undo(c, o) && ended_after(c.span(0), o, c.seen.undo_in(o)) &&
           c.seen.has("fault.undo-begin", c.words(1)) && is_length_of(c.span(2), o);
  };
  table.add({"why_served_after_undo"}, is_served_after_undo);
  table.add({"why_served_after_power"}, [=](C c, O o) {
    return is_served_after_undo(c, o) && c.seen.has("fault.undo-begin", "node.");
  });
  table.add({"why_runbook_failed"}, [](C c) { return c.seen.has("operator.step", "failed"); });
}

void add_whole_run(Conditions& table) {
  table.add({"run_numbered", "why_of_outage", "outage_numbered"}, [](C, O) { return true; });
  table.add({"the_outage"}, [](C c) { return c.seen.outages.size() == 1; });
  table.add({"why_served", "why_none_seen"}, [](C c) { return c.seen.outages.empty(); });
  table.add({"why_none_of_fault", "card_by_the_fault", "run_no_outage_in_fault", "rto_none",
             "rto_none_room", "rto_coarse"},
            [](C c) {
              return std::ranges::none_of(c.seen.outages,
                                          [&c](O o) { return c.seen.surely_begins_in_fault(o); });
            });
  table.add({"run_failback"}, [](C c) {
    const TimeNs began = c.seen.first("operator.restore");
    return began != kNever && std::ranges::none_of(c.seen.outages, [&](O o) {
             return c.shown().lower_ms && o.began_after > began && o.began_by < c.seen.inspection();
           });
  });
  table.add({"run_all_outages"}, [](C c) {
    double least_ms = 0;
    double most_ms = 0;
    for (O o : c.seen.outages) {
      least_ms += to_ms(o.lead().proven) - kSlackMs;
      most_ms += to_ms(o.ended_by - o.began_after) + kSlackMs;
    }
    const OutageValue sum = c.shown();
    return c.count(0) == c.seen.outages.size() &&
           (!sum.lower_ms || (*sum.lower_ms >= least_ms && sum.upper_ms.value_or(0) <= most_ms));
  });
}

// The sentences of the check `rto`.
void add_limits(Conditions& table) {
  const auto time_in = [](C c) { return std::get<OutageValue>(c.text.parts().at(0).values.at(1)); };
  table.add({"rto_lasted"}, [](C c, O o) { return is_length_of(c.span(1), o); });
  table.add({"rto_lasted_until_test"}, [](C c, O o) {
    return is_length_of(c.span(1), o) && (is_ended_by_undo(c, o) || is_ended_by_repair(c, o));
  });
  table.add({"rto_repaired"},
            [](C c, O o) { return is_length_of(c.span(1), o) && is_ended_by_repair(c, o); });
  table.add({"rto_after_undo"},
            [](C c, O o) { return ended_after(c.span(1), o, c.seen.undo_in(o)); });
  table.add({"rto_still_after_undo"}, [](C c, O o) {
    return o.ended_by == kNever && c.ms(1) > c.ms(3) &&
           c.ms(1) <= to_ms(o.ended_after - c.seen.undo_in(o)) + kSlackMs;
  });
  table.add({"rto_room_for_another"}, [](C c) {
    return !c.seen.outages.empty() && c.ms(1) > to_ms(c.scenario.expect.rto_max->count());
  });
  table.add({"check_record_ends"}, [](C c) { return c.seen.ends_early(); });
  table.add({"recovers_unseen"}, [](C c) { return !c.seen.outages.empty(); });
  table.add({"rto_over"}, [=](C c) { return time_in(c).lower_ms > c.ms(2); });
  table.add({"rto_within"},
            [=](C c) { return c.seen.outages.empty() || time_in(c).upper_ms <= c.ms(2); });
  table.add({"rto_inside", "rto_inside_blind"}, [=](C c) {
    return c.text.parts().at(0).values.size() < 2 ||
           (time_in(c).lower_ms <= c.ms(2) && time_in(c).upper_ms > c.ms(2));
  });
  table.add({"rto_no_limit"}, [](C c) { return !c.scenario.expect.rto_max; });
  table.add({"rto_not_back", "rto_not_stable"}, [](C c) {
    return !c.seen.outages.empty() && is_length_of({c.ms(1), {}, true}, c.seen.outages.back());
  });
  table.add({"survives_cut_short"}, [](C c) { return c.ms(0) < c.ms(1); });
  table.add({"survives_despite"}, [](C c) { return c.seen.has("run.survival", c.words(1)); });
}

}  // namespace

void add_outage_conditions(Conditions& table) {
  for (const auto add : {add_kinds, add_origins, add_ends, add_whole_run, add_limits}) add(table);
}

}  // namespace ernstfall::claims

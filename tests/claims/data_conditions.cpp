// data_conditions: what makes the lines and sentences about writes, blocks and copies true.
#include <algorithm>
#include <cmath>

#include "tests/claims/claim.h"

namespace ernstfall::claims {
namespace {

std::uint64_t acknowledged_blocks(C claim) {
  const History& history = claim.seen.history;
  return static_cast<std::uint64_t>(std::ranges::count_if(history.ledger, [&](const auto& record) {
    return history.sources.at(record.source).kind == "canary.block" &&
           record.step == LedgerStep::acknowledged;
  }));
}

bool has_canary(C claim) {
  return claim.seen.has("canary.");
}

// The window reaches from the oldest lost write to one of the faults.
bool is_loss_window(C claim) {
  if (const auto copied_at = claim.seen.writes.copied_at)
    return std::abs(claim.ms(0) - to_ms(*copied_at - claim.seen.writes.oldest_lost)) < kSlackMs;
  return std::ranges::any_of(claim.seen.faults, [&claim](const SeenFault& fault) {
    return std::abs(claim.ms(0) - to_ms(fault.effect - claim.seen.writes.oldest_lost)) <
           kSlackMs + to_ms(claim.seen.effect_slack());
  });
}

// Whether a node reported DRBD as anything but connected and current after the fault.
bool copy_was_lost(C claim) {
  return std::ranges::any_of(claim.seen.events("drbd.line", " change "), [&](const Event* line) {
    const bool is_about_data = line->text.find("conn-name:load") == std::string::npos &&
                               claim.seen.history.sources.at(line->source).node != "load";
    return is_about_data && line->at >= claim.seen.effect() && line->at < claim.seen.inspection() &&
           line->text.find("peer-disk:DUnknown") != std::string::npos;
  });
}

bool node_said(C claim, const std::string& node, std::string_view kind, std::string_view part) {
  return std::ranges::any_of(claim.seen.events(kind, part), [&](const Event* event) {
    return claim.seen.history.sources.at(event->source).node == node;
  });
}

void add_storage(Conditions& table) {
  table.add({"why_no_quorum"}, [](C c) {
    return node_said(c, c.words(0), "drbd.", "quorum:no") &&
           node_said(c, c.words(0), "drbd.", "role:Primary");
  });
  table.add({"why_refuses"}, [](C c) { return c.seen.has("", "refused-writes"); });
  table.add({"why_refuses_journal"}, [](C c) {
    return c.seen.has("", "refused-writes") &&
           node_said(c, c.words(0), "journal.", "Aborting journal");
  });
}

// How many power cuts on copies have ended so, with those of earlier runs.
std::uint64_t cuts(C claim, const std::string& end) {
  std::uint64_t own = 0;
  std::uint64_t earlier = 0;
  for (const Event* event : claim.seen.events("run.cut-on-copy")) {
    const nlohmann::json cut = nlohmann::json::parse(event->text);
    if (cut.contains("earlier")) earlier = cut.at("earlier").at(end).get<std::uint64_t>();
    if (cut.contains("why")) continue;
    const char* const seen = cut.contains("no_start")           ? "does_not_start"
                             : cut.at("takes_uploads") == false ? "takes_no_uploads"
                             : cut.at("bad").empty()            ? "whole"
                                                                : "uploads_lost";
    if (seen == end) ++own;
  }
  return own + earlier;
}

void add_protection(Conditions& table) {
  table.add({"run_would_lose"}, [](C c) {
    const Writes& writes = c.seen.writes;
    return c.seen.has("run.discarded") &&
           (!writes.copied_at || c.shown_count() == writes.lost + writes.stuck);
  });
  table.add({"loss_on_copy", "rpo_on_copy", "rpo_on_copy_none"},
            [](C c) { return c.seen.writes.copied_at.has_value(); });
  table.add({"run_missed_loss_on_copy"}, [](C c) {
    return c.seen.writes.copied_at &&
           (c.seen.writes.lost + c.seen.writes.stuck > 0 || cuts(c, "uploads_lost") > 0);
  });
  table.add({"run_missed_start_on_copy", "rpo_not_started"},
            [](C c) { return cuts(c, "does_not_start") > 0; });
  table.add({"cuts_no_start"}, [](C c) { return c.count(0) == cuts(c, "does_not_start"); });
  table.add({"cuts_no_uploads"}, [](C c) { return c.count(0) == cuts(c, "takes_no_uploads"); });
  table.add({"cuts_lose"}, [](C c) { return c.count(0) == cuts(c, "uploads_lost"); });
  table.add({"cuts_few"}, [](C c) { return c.count(0) == cuts(c, "whole") && c.count(0) < 20; });
  table.add({"cuts_harmless"}, [](C c) {
    return c.count(0) == cuts(c, "whole") && c.count(0) >= 20 &&
           cuts(c, "does_not_start") + cuts(c, "takes_no_uploads") + cuts(c, "uploads_lost") == 0;
  });
  table.add_without_claim({"rpo_on_copies", "cuts_only_earlier"});
  table.add({"rpo_no_copy", "rpo_not_copied"},
            [](C c) { return c.seen.has("run.discarded") && !c.seen.writes.copied_at; });
  table.add({"rpo_no_uploads"},
            [](C c) { return c.seen.has("run.cut-on-copy", "\"takes_uploads\":false"); });
  table.add({"run_protected"}, [](C c) { return c.seen.has("run.protected"); });
  table.add({"risk_files", "risk_incomplete", "risk_heading"}, [](C c) {
    return c.seen.had_late_cut || (c.seen.has("run.files-at-risk") && !c.seen.has("run.protected"));
  });
}

void add_writes(Conditions& table) {
  add_protection(table);
  table.add({"run_lost"}, [](C c) {
    const Writes& writes = c.seen.writes;
    if (writes.lost + writes.stuck == 0 && writes.unread > 0) return c.figure->values.empty();
    return writes.acknowledged == 0 || c.shown_count() == writes.lost + writes.stuck;
  });
  table.add({"card_of"}, [](C c) {
    return c.count(0) == c.seen.writes.acknowledged || c.count(0) == acknowledged_blocks(c);
  });
  table.add({"card_of_unreadable"}, [](C c) {
    return c.count(0) == c.seen.writes.acknowledged && c.shown_count() == c.seen.writes.stuck;
  });
  table.add({"card_read_back"}, [](C c) {
    return c.seen.writes.lost + c.seen.writes.stuck + c.seen.writes.unread == 0;
  });
  table.add({"card_virtual_cut", "card_maybe_virtual_cut", "card_crash_cut"}, [](C c) {
    return std::ranges::any_of(c.seen.faults, [&c](const SeenFault& fault) {
      return fault.name.starts_with("node.power-") && fault.node == c.words(0);
    });
  });
  table.add({"card_not_read"},
            [](C c) { return c.seen.writes.unread == c.seen.writes.acknowledged; });
  table.add({"card_unread"},
            [](C c) { return c.count(0) == c.seen.writes.unread || has_canary(c); });
  table.add({"card_indeterminate"}, [](C c) {
    const auto begun =
        std::ranges::count(c.seen.history.ledger, LedgerStep::invoked, &LedgerRecord::step);
    return has_canary(c) ||
           c.count(0) + c.seen.writes.acknowledged <= static_cast<std::uint64_t>(begun);
  });
  table.add({"loss_some_unreadable"}, [](C c) { return c.count(0) == c.seen.writes.stuck; });
  table.add({"loss_window", "loss_window_limited", "rpo_before_cut", "rpo_around_cut"},
            is_loss_window);
  table.add({"rpo_after_cut"}, [](C c) { return c.seen.writes.oldest_lost > c.seen.effect(); });
  table.add({"rpo_one"}, [](C c) { return c.seen.writes.lost == 1; });
  table.add({"rpo_all", "rpo_ledger_young", "rpo_lost_allowed", "why_among_lost"},
            [](C c) { return c.seen.writes.lost > 0; });
  for (const auto& [name, counted] : {std::pair{"rpo_lost", &Writes::lost},
                                      {"rpo_lost_when", &Writes::lost},
                                      {"rpo_stuck", &Writes::stuck},
                                      {"rpo_only_stuck", &Writes::stuck},
                                      {"rpo_unread", &Writes::unread}})
    table.add({name}, [member = counted](C c) {
      return c.count(0) == c.seen.writes.*member && c.count(1) == c.seen.writes.acknowledged;
    });
  table.add({"rpo_and_stuck"}, [](C c) { return c.count(1) == c.seen.writes.stuck; });
  table.add({"rpo_and_unread"}, [](C c) { return c.count(1) == c.seen.writes.unread; });
  table.add({"rpo_from_memory"}, [](C c) { return c.seen.has("run.residue"); });
  table.add({"rpo_few"}, [](C c) {
    return c.count(0) <= c.seen.writes.acknowledged && c.count(0) < c.count(1);
  });
}

void add_blocks(Conditions& table) {
  table.add({"run_blocks", "run_below", "card_order_kept", "card_order_broken", "card_torn",
             "card_last_before", "why_blocks_order"},
            has_canary);
  table.add({"why_blocks_kept"},
            [](C c) { return c.count(0) == acknowledged_blocks(c) && c.seen.writes.lost > 0; });
  table.add({"why_blocks_lost", "why_blocks_end"},
            [](C c) { return c.count(0) > 0 && c.count(1) == acknowledged_blocks(c); });
}

void add_redundancy(Conditions& table) {
  // The runner looks at DRBD by itself, and Kubernetes reports its nodes.
  const auto is_seen_by_runner = [](C c) {
    const auto nodes = c.seen.events("k8s.node");
    const TimeNs whole_by =
        std::max(c.seen.first("run.redundancy-restored"), nodes.empty() ? 0 : nodes.back()->at);
    return !c.shown().lower_ms ||
           c.shown().lower_ms <= to_ms(whole_by - c.seen.effect()) + kSlackMs;
  };
  table.add({"run_redundancy", "card_all_synced"},
            [=](C c) { return c.seen.has("drbd.") && is_seen_by_runner(c); });
  table.add({"run_nodes_ready", "card_all_ready"}, [](C c) { return !c.seen.has("drbd."); });
  table.add({"never_lost"}, [](C c) { return !copy_was_lost(c); });
  table.add({"whole_at_end"}, [](C c) { return c.seen.has("run.redundancy-restored"); });
  table.add({"card_after_test_end"}, [](C c) {
    const double whole_ms = c.shown().upper_ms.value_or(0);
    return std::ranges::any_of(c.seen.faults, [&](const SeenFault& fault) {
      return fault.undo != kNever &&
             c.span(0).upper_ms >= whole_ms - to_ms(fault.undo - c.seen.effect()) - kSlackMs;
    });
  });
  table.add({"run_predicted"}, [](C c) { return c.seen.has("run.price"); });
}

}  // namespace

void add_data_conditions(Conditions& table) {
  for (const auto add : {add_storage, add_writes, add_blocks, add_redundancy}) add(table);
}

}  // namespace ernstfall::claims

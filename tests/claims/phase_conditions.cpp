// phase_conditions: what makes the sentences true that say where an outage's time went, and why.
#include <algorithm>

#include "harness/foundation/core/json.h"
#include "tests/claims/claim.h"

namespace ernstfall::claims {
namespace {

// The nodes report an event a little after users have felt it.
constexpr TimeNs kReportDelay = 10 * kNsPerSecond;

bool has_during(C claim, O outage, std::string_view kind, std::string_view part = "") {
  return claim.seen.first(kind, part, outage.began_after) <= outage.ended_by + kReportDelay;
}

auto needs_event(std::string_view kind, std::string_view part = "") {
  return [kind, part](C c, O o) { return has_during(c, o, kind, part); };
}

// The API names the service's pods, and the nodes say whose containers run.
bool service_pod_started(C claim, O outage) {
  return std::ranges::any_of(
      claim.seen.events("containers.change", "running"), [&](const Event* run) {
        const Json fields = Json::parse(run->text);
        return run->at >= outage.began_after && run->at <= outage.ended_by + kReportDelay &&
               claim.seen.has("k8s.pod",
                              R"("service":true,"uid":")" + fields.value("pod_uid", "none"));
      });
}

double sum_of_times_ms(const Text& text, bool with_upper_bounds) {
  double sum_ms = 0;
  const auto* const time =
      text.values.empty() ? nullptr : std::get_if<DurationValue>(&text.values.front());
  if (time != nullptr && (with_upper_bounds || !text.english().starts_with("up to")))
    sum_ms = time->ms;
  for (const Text& part : text.parts()) sum_ms += sum_of_times_ms(part, with_upper_bounds);
  return sum_ms;
}

// The parts fill most of the time from `from` on, and no more than all of it.
bool adds_up(C claim, O outage, TimeNs from) {
  const double sum_ms = sum_of_times_ms(claim.text, true);
  return from != kNever && sum_ms <= to_ms(outage.ended_by - from) + kSlackMs &&
         sum_ms >= to_ms(outage.lead().last_sent - std::max(from, outage.lead().first_ended)) * 0.7;
}

bool fits_into(double ms, O outage) {
  return ms >= 0 && ms <= to_ms(outage.ended_by - outage.began_after) + kSlackMs;
}

bool page_answered_while_others_failed(C claim, O outage, std::string_view page_kind) {
  return std::ranges::any_of(claim.seen.history.samples, [&](const Sample& sample) {
    return claim.seen.history.sources.at(sample.source).kind == page_kind &&
           sample.outcome <= Outcome::degraded && outage.may_include(sample.started) &&
           sample.started < outage.lead().last_ended;
  });
}

void add_waits(Conditions& table) {
  table.add({"of_the_outage"}, [](C c, O o) { return adds_up(c, o, o.began_after); });
  table.add({"of_that_time"}, [](C c, O o) {
    return adds_up(c, o, c.seen.repair_in(o) != kNever ? c.seen.repair_in(o) : c.seen.undo_in(o));
  });
  table.add({"part_of_outage", "part_up_to"}, [](C c, O o) { return fits_into(c.ms(0), o); });
  table.add({"wait_reaction", "wait_steps"}, needs_event("operator."));
  table.add({"wait_power", "wait_fault"}, needs_event("fault.undo-begin"));
  table.add({"wait_protection"}, needs_event("run.protected"));
  table.add({"wait_drbd"}, needs_event("drbd.line", "connection:"));
  table.add({"wait_promotion"}, needs_event("drbd.", "role:Primary"));
  table.add({"wait_eviction", "wait_scheduler", "wait_hop"}, needs_event("k8s.pod"));
  table.add({"wait_pod_deleted"}, needs_event("k8s.pod"));
  table.add({"wait_ready", "wait_label"}, needs_event("k8s.node"));
  // Users wait for Kubernetes' verdict on a node only if it then replaces a pod.
  table.add({"wait_kubernetes"}, [](C c, O o) {
    return has_during(c, o, "k8s.node") && has_during(c, o, "k8s.pod", R"("Pending")");
  });
  table.add({"wait_start"}, [](C c, O o) {
    const bool has_pods = c.seen.has("containers.open");
    return has_pods ? service_pod_started(c, o)
                    : has_during(c, o, "journal.") || has_during(c, o, "operator.");
  });
  table.add({"wait_mount", "wait_hang"}, [](C c, O o) {
    return has_during(c, o, "journal.") || has_during(c, o, "k8s.pod") ||
           has_during(c, o, "operator.") || has_during(c, o, "containers.");
  });
  table.add({"wait_node", "wait_reachable"},
            [](C c) { return c.seen.has("fault.confirmed", c.words(0)); });
  table.add({"wait_slow"}, [](C, O o) { return o.lead().timed_out > 0; });
  // These say no more than that users were not served.
  table.add({"wait_service", "wait_unexplained", "wait_failure", "wait_until"},
            [](C, O) { return true; });
}

void add_causes(Conditions& table) {
  const auto is_faults_node = [](C c, std::size_t place) {
    return std::ranges::count(c.seen.faults, c.words(place), &SeenFault::node) > 0;
  };
  const auto has_pod_event = needs_event("k8s.pod");
  table.add({"cause_last", "cause_need"}, [](C c, O o) { return fits_into(c.ms(1), o); });
  table.add({"cause_missing"}, [](C c, O o) {
    return c.seen.may_need_undo(o) || c.seen.repair_in(o) != kNever || o.ended_by == kNever;
  });
  table.add({"cause_also", "cause_also_back"},
            [=](C c, O o) { return is_faults_node(c, 1) && has_pod_event(c, o); });
  table.add({"cause_only_on", "cause_replaced", "cause_lost_replica"},
            [=](C c, O) { return is_faults_node(c, 0); });
  table.add({"cause_waited", "cause_no_node", "cause_stranded"}, [](C c, O o) {
    return fits_into(c.ms(1), o) && has_during(c, o, "k8s.pod", c.words(0));
  });
  table.add({"cause_not_created"}, needs_event("k8s.", "FailedCreate"));
  table.add({"cause_obstacle"}, [](C c) { return c.seen.has("run.path", R"("what")"); });
  const auto timed_out_beside_the_page = [](C c, O o) {
    const Failures* const slow = o.of(c.words(1));
    return fits_into(c.ms(0), o) && slow != nullptr && slow->timed_out > 0 &&
           page_answered_while_others_failed(c, o, "http.get");
  };
  table.add({"cause_slow"}, timed_out_beside_the_page);
  table.add({"cause_hang"}, [=](C c, O o) {
    return c.seen.repair_in(o) != kNever && timed_out_beside_the_page(c, o);
  });
  table.add({"why_past_ingress"}, [](C c, O o) {
    return fits_into(c.ms(0), o) && page_answered_while_others_failed(c, o, "http.direct");
  });
  table.add({"hop_entry", "hop_ingress", "hop_pod", "hop_dns", "hop_dependency", "hop_tunnel",
             "hop_admission", "hop_unit", "hop_container"},
            [](C c) { return !c.seen.has("run.path") || c.seen.has("run.path", c.words(0)); });
}

}  // namespace

void add_phase_conditions(Conditions& table) {
  add_waits(table);
  add_causes(table);
}

}  // namespace ernstfall::claims

// oracle: cuts each probe's requests at every lasting recovery, and joins the pieces that overlap.
#include "tests/claims/oracle.h"

#include <algorithm>
#include <array>
#include <map>

namespace ernstfall::claims {
namespace {

constexpr std::array<std::string_view, 5> kServiceProbes{
    "webdav.write", "webdav.read", "tus.upload", "http.get", "login.provider"};

bool is_good(const Sample* sample) {
  return sample->outcome == Outcome::ok || sample->outcome == Outcome::degraded;
}

// `requests` begin and end with a failure.
Failures summary_of(const Source& probe, const std::vector<const Sample*>& requests) {
  Failures all{.probe = &probe,
               .first_sent = requests.front()->started,
               .first_ended = requests.front()->ended,
               .last_sent = requests.back()->started,
               .last_ended = requests.back()->ended,
               .sent = requests.size()};
  TimeNs run_from = kNever;
  for (const Sample* request : requests) {
    run_from = is_good(request) ? kNever : std::min(run_from, request->started);
    if (is_good(request)) continue;
    ++all.failed;
    if (request->ended - request->started >= probe.timeout_ns * 9 / 10) ++all.timed_out;
    all.longest_run = std::max(all.longest_run, request->ended - run_from);
  }
  return all;
}

// Missed slots for longer than `stable` may hide a lasting recovery.
void take_breaks(Failures& failures, const History& history,
                 const std::vector<const Sample*>& requests, Nanos stable) {
  const Sample* first = requests.front();
  const Sample* previous = first;
  for (const Sample* request : requests) {
    if (is_good(request)) continue;
    const auto is_missed_between = [&](const Sample& one) {
      return one.source == request->source && one.outcome == Outcome::missed &&
             one.scheduled > previous->scheduled && one.scheduled < request->scheduled;
    };
    if (request->started - previous->started > stable.count() &&
        std::ranges::any_of(history.samples, is_missed_between)) {
      first = request;
      failures.is_unbroken = false;
    }
    failures.proven = std::max(failures.proven, request->started - first->ended);
    previous = request;
  }
}

using Requests = std::vector<const Sample*>::const_iterator;

// The first of the good answers in [begin, end) that go on for `stable` without a long silence.
Requests lasting_from(Requests begin, Requests end, const Source& probe, Nanos stable) {
  const TimeNs longest_silence = std::max(stable.count() / 2, 3 * probe.period_ns);
  for (auto one = begin; one != end; ++one) {
    if (one != begin && (*one)->scheduled - (*(one - 1))->ended > longest_silence) begin = one;
    if ((*one)->ended - (*begin)->ended >= stable.count()) return begin;
  }
  return end;
}

void add_to(SeenOutage& outage, const Failures& failures) {
  outage.by_probe.push_back(failures);
  outage.began_after = std::min(outage.began_after, failures.last_good_sent);
  outage.began_by = std::min(outage.began_by, failures.first_ended);
  outage.ended_after = std::max(outage.ended_after, failures.last_sent);
  outage.ended_by = std::max(outage.ended_by, failures.answered_at);
}

// The undo of a kill deletes a replacement that is stuck on another node.
bool undo_deleted_a_pod(const History& history, const SeenFault& fault) {
  return std::ranges::any_of(history.events, [&fault](const Event& event) {
    if (event.kind != "k8s.pod" || event.at <= fault.undo) return false;
    const auto pod = nlohmann::json::parse(event.text);
    return pod.value("leaving", false) && pod.value("node", "") != fault.node;
  });
}

}  // namespace

const Failures* SeenOutage::of(std::string_view probe_kind) const {
  for (const Failures& failures : by_probe)
    if (failures.probe->kind == probe_kind) return &failures;
  return nullptr;
}

const Failures& SeenOutage::lead() const {
  for (const std::string_view kind : kServiceProbes)
    if (const Failures* failures = of(kind)) return *failures;
  return by_probe.front();
}

bool SeenOutage::is_unbroken() const {
  return std::ranges::all_of(by_probe, &Failures::is_unbroken);
}

Oracle::Oracle(const History& its_history, Nanos stable, bool late_cut)
    : history(its_history), had_late_cut(late_cut) {
  read_faults();
  read_writes();
  std::vector<Failures> all;
  for (const Source& source : history.sources)
    if (source.node.empty() && std::ranges::count(kServiceProbes, source.kind) > 0)
      std::ranges::copy(failures_of(source, stable), std::back_inserter(all));
  std::ranges::stable_sort(all, {}, &Failures::first_sent);
  TimeNs reaches = -1;
  for (const Failures& failures : all) {
    if (failures.first_sent > reaches) outages.emplace_back();
    add_to(outages.back(), failures);
    reaches = std::max({reaches, failures.last_ended, failures.answered_at});
  }
}

std::vector<Failures> Oracle::failures_of(const Source& probe, Nanos stable) const {
  std::vector<const Sample*> all = requests(probe);
  const TimeNs from = effect() == kNever ? 0 : effect();
  std::erase_if(all, [from](const Sample* one) { return !is_good(one) && one->ended <= from; });
  std::vector<Failures> found;
  auto begin = std::find_if_not(all.begin(), all.end(), is_good);
  while (begin != all.end()) {
    // The good answers in [end, next) either last long enough, or belong to the outage.
    auto end = begin;
    auto next = begin;
    bool lasts = false;
    while (!lasts && next != all.end()) {
      end = std::find_if(next, all.end(), is_good);
      next = std::find_if_not(end, all.end(), is_good);
      lasts = lasting_from(end, next, probe, stable) != next;
    }
    Failures& failures = found.emplace_back(summary_of(probe, {begin, end}));
    take_breaks(failures, history, {begin, end}, stable);
    failures.last_good_sent = std::max(begin == all.begin() ? 0 : (*(begin - 1))->started, from);
    // A request that is on its way when the fault strikes does not date the outage.
    failures.first_sent =
        std::clamp(from + effect_slack(), failures.first_sent, failures.first_ended);
    failures.answered_again = end != next;
    for (auto good = lasting_from(end, next, probe, stable); good != next; ++good)
      failures.answered_at = std::min(failures.answered_at, (*good)->ended);
    begin = next;
  }
  return found;
}

std::vector<const Sample*> Oracle::requests(const Source& probe) const {
  std::vector<const Sample*> all;
  for (const Sample& sample : history.samples)
    if ((sample.source == probe.id ||
         history.sources.at(sample.source).name == probe.name + ".between") &&
        sample.outcome != Outcome::missed && sample.outcome != Outcome::held_back)
      all.push_back(&sample);
  std::ranges::stable_sort(all, {}, &Sample::scheduled);
  return all;
}

void Oracle::read_faults() {
  std::map<int, SeenFault> by_index;
  for (const Event& event : history.events) {
    if (!event.kind.starts_with("fault.") || event.kind == "fault.hold-ended") continue;
    const auto fields = nlohmann::json::parse(event.text);
    SeenFault& fault = by_index[fields.value("index", 0)];
    fault.name = fields.value("fault", fault.name);
    fault.node = fields.value("node", fault.node);
    if (event.kind == "fault.intended") fault.effect = event.at;
    if (event.kind == "fault.confirmed") fault.effect = fields.value("effect_from_ns", event.at);
    if (event.kind == "fault.applied") fault.applied = event.at;
    fault.is_confirmed = fault.is_confirmed || event.kind == "fault.confirmed";
    if (event.kind == "fault.undo-begin") fault.undo = std::min(fault.undo, event.at);
    fault.needs_undo = std::ranges::count(std::array{"node.power-cycle", "node.reboot",
                                                     "node.reset", "k8s.pod-kill", "drbd.rehearse"},
                                          fault.name) == 0;
  }
  for (auto& [index, fault] : by_index) {
    if (fault.name == "k8s.pod-kill") fault.needs_undo = undo_deleted_a_pod(history, fault);
    faults.push_back(fault);
  }
}

void Oracle::read_writes() {
  AcknowledgedWrites acknowledged;
  for (const LedgerRecord& record : history.ledger) {
    if (history.sources.at(record.source).kind != "ledger.webdav") continue;
    const std::pair key(record.source, record.seq);
    if (record.step == LedgerStep::acknowledged) acknowledged[key].first = record.at;
    if (acknowledged.contains(key)) acknowledged[key].second = record.step;
  }
  for (const auto& [key, write] : acknowledged) {
    const auto [at, last_step] = write;
    ++writes.acknowledged;
    if (last_step == LedgerStep::acknowledged) {
      ++writes.unread;
    } else if (last_step == LedgerStep::stuck) {
      ++writes.stuck;
    } else if (last_step != LedgerStep::found) {
      ++writes.lost;
      writes.oldest_lost = std::min(writes.oldest_lost, at);
    }
  }
  if (has("run.discarded") && writes.lost == 0) read_copy(acknowledged);
}

// A protected fault has the loss of the worst copy, and without one no write counts as read.
void Oracle::read_copy(const AcknowledgedWrites& acknowledged) {
  const auto copies = events("run.cut-on-copy", "from_ns");
  if (copies.empty()) {
    if (writes.unread + writes.stuck == 0) writes.unread = writes.acknowledged;
    return;
  }
  const auto harm = [](const Event* event) {
    const nlohmann::json one = nlohmann::json::parse(event->text);
    return std::pair(one.at("bad").size(),
                     one.at("cut_ns").get<TimeNs>() - one.at("from_ns").get<TimeNs>());
  };
  const nlohmann::json copy = nlohmann::json::parse(std::ranges::max(copies, {}, harm)->text);
  writes = {.copied_at = copy.at("cut_ns").get<TimeNs>()};
  for (const auto& [key, write] : acknowledged)
    if (write.first >= copy.at("from_ns") && write.first <= writes.copied_at) ++writes.acknowledged;
  for (const nlohmann::json& bad : copy.at("bad")) {
    const bool is_stuck = bad.at(2) == static_cast<int>(LedgerStep::stuck);
    ++(bad.at(2).is_null() ? writes.unread : is_stuck ? writes.stuck : writes.lost);
    if (!bad.at(2).is_null() && !is_stuck)
      writes.oldest_lost =
          std::min(writes.oldest_lost, acknowledged.at({bad.at(0), bad.at(1)}).first);
  }
}

std::vector<const Event*> Oracle::events(std::string_view kind, std::string_view part) const {
  std::vector<const Event*> found;
  for (const Event& event : history.events)
    if (event.kind.starts_with(kind) && event.text.find(part) != std::string::npos)
      found.push_back(&event);
  return found;
}

TimeNs Oracle::first(std::string_view kind, std::string_view part, TimeNs from) const {
  for (const Event* event : events(kind, part))
    if (event->at >= from) return event->at;
  return kNever;
}

TimeNs Oracle::effect_slack() const {
  if (faults.empty() || faults.front().applied == kNever) return 0;
  return std::max<TimeNs>(0, faults.front().applied - effect());
}

TimeNs Oracle::inspection() const {
  return std::min(first("run.phase", "verify"), first("run.phase", "collect"));
}

bool Oracle::ends_early() const {
  return (history.truncated || has("run.aborted", "end_taken_over")) && inspection() == kNever &&
         !has("operator.restore");
}

bool Oracle::may_begin_in_fault(const SeenOutage& outage) const {
  return std::ranges::any_of(faults, [&](const SeenFault& fault) {
    return outage.began_by >= fault.effect &&
           (outage.began_after < fault.undo || !fault.needs_undo);
  });
}

bool Oracle::surely_begins_in_fault(const SeenOutage& outage) const {
  return std::ranges::any_of(faults, [&](const SeenFault& fault) {
    return (fault.is_confirmed || &fault == &faults.front()) && outage.began_by >= fault.effect &&
           outage.lead().first_ended < fault.undo;
  });
}

TimeNs Oracle::undo_in(const SeenOutage& outage) const {
  TimeNs last = kNever;
  for (const SeenFault& fault : faults)
    if (fault.needs_undo && fault.undo != kNever && outage.may_include(fault.undo))
      last = last == kNever ? fault.undo : std::max(last, fault.undo);
  return last;
}

TimeNs Oracle::repair_in(const SeenOutage& outage) const {
  const TimeNs repair = first("operator.repair", "", outage.began_after);
  return repair < outage.ended_by ? repair : kNever;
}

bool Oracle::may_need_undo(const SeenOutage& outage) const {
  return undo_in(outage) != kNever;
}

bool Oracle::surely_needs_undo(const SeenOutage& outage) const {
  const TimeNs undo = undo_in(outage);
  return outage.lead().first_ended <= undo && undo <= outage.lead().last_sent;
}

}  // namespace ernstfall::claims

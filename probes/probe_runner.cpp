// probe_runner: from the specs of a scenario to running probes, all of them or none.
#include <atomic>
#include <cmath>
#include <list>
#include <set>

#include "probes/probe.h"
#include "probes/schedule.h"
#include "probes/service_turns.h"

namespace ernstfall {
namespace {

constexpr double kMaxRateHz = 1000;
constexpr TimeNs kEasedPeriodNs = kNsPerSecond;
constexpr Nanos kStaggeredPeriod = std::chrono::seconds(1);

Result<const ProbeType*> type_of(const ProbeSpec& spec) {
  if (const ProbeType* type = find_probe(spec.probe)) return type;
  std::vector<std::string> names;
  for (const ProbeType* type : all_probes()) names.emplace_back(type->name);
  const auto near = nearest_name(spec.probe, names);
  return fail(Errc::usage, "there is no probe \"{}\"{}", spec.probe,
              near ? fmt::format("; did you mean \"{}\"?", *near) : "");
}

// "node.reach" on prod is the source "node.reach@prod"; an id that names the node already stays.
std::string source_name(const ProbeSpec& spec, const Node* node) {
  std::string id = spec.id.empty() ? spec.probe : spec.id;
  if (node == nullptr) return id;
  const std::string suffix = "@" + spec.on;
  if (id.size() > suffix.size() && id.ends_with(suffix)) id.resize(id.size() - suffix.size());
  return id + "@" + node->name;
}

Result<std::vector<const Node*>> nodes_of(const ProbeType& type, const ProbeSpec& spec,
                                          const Cluster& cluster) {
  if (!type.needs_node) return std::vector<const Node*>{nullptr};
  if (spec.on.empty())
    return fail(Errc::usage, "{} needs `on:`, a node, role:ROLE or \"*\"", type.name);
  ERNSTFALL_TRY(const std::vector<std::string> names, resolve_targets(spec.on, cluster));
  std::vector<const Node*> nodes;
  for (const std::string& name : names) {
    const Node* node = cluster.find_node(name);
    if (node != nullptr && (type.applies == nullptr || type.applies(cluster, *node)))
      nodes.push_back(node);
  }
  if (nodes.empty()) return fail(Errc::usage, "{} has nothing to watch on {}", type.name, spec.on);
  return nodes;
}

// Moves a task's slots by two thirds of its period. Costly requests that are sent together slow each
// other, and the first two thirds belong to the lead and the ledger.
ScheduledTask staggered(const ScheduledTask& task) {
  const auto is_due = [thirds = std::make_shared<std::uint64_t>()] { return ++*thirds % 3 == 0; };
  return {task.period / 3,
          [is_due, fire = task.fire](TimeNs slot) {
            if (is_due()) fire(slot);
          },
          [is_due, missed = task.missed](TimeNs slot, TimeNs noticed) {
            if (is_due()) missed(slot, noticed);
          }};
}

class Runner final : public ProbeRunner {
 public:
  explicit Runner(HistoryWriter& history) : history_(history) {}
  ~Runner() override { stop(); }

  Status add(const ProbeContext& context, ProbeSpec spec) {
    ERNSTFALL_TRY(const ProbeType* const type, type_of(spec));
    if (spec.rate_hz <= 0)
      spec.rate_hz = spec.rate_max_hz > 0 ? spec.rate_max_hz : type->default_rate_hz;
    if (spec.rate_hz > kMaxRateHz)
      return fail(Errc::usage, "{}: a rate of {} Hz is more than 1 kHz", spec.probe, spec.rate_hz);
    if (type->harmless_rate_hz != nullptr) spec.rate_hz = type->harmless_rate_hz(context, spec);
    if (spec.timeout <= Nanos::zero()) spec.timeout = type->default_timeout;
    ERNSTFALL_TRY(const std::vector<const Node*> nodes, nodes_of(*type, spec, context.cluster));
    for (const Node* node : nodes) {
      ProbeSpec one = spec;
      one.id = source_name(spec, node) +
               (type->per_resource ? resource_suffix(*context.cluster.drbd) : "");
      if (node != nullptr) one.on = node->name;
      if (!names_.insert(one.id).second)
        return fail(Errc::usage, "two probes are named \"{}\"; give one an id of its own", one.id);
      ERNSTFALL_TRY(auto probe, type->make(context, one, node));
      tasks_.push_back(task_of(*probe, period_of(one.rate_hz), type->service_rank > 0));
      if (context.turns && context.turns->is_lead(one.id))
        tasks_.push_back(looks_of(*probe));
      else if (context.turns && type->needs_login && period_of(one.rate_hz) >= kStaggeredPeriod)
        tasks_.back() = staggered(tasks_.back());
      probes_.push_back(std::move(probe));
    }
    if (!type->per_resource) return {};
    for (Cluster& view : context.cluster.further_resources())
      ERNSTFALL_CHECK(add({context.history, views_.emplace_back(std::move(view)), context.run_id,
                           context.http, context.reach, context.remote, context.stop, context.say},
                          spec));
    return {};
  }

  Status start() {
    for (const auto& probe : probes_) {
      // Counted first: a probe whose start failed half-way is stopped, too.
      ++started_;
      ERNSTFALL_CHECK(probe->start());
    }
    ERNSTFALL_TRY(schedule_, start_schedule(history_.clock(), std::move(tasks_)));
    return {};
  }

  void ease(bool eased) override { eased_ = eased; }

  void stop() override {
    schedule_.stop();
    for (; stopped_ < started_; ++stopped_) probes_[stopped_]->stop();
  }

 private:
  ScheduledTask task_of(Probe& probe, Nanos period, bool asks_service) {
    const auto fire = [this, &probe, period, asks_service, last = TimeNs()](TimeNs slot) mutable {
      if (asks_service && eased_ && slot + period.count() - last <= kEasedPeriodNs) {
        (void)history_.append(Sample{probe.source(), slot, slot, slot, Outcome::held_back, 0, {}});
        return;
      }
      last = slot;
      probe.fire(slot);
    };
    return {period, fire, [this, source = probe.source()](TimeNs slot, TimeNs noticed) {
              (void)history_.append(Sample{source, slot, noticed, noticed, Outcome::missed, 0,
                                           "this machine was late by more than a period"});
            }};
  }

  ScheduledTask looks_of(Probe& probe) {
    const auto look = [this, &probe](TimeNs at) {
      if (!eased_) probe.fire_between_slots(at);
    };
    return {ServiceTurns::kLookPeriod, look, [](TimeNs, TimeNs) {}};
  }

  HistoryWriter& history_;
  std::list<Cluster> views_;  // outlive the probes that were made for them
  std::set<std::string> names_;
  std::vector<ScheduledTask> tasks_;
  std::vector<std::unique_ptr<Probe>> probes_;
  std::size_t started_ = 0;
  std::size_t stopped_ = 0;
  std::atomic<bool> eased_ = false;
  Thread schedule_;
};

}  // namespace

std::string resource_suffix(const DrbdConfig& drbd) {
  return drbd.is_further ? "/" + drbd.resource : "";
}

Nanos period_of(double rate_hz) {
  return Nanos(std::llround(1e9 / rate_hz));
}

Result<SourceId> define_probe_source(const ProbeContext& context, const ProbeSpec& spec,
                                     const Node* node) {
  return context.history.define_source({0, spec.id, spec.probe, node != nullptr ? node->name : "",
                                        period_of(spec.rate_hz).count(), spec.timeout.count()});
}

void record_unsent(HistoryWriter& history, SourceId source, TimeNs slot, Outcome outcome,
                   std::string_view why) {
  const TimeNs now = history.clock().now();
  (void)history.append(Sample{source, slot, now, now, outcome, 0, std::string(why)});
}

Result<std::unique_ptr<ProbeRunner>> ProbeRunner::start(const ProbeContext& context,
                                                        const std::vector<ProbeSpec>& specs) {
  auto runner = std::make_unique<Runner>(context.history);
  for (const ProbeSpec& spec : specs) ERNSTFALL_CHECK(runner->add(context, spec));
  ERNSTFALL_CHECK(runner->start());
  return runner;
}

}  // namespace ernstfall

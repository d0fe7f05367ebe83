// probe: observes, on a fixed schedule of its own, and records every observation.
//
//   start_schedule ---slot k at base + k*period--> Probe::fire(slot)   never blocks
//                                                    |  (engine threads do the waiting)
//                                                    v
//                                            HistoryWriter::append(Sample)
//
// Open loop: a slow answer never delays the next request. A slot that could not be used (too many
// in flight, or we were late by more than a period) is recorded as missed; one skipped to spare an
// unresponsive service, as held back. Latency counts from the scheduled time. Adding a probe: one
// file with `const ProbeType kX{...}` and its name in catalog.h.
#pragma once

#include <functional>
#include <memory>
#include <span>
#include <string>
#include <vector>

#include "harness/foundation/core/say.h"
#include "harness/foundation/history/history.h"
#include "harness/foundation/remote/remote.h"
#include "harness/input/cluster/cluster.h"
#include "harness/input/scenario/scenario.h"
#include "probes/catalog.h"

namespace ernstfall {

class HttpEngine;    // harness/foundation/http/engine.h
class ReachEngine;   // probes/reach_engine.h
class ServiceTurns;  // probes/service_turns.h

// What a probe may use. Everything outlives the probes.
struct ProbeContext {
  HistoryWriter& history;
  const Cluster& cluster;
  std::string run_id;
  HttpEngine& http;
  ReachEngine& reach;
  std::function<Remote*(std::string_view node)> remote;  // nullptr: no such node
  // Used only during start: the user's stop request, and a sink for progress messages.
  std::stop_token stop = {};
  Say say = {};
  // False: the service is asked in each slot, whether or not it keeps up (restraint.h).
  bool spare_service = true;
  std::shared_ptr<ServiceTurns> turns = {};  // null: each probe backs off by itself
};

class Probe {
 public:
  virtual ~Probe() = default;
  virtual SourceId source() const = 0;
  // Sends one request without blocking. Called by the schedule thread in slot order.
  virtual void fire(TimeNs scheduled) = 0;
  // Likewise between two slots, if the end of an outage calls for it (service_turns.h).
  virtual void fire_between_slots(TimeNs) {}
  // Starts anything that runs outside the schedule, such as event streams.
  virtual Status start() { return {}; }
  // Called after the last fire(); returns once the probe has fully stopped.
  virtual void stop() {}
};

struct ProbeType {
  std::string_view name;
  std::string_view summary;
  std::span<const ParamSpec> params;
  double default_rate_hz;
  Nanos default_timeout;
  // One per target node; `node` is nullptr when !needs_node.
  // `spec` comes with id (the name of the source), rate and timeout filled in.
  Result<std::unique_ptr<Probe>> (*make)(const ProbeContext&, const ProbeSpec&, const Node* node);
  bool needs_node = false;
  // Whether it makes sense on that node: "*" and "role:" skip the others. nullptr: on every one.
  bool (*applies)(const Cluster&, const Node&) = nullptr;
  // Nonzero if it probes the service as users do. When two probes saw the same outage, the higher
  // rank wins.
  int service_rank = 0;
  bool per_resource = false;       // made once more for each of Cluster::further_resources()
  bool needs_login = false;        // it stores files
  bool works_with_client = false;  // see client_engine.h
  // The rate to use, if that of the spec could do harm here. nullptr: any rate will do.
  double (*harmless_rate_hz)(const ProbeContext&, const ProbeSpec&) = nullptr;
};

// What the names of a further resource's sources end with: "/db". Empty for the first resource.
std::string resource_suffix(const DrbdConfig& drbd);
Nanos period_of(double rate_hz);
// The source of samples that `spec`, as given to make(), stands for.
Result<SourceId> define_probe_source(const ProbeContext& context, const ProbeSpec& spec,
                                     const Node* node);

// The sample of a slot in which no request was sent.
void record_unsent(HistoryWriter& history, SourceId source, TimeNs slot, Outcome outcome,
                   std::string_view why = {});

std::span<const ProbeType* const> all_probes();
const ProbeType* find_probe(std::string_view name);
// The rank of the probe that a source belongs to; 0 also for other sources.
int service_rank(const Source& source);
bool stores_files(const Source& source);  // as its measure of the service

// A question to a node that this machine tried to send, and could not. A slot that was skipped took no time.
inline bool could_not_be_sent(const Sample& sample) {
  return sample.outcome == Outcome::missed && sample.ended > sample.started;
}

// Whether every node probe has something to watch on its targets; contacts no node. Targets must be
// resolvable. Reports all problems at once, with locations.
Status check_probe_targets(const Scenario& scenario, const Cluster& cluster);
// Whether any of its probes asks the service as its users do.
bool watches_service(const Scenario& scenario);

// `specs`, plus a copy of the first http.get that bypasses the ingress for each node with a direct
// URL, unless the scenario already probes there.
std::vector<ProbeSpec> with_direct_pages(std::vector<ProbeSpec> specs, const Cluster& cluster);

// Runs a set of probes; owns the schedule thread. stop() drains what is in flight.
class ProbeRunner {
 public:
  static Result<std::unique_ptr<ProbeRunner>> start(const ProbeContext& context,
                                                    const std::vector<ProbeSpec>& specs);
  virtual ~ProbeRunner() = default;
  // While eased, probes of the service ask about once a second; their other slots are held back.
  virtual void ease(bool eased) = 0;
  virtual void stop() = 0;
};

}  // namespace ernstfall

// samples: small helpers over the samples of a history that several checks share.
#pragma once

#include <string>
#include <vector>

#include "harness/foundation/history/history.h"
#include "harness/foundation/lang/text.h"

namespace ernstfall {

// Index = source id; ids without samples give an empty list.
std::vector<std::vector<const Sample*>> samples_by_source(const History& history);

// Every request of a probe, in its slots and between them, in the order of their schedule.
std::vector<const Sample*> requests_of(const History& history, const Source& probe);

// What a slot says about the service. A held-back slot inherits the previous request's result.
struct Slot {
  const Sample* sample = nullptr;
  Outcome outcome = Outcome::missed;
};
// The slots of one source, sorted by time.
std::vector<Slot> slots_in_order(std::vector<const Sample*> samples);

// The first probe that asks for a page through the ingress; null if there is none.
const Source* health_page(const History& history);

// A request that was given up, or that an ingress gave up at about the same time.
bool ran_into_timeout(const Sample& sample, const Source& probe);

// Truncated: its last record is not how the run ended.
bool is_cut(const History& history);

// "timeout after 2.0 s", "failed (HTTP 503) after 12 ms: upstream away"
Text describe_sample(const Sample& sample);

// Name of a record's source; "?" for an id that the history does not define.
std::string source_name(const History& history, SourceId id);

}  // namespace ernstfall

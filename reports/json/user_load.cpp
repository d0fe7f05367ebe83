// user_load: a household's uploads and capacity, as JSON.
#include "reports/json/parts.h"

namespace ernstfall {
namespace {

OrderedJson use_json(const ResourceUse& use) {
  return {{"node", use.node}, {"resource", use.resource}, {"share", use.share}};
}

OrderedJson ramp_step_json(const CapacityStep& step) {
  return {{"clients", step.clients},
          {"bits_per_s", or_null(step.bits_per_s)},
          {"uses", json_list(step.uses, use_json)}};
}

}  // namespace

void to_json(OrderedJson& json, const KindResult& kind) {
  json = {{"kind", file_kind_name(kind.kind)},
          {"file_bytes", kind.bytes},
          {"verdict", verdict_name(kind.verdict)},
          {"uploads", kind.uploads},
          {"in_time", kind.copied},
          {"stored_ms", or_null(kind.stored_ms)},
          {"second_copy_ms", or_null(kind.second_copy_ms)},
          {"problem", or_null(kind.problem.english())}};
}

void to_json(OrderedJson& json, const CapacityResult& ramp) {
  json = {{"of", ramp.uploads ? "uploads" : "downloads"},
          {"node", or_null(ramp.server)},
          {"file_bytes", ramp.file_bytes},
          {"bits_per_s", or_null(ramp.bits_per_s())},
          {"end", ramp.end},
          {"problem", or_null(ramp.why)},
          {"ran_out", json_list(ramp.ran_out(), use_json)},
          {"steps", json_list(ramp.steps, ramp_step_json)}};
}

}  // namespace ernstfall

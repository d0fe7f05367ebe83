// catalog: the list of all probes.

#include "harness/foundation/core/lists.h"
#include "probes/probe.h"

namespace ernstfall {

std::span<const ProbeType* const> all_probes() {
  return kAllProbes;
}

const ProbeType* find_probe(std::string_view name) {
  return find_by(all_probes(), &ProbeType::name, name);
}

int service_rank(const Source& source) {
  const ProbeType* const type = source.node.empty() ? find_probe(source.kind) : nullptr;
  return type == nullptr ? 0 : type->service_rank;
}

bool stores_files(const Source& source) {
  return source.kind == kWebdavWrite.name || source.kind == kTusUpload.name;
}

}  // namespace ernstfall

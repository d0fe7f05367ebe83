// manifest: reads the documents of a file, and the items of each that is a list.
#include "harness/execution/rehearsal/trial/manifest.h"

#include "harness/foundation/core/files.h"
#include "harness/input/config/json_value.h"

namespace ernstfall::trial {
namespace {

using nlohmann::json;

constexpr std::size_t kMaxManifestBytes = 4U << 20U;

}  // namespace

Result<json> read_manifest(const std::filesystem::path& file) {
  const auto text = read_file(file, kMaxManifestBytes);
  if (!text) return fail(Errc::usage, "{}", to_string(text.error()));
  ERNSTFALL_TRY(const json documents, json_of_documents(*text, file.string()));
  json objects = json::array();
  for (const json& document : documents) {
    if (!document.contains("items")) objects.push_back(document);
    for (const json& item : json_at(document, {"items"})) objects.push_back(item);
  }
  if (workloads_in(objects) == 0)
    return fail_at(Errc::usage, file.string(),
                   "expected a Deployment, StatefulSet or Pod whose containers have images, as "
                   "`helm template` prints it");
  return objects;
}

}  // namespace ernstfall::trial

// image: follows the digests from an image's index to its configuration.
#include "harness/execution/rehearsal/trial/image.h"

#include "embedded/rehearsal.h"
#include "harness/input/kubernetes/new_pod.h"
#include "harness/input/kubernetes/objects.h"

namespace ernstfall::trial {
namespace {

Argv fetch_call(const std::string& name, Pull pull) {
  const bool may_have_moved = pull == Pull::always && name.find('@') == std::string::npos;
  return {"fetch_image", full_image_name(name), repository_of(name),
          pull == Pull::never ? "never"
          : may_have_moved    ? "always"
                              : "if-missing"};
}

}  // namespace

Status look_for_image(const NodeCall& standby, const std::string& name, Pull pull) {
  ERNSTFALL_CHECK(
      standby(embedded::trial_containers_sh, with_more(fetch_call(name, pull), {"look"})));
  return {};
}

Result<Image> fetch_image(const NodeCall& copy, const std::string& name, Pull pull) {
  const auto call = [&copy](const Argv& words) {
    return copy(embedded::trial_containers_sh, words);
  };
  ERNSTFALL_TRY(const Argv said, call(fetch_call(name, pull)));
  if (said.size() != 3) return fail(Errc::protocol, "containerd names no digest for {}", name);
  const auto& [local, digest, architecture] = std::tie(said[0], said[1], said[2]);
  const auto blob = [&](const std::string& which) {
    return as_json(call({"image_blob", said[0], which}));
  };
  ERNSTFALL_TRY(const nlohmann::json index, blob(digest));
  nlohmann::json manifest = index;
  for (const nlohmann::json& one : json_at(index, {"manifests"})) {
    if (one.contains("platform") &&
        (json_text_at(one, {"platform", "architecture"}) != architecture ||
         json_text_at(one, {"platform", "os"}) != "linux"))
      continue;
    ERNSTFALL_TRY(manifest, blob(json_text_at(one, {"digest"})));
    break;
  }
  if (!manifest.contains("config"))
    return fail(Errc::unsupported, "{} is not built for {}", name, architecture);
  ERNSTFALL_TRY(const nlohmann::json config, blob(json_text_at(manifest, {"config", "digest"})));
  ERNSTFALL_TRY(Argv accounts, call({"image_accounts", local}));
  return Image{local, repository_of(name) + "@" + digest, json_at(config, {"config"}),
               std::move(accounts)};
}

}  // namespace ernstfall::trial

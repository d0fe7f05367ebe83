// k3d_key: the keys, and the files that `manifests` stands for.
#include "lab/k3d/k3d_key.h"

#include <algorithm>

#include "harness/foundation/core/lists.h"

namespace ernstfall {
namespace {

Argv manifests_at(const std::filesystem::path& path) {
  std::error_code ec;
  if (std::filesystem::is_regular_file(path, ec)) return {path};
  Argv files;
  for (const auto& entry : std::filesystem::directory_iterator(path, ec))
    if (contains(Argv{".yaml", ".yml", ".json"}, entry.path().extension().string()))
      files.push_back(entry.path());
  std::ranges::sort(files);
  return files;
}

void k3d_keys(const std::filesystem::path& folder, yaml::Keys& keys, LabK3d& k3d) {
  keys.text("image", k3d.image,
            yaml::like("^[A-Za-z0-9][-A-Za-z0-9._/:@]*$",
                       "; expected an image, as rancher/k3s:v1.36.3-k3s1"),
            {"the image of K3s", "k3d's"});
  keys.words("arguments", k3d.arguments, yaml::any_text(),
             {"further arguments of `k3d cluster create`", "none"});
  Argv named;
  keys.words("manifests", named, yaml::any_text(),
             {"your own manifests: files or folders, relative to this file", "none"});
  if (folder.empty()) named.clear();
  for (const std::string& name : named) {
    const Argv files = manifests_at(folder / name);
    if (files.empty())
      keys.refuse(
          "manifests",
          fmt::format("manifests: \"{}\" is neither a file nor a folder with YAML files", name));
    k3d.manifests.insert(k3d.manifests.end(), files.begin(), files.end());
  }
  keys.integer("port", k3d.port, 1, 65535,
               {"the port of 127.0.0.1 that leads to port 80 of load", "a free one"});
  keys.bytes("volume", k3d.volume_bytes, 16U << 20U, 1U << 30U,
             "the size of `/srv/cloud`, which all nodes share and which is kept in memory");
}

}  // namespace

void k3d_key(yaml::Keys& keys, Topology& lab, const std::filesystem::path& folder) {
  keys.mapping("k3d", lab.k3d,
               [&folder](yaml::Keys& inner, LabK3d& k3d) { k3d_keys(folder, inner, k3d); },
               {"makes load, prod and mirror with k3d; beside it only `lab` is allowed", "none"});
}

}  // namespace ernstfall

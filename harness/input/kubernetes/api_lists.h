// api_lists: the lists that lists.sh got from Kubernetes, and where pods keep their data.
#pragma once

#include <map>

#include "harness/foundation/core/json.h"
#include "harness/foundation/core/node_facts.h"

namespace ernstfall {

struct PodStorage {
  std::vector<std::string> folders = {};      // on a node, directly or through a claim
  std::vector<std::string> csi_volumes = {};  // LINSTOR calls its DRBD resources so
  std::vector<std::string> required = {};     // the folders that the kubelet would not create
};

class ApiLists : public NodeFacts {
 public:
  ApiLists() = default;
  explicit ApiLists(NodeFacts said) : NodeFacts(std::move(said)) {}

  Status check_list(const std::string& section) const;  // else why it is not known
  // Both are null if there is none.
  const nlohmann::json& items(const std::string& section) const;
  const nlohmann::json& item(const std::string& section, const std::string& name_space,
                             const std::string& name) const;
  // The PersistentVolume behind one of a pod's volumes; null unless that is a bound claim.
  const nlohmann::json& bound_volume(const nlohmann::json& volume,
                                     const std::string& name_space) const;
  void add_storage(const nlohmann::json& pod_spec, const std::string& name_space,
                   PodStorage& storage) const;

 private:
  mutable std::map<std::string, nlohmann::json> parsed_;
};

std::string object_name(const nlohmann::json& object);
std::string object_namespace(const nlohmann::json& object);
std::string qualified_name(const nlohmann::json& object);  // "default/cloud"
std::string label_selector(const nlohmann::json& labels);  // "app=cloud,tier=web"

}  // namespace ernstfall

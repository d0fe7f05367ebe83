// twin_key: the key `twin` of cluster and topology files, which `ernstfall lab up --like` writes.

#include "harness/foundation/core/lists.h"
#include "harness/foundation/core/text.h"
#include "harness/input/cluster/cluster_keys.h"

namespace ernstfall {

const std::vector<std::string>& twin_lacks() {
  static const std::vector<std::string> kLacks{"kubernetes",    "service", "members",
                                               "quorum",        "fencing", "manifests",
                                               "control-plane", "firewall"};
  return kLacks;
}

void twin_key(yaml::Keys& keys, std::optional<TwinOf>& twin) {
  const auto visit = [](yaml::Keys& inner, TwinOf& value) {
    inner.text("of", value.name, yaml::plain_name(), yaml::required("name of that cluster"));
    inner.texts("versions", value.versions, yaml::any_text(), yaml::free_text(),
                "what its nodes run: `drbd@prod: 9.2.4`");
    yaml::Format lack{{{"enum", twin_lacks()}}, [](std::string_view key, const std::string& text) {
                        const auto& known = twin_lacks();
                        return contains(known, text) ? std::string()
                                                     : std::string(key) + ": \"" + elide(text, 80) +
                                                           "\"" + yaml::suggestion(text, known);
                      }};
    inner.distinct_words("lacks", value.lacks, lack, "what this copy of it has not");
  };
  keys.mapping("twin", twin, visit,
               {"of a lab that `ernstfall lab up --like` made: what it is a copy of", "none"});
}

}  // namespace ernstfall

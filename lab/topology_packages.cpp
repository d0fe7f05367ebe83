// topology_packages: their names reach the scripts that build the image, so each is checked.
#include "lab/topology_packages.h"

#include "harness/foundation/core/text.h"

namespace ernstfall {
namespace {

bool is_package_name(const std::string& name) {
  return name.size() > 1 && name.size() <= 64 &&
         name.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789+.-") == std::string::npos &&
         std::isalnum(static_cast<unsigned char>(name.front())) != 0;
}

void package_list(yaml::Keys& keys, const char* key, std::vector<std::string>& packages,
                  const char* help) {
  keys.words(key, packages, {yaml::text_like("^[a-z0-9][a-z0-9+.-]+$")}, help);
  for (const std::string& package : packages)
    if (!is_package_name(package))
      keys.refuse(key, fmt::format("{}: \"{}\" is not the name of a Debian package", key,
                                   elide(package, 80)));
}

}  // namespace

void package_keys(yaml::Keys& keys, Topology& lab) {
  keys.integer("debian", lab.debian, 12, 13, "the release of Debian on every node");
  package_list(keys, "packages", lab.packages,
               "extra Debian packages for the image; `k3s` adds those it needs");
  package_list(
      keys, "archive", lab.archive,
      "Debian packages that the nodes can install with `apt-get`, although they reach no network");
}

}  // namespace ernstfall

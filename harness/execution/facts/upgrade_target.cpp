// upgrade_target: reads NAME=VERSION, or the tag of an image.
#include "harness/execution/facts/upgrade_target.h"

#include <limits>

#include "harness/foundation/core/lists.h"
#include "harness/foundation/core/text.h"
#include "harness/input/config/yaml_decoder.h"
#include "harness/input/kubernetes/new_pod.h"

namespace ernstfall {
namespace {

std::optional<VersionNumbers> numbers_of_target(std::string_view text, std::size_t fewest) {
  if (text.starts_with('v')) text.remove_prefix(1);
  std::vector<std::string> parts = split(text.substr(0, text.find_first_of("+-")), '.');
  while (!parts.empty() && parts.back() == "x") parts.pop_back();
  if (parts.size() < fewest) return std::nullopt;
  VersionNumbers numbers;
  numbers.fill(std::numeric_limits<int>::max());
  for (std::size_t i = 0; i < std::min(parts.size(), numbers.size()); ++i)
    if (!parse_number(parts[i], numbers[i])) return std::nullopt;
  return numbers;
}

}  // namespace

Result<UpgradeTarget> parse_upgrade_target(const std::vector<std::string>& pairs) {
  const std::vector<std::string> names{"k3s", "rke2", "kubernetes", "opencloud", "nextcloud"};
  UpgradeTarget target;
  for (const std::string& pair : pairs) {
    const std::size_t equals = pair.find('=');
    if (equals == std::string::npos)
      return fail(Errc::usage, "--to {}: expected NAME=VERSION, such as k3s=v1.32.5", pair);
    const std::string name = lower_case(trim(pair.substr(0, equals)));
    if (!contains(names, name))
      return fail(Errc::usage, "--to {}: unknown name{}", pair, yaml::suggestion(name, names));
    const bool is_service = name.ends_with("cloud");
    const std::string text = lower_case(trim(pair.substr(equals + 1)));
    const auto numbers = numbers_of_target(text, is_service ? 1 : 2);
    if (!numbers)
      return fail(Errc::usage, "--to {}: expected a version such as {}", pair,
                  is_service ? "7.2.1" : "v1.32.5");
    std::optional<TargetVersion>& part = is_service ? target.service : target.kubernetes;
    if (part) return fail(Errc::usage, "--to {}: {} is given already", pair, part->text);
    part = TargetVersion{text, *numbers};
  }
  return target;
}

std::optional<TargetVersion> version_in_image_name(const std::string& image) {
  const std::string name = image.substr(0, image.find('@'));
  const std::size_t colon = name.rfind(':');
  if (colon == std::string::npos || name.find('/', colon) != std::string::npos) return std::nullopt;
  const std::string repository = repository_of(name);
  if (!repository.ends_with("/opencloudeu/opencloud") &&
      !repository.ends_with("/opencloudeu/opencloud-rolling") &&
      !repository.ends_with("/library/nextcloud"))
    return std::nullopt;
  const std::string tag = name.substr(colon + 1);
  const auto numbers = numbers_of_target(tag, 1);
  if (!numbers) return std::nullopt;
  return TargetVersion{tag, *numbers};
}

}  // namespace ernstfall

// containers: reads what `inspect` says, which has the same shape for both engines.
#include "harness/execution/facts/containers.h"

#include <sstream>

#include "harness/foundation/core/json.h"
#include "harness/foundation/core/lists.h"
#include "harness/input/cluster/runbook.h"

namespace ernstfall {
namespace {

Argv compose_options_in(const Json& labels, const std::string& engine) {
  namespace fs = std::filesystem;
  const std::string project = text_of(labels, "com.docker.compose.project");
  if (project.empty()) return {};
  const fs::path folder = text_of(labels, "com.docker.compose.project.working_dir");
  const Argv files = split(text_of(labels, "com.docker.compose.project.config_files"), ',');
  const fs::path beside_first = fs::path(files.front()).lexically_normal().parent_path();
  // A relative path stands as it was typed, while the folder is that of the first file.
  const bool is_in_folder =
      beside_first.is_relative() &&
      (engine == "podman" || folder.string().ends_with("/" + beside_first.string()));
  const auto whole = [&](const fs::path& file) {
    const bool is_shifted = is_in_folder && file.is_relative();
    return (folder /
            (is_shifted ? file.lexically_normal().lexically_proximate(beside_first) : file))
        .lexically_normal();
  };
  Argv options{"--project-name", project};
  // Compose looks for `./data` beside the first file. podman-compose has no other way.
  if (engine == "docker" && whole(files.front()).parent_path() != folder)
    options.insert(options.end(), {"--project-directory", folder});
  for (const std::string& file : files)
    if (!file.empty()) options.insert(options.end(), {"--file", whole(file)});
  for (const std::string& file :
       split(text_of(labels, "com.docker.compose.project.environment_file"), ','))
    if (!file.empty()) options.insert(options.end(), {"--env-file", folder / file});
  return options;
}

Result<NodeContainer> container_in(const Json& said, const std::string& engine,
                                   const NodeFacts& host) {
  ERNSTFALL_TRY(const Argv places, host.lines(engine + "-places").or_none());
  ERNSTFALL_TRY(const Argv boot, host.lines(engine + "-boot").or_none());
  ERNSTFALL_TRY(const Argv lost_folders, host.lines(engine + "-lost-folders").or_none());
  NodeContainer one{engine, split(text_of(said, "Name"), '/').back(),
                    json_at(said, {"State", "Running"}) == true,
                    json_text_at(said, {"HostConfig", "RestartPolicy", "Name"})};
  for (const Json& mount : objects_of(said, "Mounts"))
    // A monitor that mounts the whole node does not need the volume.
    if (const std::string source = text_of(mount, "Source"); source.size() > 1)
      one.sources.push_back(source);
  for (const std::string& line : places)
    if (const std::size_t end = line.find(" /");
        end != std::string::npos && contains(one.sources, line.substr(end + 1)))
      one.places.push_back(line.substr(0, end));
  one.boot_conditions = words_of(join(boot, " "));
  const Json& labels = json_at(said, {"Config", "Labels"});
  one.compose_options = compose_options_in(labels, engine);
  one.compose_folder = text_of(labels, "com.docker.compose.project.working_dir");
  // Portainer's folder exists only in its own container, so Compose cannot be called on the node.
  if (contains(lost_folders, one.compose_folder)) one.compose_folder.clear();
  one.compose_service = text_of(labels, "com.docker.compose.service");
  if (one.compose_options.empty()) one.unit = text_of(labels, "PODMAN_SYSTEMD_UNIT");
  return one;
}

}  // namespace

bool NodeContainer::uses(const std::string& mount) const {
  return contains(places, mount) ||
         std::ranges::any_of(sources, [&mount](const std::string& source) {
           return is_at_or_below(source, mount) || is_at_or_below(mount, source);
         });
}

bool NodeContainer::starts_without(const std::string& mount) const {
  // Docker takes a container that ran at a power cut for one that has failed.
  const bool restarts = restart_policy == "always" ||
                        (is_running && (restart_policy == "unless-stopped" ||
                                        (engine == "docker" && restart_policy == "on-failure")));
  return restarts && uses(mount) &&
         std::ranges::none_of(boot_conditions, [&mount](const std::string& word) {
           return word == "never" || word == mount_unit(mount) || is_at_or_below(word, mount);
         });
}

Fact<std::vector<NodeContainer>> containers_of(const NodeFacts& host) {
  Result<std::vector<NodeContainer>> all =
      fail(Errc::unsupported, "neither Docker nor Podman runs here");
  for (const std::string engine : {"docker", "podman"}) {
    if (!host.has(engine + "-containers")) continue;
    ERNSTFALL_TRY(const std::string text, host.text(engine + "-containers"));
    if (!all) all.emplace();
    std::istringstream lists(text);
    try {
      for (Json list; !(lists >> std::ws).eof();) {
        lists >> list;
        for (const Json& said : list) {
          ERNSTFALL_TRY(NodeContainer one, container_in(said, engine, host));
          all->push_back(std::move(one));
        }
      }
    } catch (const Json::exception&) {
      return fail(Errc::protocol, "{} does not describe its containers in JSON", engine);
    }
  }
  return all;
}

}  // namespace ernstfall

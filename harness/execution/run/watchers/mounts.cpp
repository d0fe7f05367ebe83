// mounts: runs mounts.sh, and makes one event of each look.
#include "harness/execution/run/watchers/mounts.h"

#include "embedded/run.h"
#include "harness/execution/run/watchers/follow.h"
#include "harness/foundation/core/json.h"
#include "harness/foundation/core/lists.h"
#include "harness/foundation/history/kinds.h"
#include "harness/foundation/lang/messages.h"
#include "harness/input/kubernetes/objects.h"

namespace ernstfall {
namespace mounts_watch {
namespace {

constexpr Nanos kLookMax = std::chrono::seconds(20);  // scaled
constexpr std::size_t kMostMounts = 32;

Argv volumes_of(const Cluster& cluster) {
  Argv volumes;
  for (const Cluster& view : cluster.each_resource())
    if (view.drbd && !view.drbd->mount.empty()) volumes.push_back(view.drbd->mount);
  return volumes;
}

Argv watched_nodes(const Cluster& cluster) {
  const auto& service = cluster.service;
  if (!service || (!service->pods && !service->containers && service->units.empty()) ||
      volumes_of(cluster).empty())
    return {};
  Argv names;
  for (const Node& node : cluster.nodes)
    if (cluster.runs_drbd(node.name) || node.has_role("service")) names.push_back(node.name);
  return names;
}

RemoteCommand command_for(const Cluster& cluster, const std::string& how) {
  const ServiceConfig& service = *cluster.service;
  Argv argv{"sh", "-s", "--", how};
  if (service.containers)
    argv.insert(argv.end(), {service.containers->engine, join(service.containers->names, " ")});
  else
    argv.insert(argv.end(), {service.pods ? "pod" : "unit", join(service.units, " ")});
  for (const std::string& volume : volumes_of(cluster)) argv.push_back(volume);
  return {.argv = argv, .stdin_text = std::string(embedded::watchers_mounts_sh)};
}

class Looks {
 public:
  explicit Looks(std::string node) : node_(std::move(node)) {}

  // The look that this line completes, if any.
  std::optional<Json> take(const std::string& line) {
    if (line == "=") return Json{{"node", node_}, {"off", std::exchange(off_, Json::array())}};
    const Argv words = words_of(line);
    if (words.size() > 8 && words[2] == "(process" && off_.size() < kMostMounts)
      off_.push_back({{"kind", words[0]},
                      {"name", words[1]},
                      {"process", replace_all(words[3], ")", "")},
                      {"place", replace_all(words[5], "\\040", " ")},
                      {"device", words[7]},
                      {"volume", replace_all(words.back(), "\\040", " ")}});
    return std::nullopt;
  }

 private:
  std::string node_;
  Json off_ = Json::array();
};

// While the API is silent, every pod may be the service's.
Argv other_pods(const NodeSet& nodes, const std::stop_token& stop) {
  const Cluster& cluster = nodes.cluster();
  if (!cluster.serves_from_pods()) return {};
  const PodSelection& own = *cluster.service->pods;
  const std::string script = with_time_scale(embedded::watchers_other_pods_sh, cluster.time_scale);
  for (const std::string& control : nodes_with_api_key(cluster)) {
    const auto said = exec_script(*nodes.remote(control), script, {own.name_space, own.selector},
                                  Deadline::after(cluster.scaled(2 * kLookMax)), stop);
    if (said && said->ok()) return split(said->out, '\n');
  }
  return {};
}

}  // namespace
}  // namespace mounts_watch

Status watch_mounts(Threads& threads, const NodeSet& nodes, HistoryWriter& history) {
  using namespace mounts_watch;
  for (const std::string& node : watched_nodes(nodes.cluster())) {
    const auto looks = std::make_shared<Looks>(node);
    Followed mounts{.opened = kinds::kMountsOpen, .closed = kinds::kMountsClosed};
    mounts.command = [&nodes, looks, node](bool) {
      *looks = Looks(node);
      return command_for(nodes.cluster(), "follow");
    };
    mounts.take = [looks](const std::string& line) -> std::optional<Event> {
      const auto look = looks->take(line);
      if (!look) return std::nullopt;
      return Event{0, 0, std::string(kinds::kMounts), dump_json(*look)};
    };
    const std::string kind(kinds::kMountsSource);
    ERNSTFALL_CHECK(follow(threads, nodes, history, {0, kind + "@" + node, kind, node}, mounts));
  }
  return {};
}

std::vector<Json> look_at_mounts(const NodeSet& nodes, const std::stop_token& stop) {
  using namespace mounts_watch;
  const Cluster& cluster = nodes.cluster();
  const Argv names = watched_nodes(cluster);
  const Deadline deadline = Deadline::after(cluster.scaled(kLookMax));
  const auto answers = in_parallel(names, [&](const std::string& node) {
    const auto said = nodes.remote(node)->exec(command_for(cluster, "once"), deadline, stop);
    return said ? said->out : std::string();
  });
  std::vector<Json> all;
  for (std::size_t i = 0; i < names.size(); ++i) {
    Looks looks(names[i]);
    for (const std::string& line : split(answers[i], '\n'))
      if (auto look = looks.take(line)) all.push_back(std::move(*look));
  }
  return all;
}

Text off_volume_now(const NodeSet& nodes, const std::stop_token& stop) {
  std::optional<Argv> others;
  for (const Json& look : look_at_mounts(nodes, stop))
    for (const Json& off : json_at(look, {"off"})) {
      if (!others) others = mounts_watch::other_pods(nodes, stop);
      if (contains(*others, text_of(off, "name"))) continue;
      return {Msg::rec_off_volume,
              {text_of(look, "node"), text_of(off, "place"), text_of(off, "device"),
               text_of(off, "volume")}};
    }
  return {};
}

}  // namespace ernstfall

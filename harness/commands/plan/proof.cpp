// proof: stores a file through each entry and reads it back, and compares the open ports.
#include "harness/commands/plan/proof.h"

#include "harness/analysis/remedy/steps.h"
#include "harness/commands/launch/signals.h"
#include "harness/commands/plan/open_ports.h"
#include "harness/foundation/core/files.h"
#include "harness/foundation/core/hash.h"
#include "harness/foundation/core/json.h"
#include "harness/foundation/core/lists.h"
#include "harness/foundation/core/parallel.h"
#include "probes/http_probe.h"
#include "probes/service_folder.h"
#include "probes/service_request.h"

namespace ernstfall {
namespace step_proof {
namespace {

constexpr const char* kInPlaceOfRunId = "step";
// Larger than a packet, so that a path which drops full-sized ones fails.
constexpr std::size_t kFileBytes = 16U << 10U;
// Both are scaled.
constexpr Nanos kAnswerMax = std::chrono::seconds(15);
constexpr Nanos kFindEntryMax = std::chrono::seconds(5);

class Proof {
 public:
  Proof(const ProofRequest& request, const NodeSet& nodes, HttpEngine& http, std::stop_token stop)
      : request_(request), nodes_(nodes), http_(http), stop_(std::move(stop)) {}

  Status before() const {
    ERNSTFALL_TRY(const Argv entries, find_entries());
    ERNSTFALL_CHECK(use_all(entries));
    Json found{{"entries", entries}, {"ports", Json::object()}};
    for (const auto& [node, ports] : ports_of_nodes())
      if (ports)
        found["ports"][node] = *ports;
      else
        fmt::print("the ports of {} will not be compared: {}\n", node, ports.error().what);
    return write_file_atomic(request_.file, dump_json(found));
  }

  Status after() const {
    ERNSTFALL_TRY(const Json found, read_json(request_.file));
    Argv entries = texts_of(found, "entries");
    for (const std::string& entry : request_.new_entries) add_once(entries, entry);
    ERNSTFALL_CHECK(use_all(entries));
    return compare_ports(json_at(found, {"ports"}), request_.opens);
  }

  // Nothing was noted before an `undo`, which may also take an entry away.
  Status back() const {
    const Result<Json> found = read_json(request_.file);
    if (!found) return find_entries().and_then([this](const Argv& all) { return use_all(all); });
    ERNSTFALL_CHECK(use_all(texts_of(*found, "entries")));
    return compare_ports(json_at(*found, {"ports"}), {});
  }

 private:
  ServiceConfig through(const std::string& entry) const {
    ServiceConfig service = cluster_.service.value_or(ServiceConfig());
    service.resolve_address = entry == kEntryByName ? "" : entry;
    return service;
  }

  static std::string name_of(const std::string& entry) {
    return entry == kEntryByName ? "the usual entry point" : entry;
  }

  Status ask_health(const ServiceConfig& service, const RetryLimits& limits) const {
    if (service.has_client()) return {};
    const auto judge = [&service](const HttpResponse& response) {
      return judge_page(response, service.health.contains, service.health.json);
    };
    return ask_until_good(
        http_, {service, service_request(service, service.health.path), judge, "the health page"},
        limits, stop_);
  }

  // A second round follows the first answer, because a service may have started meanwhile.
  Result<Argv> find_entries() const {
    if (request_.entries.empty()) return Argv();
    for (bool is_last_round = true;;) {
      const Nanos patience = cluster_.scaled(kFindEntryMax);
      const std::vector<Status> answers =
          in_parallel(request_.entries, [&](const std::string& entry) {
            return ask_health(through(entry), {Deadline::after(patience), patience});
          });
      Argv entries;
      for (std::size_t i = 0; i < answers.size(); ++i)
        if (answers[i]) entries.push_back(request_.entries[i]);
      if (std::exchange(is_last_round, !entries.empty()) && !entries.empty()) return entries;
      if (entries.empty() && (deadline_.expired() || stop_.stop_requested()))
        return fail(Errc::unreachable, "users are not served: {}",
                    to_string(answers.front().error()));
    }
  }

  Status store_and_read(const ServiceConfig& service, const RetryLimits& limits) const {
    ERNSTFALL_CHECK(make_service_folder(http_, service, kInPlaceOfRunId, limits, stop_));
    const std::string path =
        fmt::format("{}/{}", run_folder(kInPlaceOfRunId), wall_now().time_since_epoch().count());
    ERNSTFALL_TRY(HttpRequest put, webdav_request(service, "PUT", path));
    put.body = probe_body(path, kFileBytes);
    ERNSTFALL_CHECK(
        ask_until_good(http_, {service, put, judge_stored, "an upload"}, limits, stop_));
    const auto is_same = [&put](const HttpResponse& response) {
      // A slow answer is good enough here.
      if (response.completed() && response.body == put.body) return Judgement{Outcome::ok, {}};
      return judge_known_file(response, put.body.size(), sha256_hex(put.body));
    };
    ERNSTFALL_TRY(const HttpRequest get, webdav_request(service, "GET", path));
    return ask_until_good(http_, {service, get, is_same, "reading the upload back"}, limits, stop_);
  }

  Status use_all(const Argv& entries) const {
    if (entries.empty()) fmt::print("the cluster file names no service, so none was tried\n");
    for (const std::string& entry : entries) {
      const ServiceConfig service = through(entry);
      const RetryLimits limits{
          deadline_, std::max(service.timeout.value_or(Nanos()), cluster_.scaled(kAnswerMax))};
      Status used = ask_health(service, limits);
      if (used && service.can_store()) used = store_and_read(service, limits);
      if (!used)
        return fail(used.error().code, "users are not served through {}: {}", name_of(entry),
                    used.error().what);
      fmt::print("through {}: {}\n", name_of(entry),
                 service.can_store() ? "a file was uploaded and read back"
                                     : "the health page answers; an upload needs service.user");
      if (service.can_store() && entry == entries.back())
        warn_on(remove_service_folder(http_, service, kInPlaceOfRunId,
                                      Deadline::after(request_.within), stop_));
    }
    return {};
  }

  std::vector<std::pair<std::string, Result<OpenPorts>>> ports_of_nodes() const {
    return in_parallel(cluster_.nodes, [this](const Node& node) {
      return std::pair(node.name, open_ports(nodes_, node, request_.service_port, stop_));
    });
  }

  Status compare_ports(const Json& before, const Argv& announced) const {
    Argv opened;
    for (const auto& [node, ports] : ports_of_nodes()) {
      if (!before.contains(node)) continue;
      if (!ports)
        return fail(Errc::unreachable, "the ports of {} cannot be compared: {}", node,
                    ports.error().what);
      for (const auto& port : *ports) {
        if (contains(before.at(node), Json(port))) continue;
        const std::string name = fmt::format("port {} of {} ({})", port.first, node, port.second);
        if (contains(announced, fmt::format("{}:{}", node, port.first)))
          fmt::print("{} has opened, as announced\n", name);
        else
          opened.push_back(name);
      }
    }
    if (!opened.empty())
      return fail(Errc::refused, "opened to the outside, unannounced: {}", join(opened, ", "));
    fmt::print("no port has opened unannounced on {} of {} nodes\n", before.size(),
               cluster_.nodes.size());
    return {};
  }

  const ProofRequest& request_;
  const NodeSet& nodes_;
  HttpEngine& http_;
  const std::stop_token stop_;
  const Cluster& cluster_ = nodes_.cluster();
  const Deadline deadline_ = Deadline::after(request_.within);
};

}  // namespace
}  // namespace step_proof

Result<ExitCode> prove_step(const ProofRequest& request) {
  ERNSTFALL_TRY(Cluster cluster, open_cluster(request.cluster));
  for (Node& node : cluster.nodes) node.power = {};
  const std::stop_token stop = stop_on_signals();
  ERNSTFALL_TRY(const auto nodes, NodeSet::open(cluster));
  const RunClock clock;
  ERNSTFALL_TRY(const auto http, nodes->world().http(clock));
  const step_proof::Proof proof(request, *nodes, *http, stop);
  const Status proven = request.moment == "before"  ? proof.before()
                        : request.moment == "after" ? proof.after()
                                                    : proof.back();
  if (proven) return ExitCode::pass;
  fmt::print("{}\n", to_string(proven.error()));
  return ExitCode::violated;
}

}  // namespace ernstfall

// cluster_check: problems that block a run although the cluster file parses: local files it names,
// and nodes that are the same machine.
#include <sys/stat.h>
#include <unistd.h>

#include <cstdlib>
#include <map>

#include "harness/foundation/core/files.h"
#include "harness/foundation/core/lists.h"
#include "harness/foundation/process/process.h"
#include "harness/input/cluster/cluster.h"

namespace ernstfall {
namespace {

constexpr std::uint64_t kMaxSecretBytes = 64U << 10U;

std::string place_or(const std::string& place, const Cluster& cluster) {
  return place.empty() ? cluster.source.string() : place;
}

// A variable may be set later by the caller; a file can be checked now.
void check_secret(const SecretRef& secret, std::vector<std::string>& problems) {
  if (secret.kind != SecretRef::Kind::file) return;
  if (const auto read = read_secret(secret); !read) problems.push_back(to_string(read.error()));
}

void check_power(const Node& node, const Cluster& cluster, std::vector<std::string>& problems) {
  const PowerConfig& power = node.power;
  const std::string place = power.place.empty() ? node.place : power.place;
  for (const auto& [key, file] : {std::pair("ca", &power.ca_file),
                                  std::pair("pinned_certificate", &power.pinned_certificate_file)})
    if (!file->empty() && ::access(file->c_str(), R_OK) != 0)
      problems.push_back(fmt::format("{}: power of node {}: {}: {}: cannot be read",
                                     place_or(place, cluster), node.name, key, *file));
  for (const auto& [key, argv] : {std::pair("on", &power.on), std::pair("off", &power.off),
                                  std::pair("status", &power.status)})
    if (!argv->empty())
      if (const auto program = find_program(argv->front()); !program)
        problems.push_back(fmt::format("{}: power of node {}: {}: {}", place_or(place, cluster),
                                       node.name, key, to_string(program.error())));
  check_secret(power.secret, problems);
}

void check_access(const WebAccess& access, const Cluster& cluster,
                  std::vector<std::string>& problems) {
  if (!access.ca_file.empty() && ::access(access.ca_file.c_str(), R_OK) != 0)
    problems.push_back(
        fmt::format("{}: ca: {}: cannot be read", place_or(access.place, cluster), access.ca_file));
  check_secret(access.password, problems);
}

// By the path of their file.
std::map<std::string, std::string>& remembered() {
  static std::map<std::string, std::string> secrets;
  return secrets;
}

}  // namespace

Result<std::string> read_secret(const SecretRef& secret) {
  if (secret.kind == SecretRef::Kind::none) return std::string();
  const std::string prefix = secret.place.empty() ? "" : secret.place + ": ";
  if (secret.kind == SecretRef::Kind::environment) {
    const char* value = std::getenv(secret.name.c_str());
    if (value == nullptr || *value == '\0')
      return fail(Errc::usage, "{}the environment variable {} is not set", prefix, secret.name);
    return std::string(value);
  }
  if (const auto known = remembered().find(secret.name); known != remembered().end())
    return known->second;
  struct stat info {};
  if (::stat(secret.name.c_str(), &info) != 0)
    return fail(Errc::usage, "{}{}: {}", prefix, secret.name,
                errno_error(secret.name, "cannot read the secret").what);
  if (!S_ISREG(info.st_mode))
    return fail(Errc::usage, "{}{}: a secret's file must be a plain file", prefix, secret.name);
  if ((info.st_mode & 0077U) != 0)
    return fail(Errc::usage, "{}{}: a secret's file must have mode 0600, this has {:04o}", prefix,
                secret.name, info.st_mode & 07777U);
  const auto content = read_file(secret.name, kMaxSecretBytes);
  if (!content) return fail(Errc::usage, "{}{}: {}", prefix, secret.name, content.error().what);
  std::string value(trim(*content));
  if (value.empty()) return fail(Errc::usage, "{}{}: the file is empty", prefix, secret.name);
  return value;
}

void remember_secrets(const Cluster& cluster) {
  std::vector<SecretRef> secrets = pluck(cluster.notify, &NotifyConfig::secret);
  for (const Node& node : cluster.nodes) secrets.push_back(node.power.secret);
  if (cluster.service) secrets.push_back(cluster.service->password);
  for (const SecretRef& secret : secrets)
    if (const auto value = read_secret(secret); value && secret.kind == SecretRef::Kind::file)
      remembered()[secret.name] = *value;
}

Status check_cluster(const Cluster& cluster) {
  std::vector<std::string> problems;
  std::map<std::string, std::string> reached;  // place -> node
  for (const Node& node : cluster.nodes) {
    if (node.ssh.transport == Transport::local) continue;
    // A node that was copied and not edited would be switched off in place of the other.
    const std::string at = ssh_place(node.ssh);
    if (const auto [first, inserted] = reached.emplace(at, node.name); !inserted)
      problems.push_back(fmt::format("{}: node {} is reached at the same place as node {}: {}",
                                     place_or(node.place, cluster), node.name, first->second, at));
  }
  for (const Node& node : cluster.nodes)
    if (auto status = check_ssh_access(node.name, node.ssh); !status) {
      if (status.error().where == node.name) status.error().where.clear();
      problems.push_back(fmt::format("{}: node {}: {}", place_or(node.place, cluster), node.name,
                                     to_string(status.error())));
    }
  for (const Node& node : cluster.nodes) check_power(node, cluster, problems);
  if (cluster.service) {
    const ServiceConfig& service = *cluster.service;
    check_access(service, cluster, problems);
    if (service.has_client())
      if (const auto found = find_program(client_command(service).front()); !found)
        problems.push_back(
            fmt::format("{}: client: {}; expected postgresql, folder, or a program of your own",
                        place_or(service.place, cluster), to_string(found.error())));
  }
  if (cluster.prometheus) check_access(*cluster.prometheus, cluster, problems);
  if (cluster.alarm) check_access(*cluster.alarm, cluster, problems);
  if (cluster.grafana) {
    check_access(*cluster.grafana, cluster, problems);
    check_secret(cluster.grafana->token, problems);
  }
  if (problems.empty()) return {};
  return fail(Errc::usage, "{}", join(problems, "\n"));
}

}  // namespace ernstfall

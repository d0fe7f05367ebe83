// upgrade: what stands in the way of the next version.
#include "harness/analysis/check/rollout/next_pod.h"
#include "harness/analysis/check/rule.h"
#include "harness/analysis/check/rules/traefik.h"
#include "harness/input/kubernetes/objects.h"

namespace ernstfall {
namespace {

constexpr VersionNumbers kFirstK3sWithTraefik3{1, 32, 2};
using MinorVersion = std::pair<int, int>;
constexpr std::array<MinorVersion, 4> kOpenCloudProductionReleases{
    {{2, 0}, {4, 0}, {7, 2}, {9, 1}}};
constexpr int kOpenCloudWithSharingAccount = 7;
constexpr int kOpenCloudWithNewIndex = 8;
constexpr int kOpenCloudWithMoreSettings = 9;
constexpr const char* kRebuildIndex =
    "opencloud search index --all-spaces --force-rescan --insecure";

// Pods keep running while K3s is stopped. The token is needed to read the datastore.
constexpr const char* kBackUpSqlite =
    "(umask 077; mkdir -p /var/backups/kubernetes && cd /var/backups && systemctl stop k3s && "
    "tar -czf k3s.part -C /var/lib/rancher/k3s/server db token && "
    "mv k3s.part kubernetes/k3s-$(date +%s).tgz; systemctl start k3s)";

// nullptr: no new Kubernetes was named, or there is no API, which is noted.
const K8sFacts* api_to_upgrade(const ClusterFacts& facts, Look& look) {
  if (!facts.target.kubernetes) return nullptr;
  const K8sFacts* api = facts.k8s_that_answers();
  if (api == nullptr || !api->has("nodes")) {
    look.unknown("no node has a key for the API of Kubernetes");
    return nullptr;
  }
  return look.at(api->node).knows(api->check_list("nodes")) ? api : nullptr;
}

void judge_kubernetes_path(const ClusterFacts& facts, Look& look) {
  const K8sFacts* api = api_to_upgrade(facts, look);
  if (api == nullptr) return;
  const TargetVersion& to = facts.target.kubernetes.value();
  for (const Json& node : api->items("nodes")) {
    const std::string version = kubelet_version(node);
    const auto now = version_numbers(version);
    if (!now) {
      look.unknown(look.name_of(node) + ": version " + version);
      continue;
    }
    const std::pair from{(*now)[0], (*now)[1]};
    const std::pair next{from.first, from.second + 1};
    const std::pair wanted{to.numbers[0], to.numbers[1]};
    if (wanted < from)
      look.found_on(look.name_of(node), {Msg::lint_upgrade_older, {version, to.text}});
    else if (wanted > next)
      look.found_on(look.name_of(node),
                    {Msg::lint_upgrade_skips,
                     {version, to.text, fmt::format("{}.{}", next.first, next.second)}});
  }
}

// By `--to`, or else by the tag of the new image.
std::optional<TargetVersion> next_service_version(const ClusterFacts& facts) {
  if (facts.target.service) return facts.target.service;
  // Nobody has asked for the path, so a version that is not told must not forbid the trial.
  if (!facts.service || facts.service->version.empty()) return std::nullopt;
  if (!facts.target.image.empty()) return version_in_image_name(facts.target.image);
  if (facts.target.manifest_json.empty()) return std::nullopt;
  const Result<NextPod> next = next_pod_of(facts);
  if (!next) return std::nullopt;
  for (const Json& container : json_at(next->pod, {"spec", "containers"}))
    if (auto version = version_in_image_name(text_of(container, "image"))) return version;
  return std::nullopt;
}

void judge_opencloud_path(const std::string& version, const VersionNumbers& now,
                          const TargetVersion& to, Look& look) {
  const auto* next =
      std::ranges::upper_bound(kOpenCloudProductionReleases, MinorVersion{now[0], now[1]});
  if (next == kOpenCloudProductionReleases.end()) {
    if (to.numbers[0] > now[0] + 1)
      look.unknown("the production releases after " + version +
                   " are not known; see OpenCloud's upgrade guide");
    return;
  }
  // A rolling release has the migrations of the production release with its major version.
  if (to.numbers[0] > next->first)
    look.found({Msg::lint_upgrade_skips,
                {version, to.text, fmt::format("{}.{}", next->first, next->second)}});
}

void judge_service_path(const ClusterFacts& facts, Look& look) {
  const auto target = next_service_version(facts);
  if (!target) return;
  const ServiceFacts service = facts.service.value_or(ServiceFacts());
  const auto now = version_numbers(service.version);
  if (!now || now->front() == 0)
    return look.unknown("the service's status.php does not tell its version");
  const TargetVersion& to = *target;
  look.judged();
  if (to.numbers < *now) return look.found({Msg::lint_upgrade_older, {service.version, to.text}});
  if (service.product == kOpenCloudProduct)
    return judge_opencloud_path(service.version, *now, to, look);
  if (const int next = now->front() + 1; to.numbers.front() > next)
    look.found({Msg::lint_upgrade_skips, {service.version, to.text, std::to_string(next)}});
}

// Whether this upgrade takes OpenCloud from below that major version to it, or beyond.
bool opencloud_reaches(int major_version, const ClusterFacts& facts, Look& look) {
  const auto target = next_service_version(facts);
  if (!target || !facts.service || facts.service->product != kOpenCloudProduct) return false;
  const auto now = version_numbers(facts.service->version);
  if (!now) {
    look.unknown("the service's status.php does not tell its version");
    return false;
  }
  look.judged();
  return now->front() < major_version && target->numbers.front() >= major_version;
}

void judge_search_index(const ClusterFacts& facts, Look& look) {
  if (opencloud_reaches(kOpenCloudWithNewIndex, facts, look))
    look.found(Msg::lint_upgrade_reindex, kRebuildIndex);
}

void judge_service_settings(const ClusterFacts& facts, Look& look) {
  constexpr const char* kShowPatch = "opencloud init --diff";
  if (opencloud_reaches(kOpenCloudWithSharingAccount, facts, look))
    look.found(Msg::lint_upgrade_sharing_account, kShowPatch);
  // A version that is not known has been noted above.
  if (facts.service && version_numbers(facts.service->version) &&
      opencloud_reaches(kOpenCloudWithMoreSettings, facts, look))
    look.found(Msg::lint_upgrade_more_settings, kShowPatch);
}

void report_missing_backup(const NodeFacts& host, Look& look) {
  look.at(host.node);
  for (const char* section : {"etcd-snapshot", "datastore-backup"})
    if (const auto age = backup_age_of(host, section); is_unknown(age))
      return look.unknown(age.error().what);
  const auto kind = host.word("kubernetes");
  if (backup_age_of(host, "etcd-snapshot"))
    look.found(Msg::lint_upgrade_no_snapshot, kind ? *kind + " etcd-snapshot save" : "");
  else
    look.found(Msg::lint_upgrade_no_backup, kind == "k3s" ? kBackUpSqlite : "");
}

void judge_datastore_backup(const ClusterFacts& facts, Look& look) {
  const K8sFacts* api = api_to_upgrade(facts, look);
  if (api == nullptr) return;
  // Once a control node has the new version, a backup no longer leads back.
  for (const Json& node : api->items("nodes"))
    if (is_control_node(node) &&
        version_numbers(kubelet_version(node)) >= facts.target.kubernetes.value().numbers)
      return;
  for (const NodeFacts& host : facts.nodes)
    if (backup_age_of(host, "etcd-snapshot") == "0" ||
        backup_age_of(host, "datastore-backup") == "0")
      return;
  report_missing_backup(*facts.find(api->node), look);
}

void judge_traefik(const ClusterFacts& facts, Look& look) {
  const K8sFacts* api = api_to_upgrade(facts, look);
  if (api == nullptr || facts.target.kubernetes.value().numbers < kFirstK3sWithTraefik3) return;
  for (const std::string& object :
       look.each(api->lines("traefik").and_then(outdated_for_traefik_3)))
    look.found(object);
}

void judge_signature(const ClusterFacts& facts, Look& look) {
  for (const DrbdFacts& drbd : facts.drbd) {
    const Argv lines = look.at(drbd.node).each(drbd.lines("signature"));
    if (lines.empty() || lines.front().ends_with(" trusted")) continue;
    const std::string kernel = split(lines.front(), ' ').front();
    look.found({lines.front().ends_with(" unsigned") ? Msg::lint_upgrade_unsigned
                                                     : Msg::lint_upgrade_not_enrolled,
                {kernel}},
               "modinfo -k " + shell_quote_word(kernel) + " -F signer drbd");
  }
}

}  // namespace

const std::vector<LintRule> kUpgradeRules{
    {.id = "upgrade.kubernetes-path",
     .severity = LintSeverity::error,
     .blocks_upgrade = true,
     .title = Msg::lint_upgrade_k8s,
     .source = "https://docs.k3s.io/upgrades/manual",
     .judge = judge_kubernetes_path},
    {.id = "upgrade.service-path",
     .severity = LintSeverity::error,
     .blocks_upgrade = true,
     .title = Msg::lint_upgrade_service,
     .source =
         "https://github.com/opencloud-eu/docs: Upgrade 9.1.x; Nextcloud's manual: How to upgrade",
     .judge = judge_service_path},
    {.id = "upgrade.search-index",
     .severity = LintSeverity::notice,
     .blocks_upgrade = true,
     .title = Msg::lint_upgrade_index,
     .source = "https://github.com/opencloud-eu/docs: Upgrading to OpenCloud 8.x.x",
     .judge = judge_search_index},
    {.id = "upgrade.service-settings",
     .severity = LintSeverity::notice,
     .blocks_upgrade = true,
     .title = Msg::lint_upgrade_settings,
     .source = "https://github.com/opencloud-eu/docs: Upgrade 7.x.x and 9.1.x",
     .judge = judge_service_settings},
    {.id = "upgrade.datastore-backup",
     .severity = LintSeverity::warning,
     .blocks_upgrade = true,
     .title = Msg::lint_upgrade_backup,
     .source = "https://docs.k3s.io/upgrades/roll-back",
     .judge = judge_datastore_backup},
    {.id = "upgrade.traefik",
     .severity = LintSeverity::error,
     .blocks_upgrade = true,
     .title = Msg::lint_upgrade_traefik,
     .source = "https://github.com/k3s-io/k3s/issues/12586",
     .judge = judge_traefik},
    {.id = "upgrade.secure-boot",
     .severity = LintSeverity::error,
     .blocks_upgrade = true,
     .forbids = Forbids::restart,
     .title = Msg::lint_upgrade_signature,
     .source = "https://github.com/LINBIT/drbd/issues/98",
     .judge = judge_signature},
};

}  // namespace ernstfall

// drbd_versions: whether the nodes agree, and whether DRBD is still there after the next start.
#include <algorithm>
#include <array>
#include <map>
#include <set>

#include "harness/analysis/check/rule.h"
#include "harness/foundation/drbd/version.h"

namespace ernstfall {
namespace {

std::string one_line(const DrbdOption& option) {
  return fmt::format("{} {{ {} {}; }}", option.block(), option.key, option.value);
}

// Not what a node's own file says otherwise by design: whom drbdadm calls the peer, and where copies lie. LINSTOR writes that
// of its own node alone. Whether a member has a copy at all is for everybody.
bool holds_for_all(const DrbdOption& option) {
  if (option.key.starts_with("_") || option.key == "meta-disk") return false;
  return option.key != "disk" || option.value == "none";
}

// The first option that only the first of the two has.
const DrbdOption* missing_in(const DrbdOptions& from, const DrbdOptions& other) {
  std::set<std::string> there;
  for (const DrbdOption& option : other.all) there.insert(one_line(option));
  for (const DrbdOption& option : from.all)
    if (holds_for_all(option) && !there.contains(one_line(option))) return &option;
  return nullptr;
}

// What DRBD compares before it connects, with its defaults: receive_protocol() of its receiver.
constexpr std::array<std::pair<const char*, const char*>, 6> kHandshake{
    {{"protocol", "C"},
     {"after-sb-0pri", "disconnect"},
     {"after-sb-1pri", "disconnect"},
     {"after-sb-2pri", "disconnect"},
     {"allow-two-primaries", "no"},
     {"data-integrity-alg", ""}}};

// Of a connection with settings of its own these, too.
std::vector<std::string> said_in_handshake(const DrbdOptions& config, const char* key,
                                           const char* by_default) {
  std::vector<std::string> values = config.values(key);
  if (values.empty()) values.emplace_back(by_default);
  // A switch may stand there alone.
  if (std::string_view(by_default) == "no")
    std::replace(values.begin(), values.end(), std::string(), std::string("yes"));
  std::sort(values.begin(), values.end());
  return values;
}

// Each node whose files could be read, beside the first of them.
template <typename Compare>
void compare_configs(const LintFacts& facts, Look& look, Compare compare) {
  const DrbdFacts* first = nullptr;
  for (const DrbdFacts& drbd : facts.drbd) {
    look.at(drbd.node);
    if (look.need(drbd.config) == nullptr) continue;
    if (first == nullptr)
      first = &drbd;
    else
      compare(drbd, *first);
  }
}

std::string or_none(const std::vector<std::string>& values) {
  const std::string all = join(values, ", ");
  return all.empty() ? "\"\"" : all;
}

bool has_diskless_member(const DrbdNodeState& state) {
  for (const auto& [number, volume] : state.volumes)
    if (volume.client == true) return true;
  for (const auto& [name, connection] : state.connections)
    for (const auto& [number, volume] : connection.volumes)
      if (volume.peer_client == true) return true;
  return false;
}

const LintRule kDrbdVersionRules[] = {
    {.id = "drbd.config-applied",
     .severity = LintSeverity::warning,
     .title = Msg::lint_not_applied,
     .why = Msg::lint_not_applied_why,
     .source = "drbdadm(8): adjust, --dry-run",
     .judge =
         [](const DrbdFacts& drbd, Look& look) {
           const auto* commands = look.need(drbd.not_applied);
           if (commands == nullptr) return;
           for (const std::string& command : *commands)
             look.found(command, "drbdadm adjust " + shell_quote_word(drbd.resource));
         }},
    {.id = "drbd.config-same",
     .severity = LintSeverity::warning,
     .title = Msg::lint_config_same,
     .why = Msg::lint_config_same_why,
     .source = "https://linbit.com/drbd-user-guide/users-guide-drbd-8-4/#s-configure-resource",
     .judge =
         [](const LintFacts& facts, Look& look) {
           compare_configs(facts, look, [&look](const DrbdFacts& drbd, const DrbdFacts& first) {
             const DrbdOption* here = missing_in(*drbd.config, *first.config);
             const DrbdOption* there = missing_in(*first.config, *drbd.config);
             const std::string command =
                 fmt::format("drbdadm --dry-run dump {}", shell_quote_word(drbd.resource));
             if (here != nullptr)
               look.found({Msg::lint_config_same_what, {one_line(*here), first.node}}, command);
             else if (there != nullptr)
               look.found_on(first.node,
                             {Msg::lint_config_same_what, {one_line(*there), drbd.node}}, command);
           });
         }},
    {.id = "drbd.incompatible",
     .severity = LintSeverity::error,
     .blocks_upgrade = true,
     .forbids = Forbids::restart_of_any_member,
     .title = Msg::lint_incompatible,
     .why = Msg::lint_incompatible_why,
     .source = "https://github.com/LINBIT/drbd: drbd_receiver.c, receive_protocol()",
     .judge =
         [](const LintFacts& facts, Look& look) {
           compare_configs(facts, look, [&look](const DrbdFacts& drbd, const DrbdFacts& first) {
             for (const auto& [key, by_default] : kHandshake) {
               const auto here = said_in_handshake(*drbd.config, key, by_default);
               const auto there = said_in_handshake(*first.config, key, by_default);
               if (here != there)
                 look.found(
                     {Msg::lint_incompatible_what,
                      {key, or_none(here), or_none(there), first.node}},
                     set_drbd_option(drbd, fmt::format("net {{ {} {}; }}", key, or_none(there))));
             }
           });
         }},
    {.id = "drbd.versions-same",
     .severity = LintSeverity::notice,
     .title = Msg::lint_versions_same,
     .why = Msg::lint_versions_same_why,
     .source = "https://linbit.com/drbd-user-guide/drbd-guide-9_0-en/#s-upgrading-drbd",
     .judge =
         [](const LintFacts& facts, Look& look) {
           std::map<std::string, std::string> versions;
           std::set<std::string> different;
           for (const DrbdFacts& drbd : facts.drbd) {
             look.at(drbd.node);
             if (const std::string* version = look.need(drbd.version)) {
               versions[drbd.node] = *version;
               different.insert(*version);
             }
           }
           if (different.size() > 1)
             for (const auto& [node, version] : versions)
               look.found_on(node, version, "cat /proc/drbd");
         }},
    {.id = "drbd.next-kernel",
     .severity = LintSeverity::error,
     .blocks_upgrade = true,
     .forbids = Forbids::restart,
     .title = Msg::lint_next_kernel,
     .why = Msg::lint_next_kernel_why,
     .source = "https://github.com/LINBIT/drbd/issues/111",
     .judge =
         [](const DrbdFacts& drbd, Look& look) {
           const auto* kernels = look.need(drbd.kernels);
           if (kernels == nullptr) return;
           const std::string* version = look.need(drbd.version);
           if (version == nullptr) return;
           const KernelFacts& next = kernels->back();
           if (next.drbd.substr(0, 1) != version->substr(0, 1))
             look.found(
                 {next.drbd.empty() ? Msg::lint_next_kernel_none : Msg::lint_next_kernel_other,
                  {next.release, next.drbd, *version}},
                 "dkms autoinstall -k " + shell_quote_word(next.release));
         }},
    {.id = "drbd.silent-divergence",
     .severity = LintSeverity::error,
     .title = Msg::lint_divergence,
     .why = Msg::lint_divergence_why,
     .source = "https://github.com/LINBIT/drbd: ChangeLog of 9.2.19 and 9.3.3",
     .judge =
         [](const DrbdFacts& drbd, Look& look) {
           const std::string* version = look.need(drbd.version);
           const DrbdNodeState* state = look.need(drbd.state);
           if (version == nullptr || state == nullptr || !has_diskless_member(*state)) return;
           const auto numbers = version_numbers(*version);
           if (!numbers) return look.unknown("version " + *version);
           const VersionNumbers fixed = *numbers < VersionNumbers{9, 3, 0}
                                            ? VersionNumbers{9, 2, 19}
                                            : VersionNumbers{9, 3, 3};
           if (*numbers >= VersionNumbers{9, 0, 0} && *numbers < fixed)
             look.found("DRBD " + *version, "apt-get install --only-upgrade drbd-dkms");
         }},
};

}  // namespace

std::span<const LintRule> drbd_version_rules() {
  return kDrbdVersionRules;
}

}  // namespace ernstfall

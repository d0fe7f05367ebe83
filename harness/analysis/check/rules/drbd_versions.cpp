// drbd_versions: whether the nodes agree, and whether DRBD is still there after the next start.
#include <algorithm>
#include <array>
#include <map>
#include <set>

#include "harness/analysis/check/rule.h"
#include "harness/analysis/check/rules/drbd_advice.h"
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

// The members whose files could be read. Each is compared with the first of them.
std::vector<const DrbdFacts*> with_config(const ClusterFacts& facts, Look& look) {
  std::vector<const DrbdFacts*> members;
  for (const DrbdFacts& drbd : facts.drbd)
    if (look.at(drbd.node).knows(drbd.config)) members.push_back(&drbd);
  return members;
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

void judge_same_config(const ClusterFacts& facts, Look& look) {
  const auto members = with_config(facts, look);
  for (const DrbdFacts* drbd : members)
    for (const auto& [one, other] : {std::pair{drbd, members[0]}, std::pair{members[0], drbd}})
      if (const DrbdOption* only = missing_in(*one->config, *other->config)) {
        look.found_on(one->node, {Msg::lint_config_same_what, {one_line(*only), other->node}},
                      "drbdadm --dry-run dump " + shell_quote_word(drbd->resource));
        break;
      }
}

void judge_handshake(const ClusterFacts& facts, Look& look) {
  const auto members = with_config(facts, look);
  for (const DrbdFacts* drbd : members)
    for (const auto& [key, by_default] : kHandshake) {
      const Argv here = said_in_handshake(*drbd->config, key, by_default);
      const Argv there = said_in_handshake(*members[0]->config, key, by_default);
      if (here != there)
        look.found_on(
            drbd->node,
            {Msg::lint_incompatible_what, {key, or_none(here), or_none(there), members[0]->node}},
            set_drbd_option(*drbd, fmt::format("net {{ {} {}; }}", key, or_none(there))));
    }
}

// "RELEASE VERSION" of the kernel that starts next; without a version, it has no DRBD.
Result<Argv> next_kernel_of(const DrbdFacts& drbd) {
  ERNSTFALL_TRY(const Argv lines, drbd.lines("modules"));
  if (lines.empty()) return fail(Errc::unsupported, "no kernel is started from /boot");
  return words_of(lines.back());
}

void judge_module_version(const DrbdFacts& drbd, Look& look) {
  const auto version = look.need(drbd.version());
  if (!version) return;
  const auto numbers = version_numbers(*version);
  if (!numbers) return look.unknown("version " + *version);
  if (drbd_loses_writes(*numbers))
    look.found("DRBD " + *version, "apt-get install --only-upgrade drbd-dkms");
}

void judge_utils_version(const DrbdFacts& drbd, Look& look) {
  const auto version = look.need(drbd.word("utils"));
  if (!version) return;
  const auto numbers = version_numbers(*version);
  if (!numbers) return look.unknown("drbd-utils " + *version);
  // A member without a disk has no activity log to apply.
  if (drbd.state && drbd.state->diskless_on_purpose()) return;
  if (drbd_utils_skip_an_extent(*numbers))
    look.found("drbd-utils " + *version, "apt-get install --only-upgrade drbd-utils");
}

}  // namespace

const std::vector<LintRule> kDrbdVersionRules{
    {.id = "drbd.config-applied",
     .severity = LintSeverity::warning,
     .title = Msg::lint_not_applied,
     .source = "drbdadm(8): adjust, --dry-run",
     .judge =
         [](const DrbdFacts& drbd, Look& look) {
           // That `adjust` would attach or connect does not show a changed file.
           for (const std::string& command : look.each(drbd.lines("adjust")))
             if (command.find("-options ") != std::string::npos)
               look.found(command, "drbdadm adjust " + shell_quote_word(drbd.resource));
         }},
    {.id = "drbd.config-same",
     .severity = LintSeverity::warning,
     .title = Msg::lint_config_same,
     .source = "https://linbit.com/drbd-user-guide/users-guide-drbd-8-4/#s-configure-resource",
     .judge = judge_same_config},
    {.id = "drbd.incompatible",
     .severity = LintSeverity::error,
     .blocks_upgrade = true,
     .forbids = Forbids::restart_of_any_member,
     .title = Msg::lint_incompatible,
     .source = "https://github.com/LINBIT/drbd: drbd_receiver.c, receive_protocol()",
     .judge = judge_handshake},
    {.id = "drbd.versions-same",
     .severity = LintSeverity::notice,
     .title = Msg::lint_versions_same,
     .source = "https://linbit.com/drbd-user-guide/drbd-guide-9_0-en/#s-upgrading-drbd",
     .judge =
         [](const ClusterFacts& facts, Look& look) {
           std::map<std::string, std::string> versions;
           for (const DrbdFacts& drbd : facts.drbd)
             if (look.at(drbd.node).knows(drbd.version())) versions[drbd.node] = *drbd.version();
           const auto differs = [&](const auto& one) {
             return one.second != versions.begin()->second;
           };
           if (std::ranges::any_of(versions, differs))
             for (const auto& [node, version] : versions)
               look.found_on(node, version, "cat /proc/drbd");
         }},
    {.id = "drbd.next-kernel",
     .severity = LintSeverity::error,
     .blocks_upgrade = true,
     .forbids = Forbids::restart,
     .title = Msg::lint_next_kernel,
     .source = "https://github.com/LINBIT/drbd/issues/111",
     .judge =
         [](const DrbdFacts& drbd, Look& look) {
           const auto next = look.need(next_kernel_of(drbd));
           if (!next || !look.knows(drbd.version())) return;
           const std::string module = next->size() > 1 ? (*next)[1] : "";
           if (module.substr(0, 1) != drbd.version()->substr(0, 1))
             look.found({module.empty() ? Msg::lint_next_kernel_none : Msg::lint_next_kernel_other,
                         {next->front(), module, *drbd.version()}},
                        "dkms autoinstall -k " + shell_quote_word(next->front()));
         }},
    {.id = "drbd.silent-divergence",
     .severity = LintSeverity::error,
     .title = Msg::lint_divergence,
     .source = "https://github.com/LINBIT/drbd: ChangeLog of 9.3.3 to 9.3.5",
     .judge =
         [](const DrbdFacts& drbd, Look& look) {
           const bool has_version = look.knows(drbd.version());
           const auto state = look.need(drbd.running());
           if (has_version && state && has_diskless_member(*state))
             judge_module_version(drbd, look);
         }},
    {.id = "drbd.module-version",
     .severity = LintSeverity::warning,
     .title = Msg::lint_module_version,
     .source = "https://github.com/LINBIT/drbd: ChangeLog of 9.3.4 and 9.3.5",
     .judge = judge_module_version},
    {.id = "drbd.utils-version",
     .severity = LintSeverity::warning,
     .title = Msg::lint_utils_version,
     .source = "https://github.com/LINBIT/drbd-utils: ChangeLog of 9.36.0",
     .judge = judge_utils_version},
};

}  // namespace ernstfall

// footprint: what each family of faults can reach on its node, and beyond it.
#include "harness/execution/run/state/footprint.h"

#include <algorithm>

#include "harness/execution/faults/fault.h"
#include "harness/foundation/core/lists.h"
#include "harness/foundation/history/kinds.h"

namespace ernstfall {
namespace {

// The kernel derives these from the memory that it finds at boot, or lowers them under load.
bool is_tuned_by_kernel(std::string_view sysctl) {
  return starts_with_any(
      sysctl, {"/proc/sys/kernel/threads-max:", "/proc/sys/net/ipv4/tcp_mem:",
               "/proc/sys/net/ipv4/udp_mem:", "/proc/sys/kernel/perf_event_max_sample_rate:"});
}

// Links that shape traffic are named "ef", the fault's token, and a direction.
bool has_our_mark(const NodeChange& change) {
  const bool own_link = change.section == "links" && change.is.starts_with("ef") &&
                        change.is.find_first_not_of("0123456789abcdef") == 10;
  const std::size_t named = change.is.find("ernstfall");
  return change.section == "marks" || own_link ||
         (named != std::string::npos && change.is.find("ernstfall-night@") != named);
}

// "db Primary disconnected" has become "db Primary healthy".
bool resource_has_recovered(const NodeChange& change) {
  const std::vector<std::string> was = words_of(change.was);
  const std::vector<std::string> is = words_of(change.is);
  return was.size() == 3 && is.size() == 3 && was[1] == is[1] && is[2] == kHealthyResource;
}

std::string family_of_undo(const UndoEntry& entry) {
  if (entry.stage == UndoEntry::Stage::restore) return "runbook";
  const FaultType* type = find_fault(entry.what.substr(0, entry.what.find(' ')));
  if (type != nullptr && type->traits.has(FaultTrait::rehearsal)) return "rehearsal";
  return entry.what.substr(0, entry.what.find('.'));
}

}  // namespace

Footprint::Footprint(const Cluster& cluster, const std::vector<UndoEntry>& undos)
    : cluster_(cluster) {
  if (cluster.service) named_.insert(cluster.service->units.begin(), cluster.service->units.end());
  for (const Cluster& view : cluster.each_resource())
    if (view.drbd && !view.drbd->mount.empty())
      named_.insert({view.drbd->mount, mount_unit(view.drbd->mount)});
  for (const UndoEntry& entry : undos) {
    if (entry.stage == UndoEntry::Stage::residue) continue;
    const std::string family = family_of_undo(entry);
    disturbs_ = disturbs_ || family != "rehearsal";
    if (!entry.node.empty()) families_[entry.node].insert(family);
    for (const Action& action : entry.undo) add(action, family);
  }
}

void Footprint::add(const Action& action, const std::string& family) {
  families_[std::visit([](const auto& one) { return one.node; }, action)].insert(family);
  Argv words;
  if (const auto* step = std::get_if<RemoteAction>(&action)) words = step->argv;
  if (const auto* script = std::get_if<ScriptAction>(&action)) words = script->args;
  for (const std::string& word : words) named_.insert({word, word + ".service"});
}

// Whatever restarts or stops a whole node can change all of it.
bool Footprint::touched(const NodeChange& change,
                        std::initializer_list<std::string_view> families) const {
  if (change.node_restarted && disturbs_) return true;
  const auto found = families_.find(change.node);
  return found != families_.end() && std::ranges::any_of(found->second, [&](const auto& family) {
           return family == "node" || contains(families, family);
         });
}

// By a fault that other programs on the node can notice.
bool Footprint::was_hit(const NodeChange& change) const {
  const auto found = families_.find(change.node);
  return touched(change, {}) ||
         (found != families_.end() && std::ranges::any_of(found->second, [](const auto& family) {
            return family != "rehearsal" && family != "runbook";
          }));
}

bool Footprint::explains_unit(const NodeChange& change) const {
  if (named_.contains(change.name)) return true;
  // A daemon on any node may die of losing its peer.
  if (change.section == "failed-units")
    return was_hit(change) || (disturbs_ && change.was_running && !change.is_job);
  if (change.is_job) return false;
  if (change.name.ends_with(".mount")) return explains_mount(change);
  return touched(change, {"unit", "observer", "k8s", "runbook"}) ||
         (!change.was.empty() && was_hit(change));
}

bool Footprint::explains_mount(const NodeChange& change) const {
  if (named_.contains(change.name)) return true;
  if (disturbs_ && (change.was.starts_with("/dev/drbd") || change.is.starts_with("/dev/drbd")))
    return true;
  if (change.was.empty() || change.is_job) return false;
  return change.is.empty() ? touched(change, {"unit", "runbook"}) : was_hit(change);
}

bool Footprint::may_have_caused(const NodeChange& change) const {
  const std::string& section = change.section;
  if (has_our_mark(change)) return true;
  if (section == "units" || section == "failed-units") return explains_unit(change);
  if (section == "mounts") return explains_mount(change);
  if (section == "kubernetes" || section == "pressure") return disturbs_;
  if (section == "other-drbd")
    return disturbs_ && !change.was.empty() && !resource_has_recovered(change);
  // A rehearsal's table cannot outlast the device with our mark that it points to.
  if (section == "dm") return !change.was.empty() && touched(change, {"disk", "drbd"});
  if (section == "sysctls" && is_tuned_by_kernel(change.name)) return false;
  if (section == "nft" || section == "links" || section == "qdisc" || section == "filters" ||
      section == "sysctls" || section == "masked")
    return was_hit(change) || touched(change, {"runbook"});
  if (section == kinds::kRefusedWrites || section == "ext4-errors")
    return disturbs_ || cluster_.runs_drbd(change.node);
  return true;
}

}  // namespace ernstfall

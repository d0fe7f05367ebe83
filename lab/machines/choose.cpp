// choose: detects which machine kinds work on this host.
#include "lab/machines/choose.h"

#include <sys/statvfs.h>

#include <algorithm>

#include "harness/foundation/core/lists.h"
#include "harness/foundation/core/units.h"
#include "lab/drbd_modules.h"
#include "lab/machines/libvirt.h"
#include "lab/programs.h"

namespace ernstfall {
namespace {

// Tests each machine kind at most once.
class Candidates {
 public:
  Candidates(const Topology& topology, const Say& say, const std::stop_token& stop)
      : topology_(topology), say_(say), stop_(stop) {}

  // The kernel's folder; an error says why this kind does not work.
  const Result<std::string>& kernel_for(MachineKind kind) {
    if (const auto known = answers_.find(kind); known != answers_.end()) return known->second;
    Result<std::string> kernel = ask(kind);
    if (kernel) kernel = kernel_with_drbd(*kernel, topology_, say_, stop_);
    return answers_.emplace(kind, std::move(kernel)).first->second;
  }

 private:
  Result<std::string> ask(MachineKind kind) {
    const bool own_kernel = brings_kernel(topology_);
    if (kind == MachineKind::uml) {
      if (own_kernel)
        return fail(Errc::unsupported,
                    "the topology's packages bring a kernel for virtual machines");
      if (has_k3s_program(topology_) && !topology_.has_stock_k3s())
        return fail(Errc::unsupported,
                    "K3s wants control groups that a user-mode kernel has not; Kubernetes' own "
                    "programs do without them: leave ERNSTFALL_K3S empty");
      ERNSTFALL_CHECK(has_memory());
      auto kernel = run_lab_script({"kernels/ensure-kernel", "uml"}, say_, stop_);
      if (!kernel || !topology_.needs_nat()) return kernel;
      say_("kernel modules for address translation; the first time takes a few minutes");
      return run_lab_script({"kernels/with-nat", *kernel}, say_, stop_);
    }
    if (kind == MachineKind::kvm) {
      ERNSTFALL_TRY(const std::string answer, run_lab_script({"kernels/kvm-works"}, say_, stop_));
      if (answer != "yes") return fail(Errc::unsupported, "{}", answer);
    }
    if (own_kernel) return std::string();  // it is in the image
    return run_lab_script({"kernels/ensure-kernel", "vm"}, say_, stop_);
  }

  // A user-mode kernel keeps its memory in a file there; when that is full, it dies in the middle
  // of a run.
  Status has_memory() const {
    struct statvfs room {};
    std::uint64_t wanted = 0;
    for (const LabNode& node : topology_.nodes) wanted += node.memory_bytes;
    if (::statvfs("/dev/shm", &room) != 0)
      return tl::unexpected(errno_error("/dev/shm", "cannot be asked for its room"));
    const std::uint64_t free = static_cast<std::uint64_t>(room.f_bavail) * room.f_frsize;
    if (free >= wanted) return {};
    return fail(Errc::unsupported,
                "user-mode kernels keep their memory in /dev/shm, which has {} free, and {} are "
                "needed",
                format_bytes(free), format_bytes(wanted));
  }

  const Topology& topology_;
  const Say& say_;
  const std::stop_token& stop_;
  std::map<MachineKind, Result<std::string>> answers_;
};

std::string_view kind_words(const MachineChoice& choice) {
  switch (choice.kind) {
    case MachineKind::libvirt:
      return choice.emulated ? "of libvirt's, emulated: real, but slow" : "of libvirt's, with KVM";
    case MachineKind::kvm:
      return "virtual, with KVM";
    case MachineKind::uml:
      return "user-mode kernels";
    default:
      return "emulated: real, but slow";
  }
}

}  // namespace

std::string describe_machines(const LabState& state) {
  std::vector<std::string> words;
  for (const auto& [node, choice] : state.machines) add_once(words, kind_words(choice));
  return join(words, ", ") + (state.why.empty() ? "" : " (" + state.why + ")");
}

bool brings_kernel(const Topology& topology) {
  return std::any_of(
      topology.packages.begin(), topology.packages.end(),
      [](const std::string& package) { return package.starts_with("linux-image-"); });
}

namespace {

Result<MachineChoices> choose_libvirt(const Topology& topology, const Say& say,
                                      const std::stop_token& stop) {
  MachineChoices choices;
  ERNSTFALL_TRY(choices.why, libvirt_lacks_kvm(*topology.libvirt, stop));
  // libvirt reports that KVM is present, not that it works.
  if (choices.why.empty() && topology.libvirt->is_local()) {
    ERNSTFALL_TRY(const std::string answer, run_lab_script({"kernels/kvm-works"}, say, stop));
    if (answer != "yes") choices.why = answer;
  }
  Candidates candidates(topology, say, stop);
  ERNSTFALL_TRY(const std::string kernel, candidates.kernel_for(MachineKind::libvirt));
  for (const LabNode& node : topology.nodes)
    choices.machines[node.name] = {MachineKind::libvirt, kernel, !choices.why.empty()};
  return choices;
}

}  // namespace

Result<MachineChoices> choose_machines(const Topology& topology, const Say& say,
                                       const std::stop_token& stop) {
  if (topology.libvirt) return choose_libvirt(topology, say, stop);
  MachineChoices choices;
  Candidates candidates(topology, say, stop);
  for (const LabNode& node : topology.nodes) {
    std::vector<std::string> reasons;
    for (const MachineKind kind : {MachineKind::kvm, MachineKind::uml, MachineKind::tcg}) {
      if (node.machine != MachineKind::automatic && node.machine != kind) continue;
      const Result<std::string>& kernel = candidates.kernel_for(kind);
      if (kernel) {
        choices.machines[node.name] = {kind, *kernel};
        break;
      }
      if (kernel.error().code == Errc::cancelled) return tl::unexpected(kernel.error());
      reasons.push_back(kernel.error().what);
    }
    if (choices.machines.count(node.name) == 0)
      return fail_at(Errc::unsupported, node.name, "it cannot run here: {}", join(reasons, "; "));
    if (!reasons.empty()) choices.why = join(reasons, "; ");
  }
  return choices;
}

}  // namespace ernstfall

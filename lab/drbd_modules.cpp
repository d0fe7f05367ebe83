// drbd_modules: finds the modules, checks them against the kernel, and adds them to it.
#include "lab/drbd_modules.h"

#include <filesystem>
#include <set>

#include "harness/foundation/core/environment.h"
#include "lab/machines/choose.h"
#include "lab/store.h"

namespace ernstfall {

namespace {
constexpr const char* kVariable = "ERNSTFALL_DRBD9";
}  // namespace

Status find_drbd_modules(Topology& topology) {
  if (!topology.drbd_nine || brings_kernel(topology)) return {};
  const std::string folder =
      topology.drbd_modules.empty() ? environment_value(kVariable) : topology.drbd_modules;
  if (folder.empty())
    return fail(Errc::usage,
                "lab {} wants DRBD 9, and Debian's kernels have 8.4. Set {} to a folder with "
                "drbd.ko and drbd_transport_tcp.ko, or name it in the topology (drbd: modules). "
                "LINBIT publishes their source: https://pkg.linbit.com/downloads/drbd/9/ and "
                "https://github.com/LINBIT/drbd. `ernstfall lab kernel` says for which kernel "
                "they have to be built",
                topology.name, kVariable);
  std::error_code ec;
  if (!std::filesystem::is_directory(folder, ec))
    return fail(Errc::usage, "there is no folder {} with the modules of DRBD 9 ({})", folder,
                kVariable);
  topology.drbd_modules = std::filesystem::absolute(folder, ec).string();
  return {};
}

Result<std::string> kernel_with_drbd(const std::string& kernel, const Topology& topology,
                                     const Say& say, const std::stop_token& stop) {
  if (topology.drbd_modules.empty() || kernel.empty()) return kernel;
  return run_lab_script({"kernels/with-drbd", kernel, topology.drbd_modules}, say, stop);
}

Result<std::string> describe_kernels(const Topology& topology, const Say& say,
                                     const std::stop_token& stop) {
  Topology as_it_is = topology;
  as_it_is.drbd_modules.clear();
  ERNSTFALL_TRY(const MachineChoices choices, choose_machines(as_it_is, say, stop));
  std::string text;
  std::set<std::string> told;
  for (const auto& [node, choice] : choices.machines) {
    if (!told.insert(choice.kernel).second) continue;
    if (choice.kernel.empty())
      return fail(Errc::usage, "the packages of lab {} bring a kernel; its modules do so, too",
                  topology.name);
    ERNSTFALL_TRY(const std::string fits,
                  run_lab_script({"kernels/with-drbd", "--fits", choice.kernel}, say, stop));
    text += fmt::format("{} machines: a module fits when `modinfo -F vermagic` says \"{}\"\n",
                        machine_kind_name(choice.kind), fits);
  }
  return text;
}

}  // namespace ernstfall

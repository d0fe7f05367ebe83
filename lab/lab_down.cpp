// lab_down: stops a lab's processes and optionally deletes its files.
#include "lab/k3d/k3d_lab.h"
#include "lab/lab.h"
#include "lab/machines/libvirt.h"
#include "lab/store.h"

namespace ernstfall {

namespace fs = std::filesystem;

Status lab_down(const std::string& lab, bool purge) {
  ERNSTFALL_TRY(const fs::path folder, lab_folder(lab));
  const auto opened = LabStore::open(lab);
  // A `lab up` that was killed before it had stored its topology has left only a folder.
  if (std::error_code ignored; purge && !opened) fs::remove_all(folder, ignored);
  ERNSTFALL_CHECK(opened);
  const LabStore& store = *opened;
  const Deadline deadline = Deadline::after(std::chrono::seconds(30));
  if (const auto topology = store.topology(); topology && topology->libvirt)
    ERNSTFALL_CHECK(end_libvirt_lab(store, *topology, purge));
  if (const auto k3d = K3dLab::open(lab)) ERNSTFALL_CHECK(k3d->down(purge));
  for (const ProcessId& process : marked_processes(folder))
    ERNSTFALL_CHECK(kill_process(process, deadline));
  std::error_code ec;
  for (const auto& entry : fs::directory_iterator(folder, ec))
    if (entry.path().extension() == ".process" || entry.path().extension() == ".qmp")
      fs::remove(entry.path(), ec);
  if (!purge) return {};
  fs::remove_all(folder, ec);
  if (ec) return fail_at(Errc::io, folder.string(), "cannot remove: {}", ec.message());
  return {};
}

std::string what_lab_keeps(const std::string& lab) {
  return K3dLab::open(lab) ? "its nodes are kept; the service's volume was in memory, and is empty"
                           : "its disks are kept";
}

}  // namespace ernstfall

// hoster: writes the folder that the scripts `router` and `netcup-api` work in, and runs them.
#include "lab/hoster/hoster.h"

#include <random>

#include "harness/foundation/process/process.h"
#include "lab/network.h"

namespace ernstfall {
namespace {

constexpr const char* kHosterProcess = "hoster";
constexpr Nanos kRouterMax = std::chrono::seconds(30);

Status write_hoster_file_once(const LabStore& store, const char* name, const std::string& text) {
  const std::filesystem::path file = store.file("hoster") / name;
  std::error_code ec;
  if (std::filesystem::exists(file, ec)) return {};
  ERNSTFALL_CHECK(make_directories(file.parent_path()));
  return write_file_atomic(file, text, 0600);
}

Result<std::string> hoster_token(const LabStore& store) {
  std::random_device random;
  std::string token;
  for (int i = 0; i < 4; ++i) token += fmt::format("{:08x}", random());
  ERNSTFALL_CHECK(write_hoster_file_once(store, "token", token + "\n"));
  return read_file(store.file("hoster/token"));
}

Status write_hoster_folder(const LabStore& store, const Topology& topology) {
  ERNSTFALL_CHECK(hoster_token(store));
  for (const char* name : {"route", "saved-route"})
    ERNSTFALL_CHECK(write_hoster_file_once(store, name, topology.ingress + "\n"));
  std::string servers;
  int id = 1000;
  for (const LabNode& node : topology.nodes)
    servers += fmt::format("{} {} {} lab\n", ++id, node.name, node.address);
  ERNSTFALL_CHECK(write_file_atomic(store.file("hoster/servers"), servers));
  constexpr std::chrono::milliseconds kOneMs(1);
  return write_file_atomic(
      store.file("hoster/settings"),
      fmt::format("address={}\ndevice=lab0\nport={}\ndelay_ms={}\npause_ms={}\n",
                  topology.hoster->address, LabHoster::kApiPort, topology.hoster->delay / kOneMs,
                  topology.hoster->pause / kOneMs));
}

Result<ProcessSpec> router_command(const LabStore& store, const char* action) {
  ProcessSpec spec;
  ERNSTFALL_TRY(spec.argv, enter_prefix(store));
  spec.argv.insert(spec.argv.end(), {(data_folder() / "lab/hoster/router").string(),
                                     store.file("hoster").string(), action});
  spec.extra_env = {{kLabMark, store.folder().string()}};
  return spec;
}

Status tell_router(const LabStore& store, const char* action, const std::stop_token& stop) {
  ERNSTFALL_TRY(const ProcessSpec spec, router_command(store, action));
  ERNSTFALL_CHECK(run_process_ok(spec, Deadline::after(kRouterMax), stop));
  return {};
}

Status wait_for_hoster(const LabStore& store, const Topology& topology,
                       const std::stop_token& stop) {
  ProcessSpec ask;
  ERNSTFALL_TRY(ask.argv, enter_prefix(store));
  ask.argv.insert(ask.argv.end(), {"curl", "-sS", "--noproxy", "*", topology.hoster_url()});
  const Deadline deadline = Deadline::after(kRouterMax);
  while (!run_process_ok(ask, deadline, stop)) {
    if (!store.process(kHosterProcess) || deadline.expired())
      return fail(Errc::unsupported, "the provider's router does not start: {}",
                  trim(read_file(store.file("hoster/errors")).value_or("")));
    if (!sleep_until(deadline.at_most(std::chrono::milliseconds(50)), stop))
      return fail(Errc::cancelled, "stopped");
  }
  return {};
}

}  // namespace

Status ensure_hoster(const LabStore& store, const Topology& topology, const std::stop_token& stop) {
  if (!topology.hoster || store.process(kHosterProcess)) return {};
  ERNSTFALL_CHECK(write_hoster_folder(store, topology));
  ERNSTFALL_TRY(const ProcessSpec spec, router_command(store, "serve"));
  ERNSTFALL_TRY(const int pid, spawn_detached(spec, store.file("hoster/errors").string()));
  ERNSTFALL_CHECK(store.remember_process(kHosterProcess, pid));
  return wait_for_hoster(store, topology, stop);
}

Status save_route(const LabStore& store, const Topology& topology, const std::stop_token& stop) {
  return topology.hoster ? tell_router(store, "save", stop) : Status();
}

Status restore_route(const LabStore& store, const Topology& topology, const std::stop_token& stop) {
  return topology.hoster ? tell_router(store, "restore", stop) : Status();
}

Result<std::vector<LifeFile>> hoster_files(const LabStore& store, const Topology& topology) {
  if (!topology.hoster) return std::vector<LifeFile>();
  ERNSTFALL_TRY(const std::string token, hoster_token(store));
  // The route needs a unit of its own, because node-network.service is skipped after early-boot.
  return std::vector<LifeFile>{
      {"etc/hoster/token", token, 0600},
      {"etc/systemd/system/way-to-hoster.service",
       fmt::format("[Unit]\nAfter=node-network.service\nBefore=network.target\n"
                   "[Service]\nType=oneshot\nRemainAfterExit=yes\n"
                   "ExecStart=ip route replace {}/32 via {}\n",
                   topology.hoster->address, topology.gateway())},
      {"etc/systemd/system/multi-user.target.d/hoster.conf",
       "[Unit]\nWants=way-to-hoster.service\n"}};
}

}  // namespace ernstfall

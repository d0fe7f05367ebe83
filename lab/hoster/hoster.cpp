// hoster: writes the folder that the scripts `router` and `netcup-api` work in, and runs them.
#include "lab/hoster/hoster.h"

#include "harness/foundation/process/process.h"
#include "lab/identity.h"
#include "lab/network.h"

namespace ernstfall {
namespace {

constexpr const char* kHosterProcess = "hoster";
constexpr Nanos kRouterMax = std::chrono::seconds(30);

Status make_hoster_token(const LabStore& store) {
  ERNSTFALL_CHECK(make_directories(store.file("hoster")));
  return make_secret(store, "hoster/token", 32);
}

Status write_hoster_folder(const LabStore& store, const Topology& topology) {
  ERNSTFALL_CHECK(make_hoster_token(store));
  for (const char* name : {"hoster/route", "hoster/saved-route"})
    if (!file_exists(store.file(name)))
      ERNSTFALL_CHECK(write_file_atomic(store.file(name), topology.ingress + "\n", 0600));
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

Argv router_command(const LabStore& store, const char* action) {
  return {data_folder() / "lab/hoster/router", store.file("hoster"), action};
}

Status tell_router(const LabStore& store, const char* action, const std::stop_token& stop) {
  ERNSTFALL_TRY(const ProcessSpec spec, in_lab(store, router_command(store, action)));
  return run_briefly(spec, stop);
}

}  // namespace

Status ensure_hoster(const LabStore& store, const Topology& topology, const std::stop_token& stop) {
  if (!topology.hoster || store.process(kHosterProcess)) return {};
  ERNSTFALL_CHECK(write_hoster_folder(store, topology));
  const std::filesystem::path log = store.file("hoster/errors");
  ERNSTFALL_CHECK(start_in_lab(store, kHosterProcess, router_command(store, "serve"), log));
  ERNSTFALL_TRY(const ProcessSpec ask,
                in_lab(store, {"curl", "-sS", "--noproxy", "*", topology.hoster_url()}));
  const Deadline deadline = Deadline::after(kRouterMax);
  const auto answers_or_ended = [&] {
    return run_process_ok(ask, deadline, stop) || !store.process(kHosterProcess);
  };
  if (poll_until(deadline, Millis(50), stop, answers_or_ended) && store.process(kHosterProcess))
    return {};
  if (stop.stop_requested()) return fail(Errc::cancelled, "stopped");
  return fail(Errc::unsupported, "the provider's router does not start: {}",
              trim(read_file(log).value_or("")));
}

Status save_route(const LabStore& store, const Topology& topology, const std::stop_token& stop) {
  return topology.hoster ? tell_router(store, "save", stop) : Status();
}

Status restore_route(const LabStore& store, const Topology& topology, const std::stop_token& stop) {
  return topology.hoster ? tell_router(store, "restore", stop) : Status();
}

Status add_hoster_files(Seed& seed, const LabStore& store, const Topology& topology) {
  if (!topology.hoster) return {};
  ERNSTFALL_CHECK(make_hoster_token(store));
  seed.add("etc/hoster/token", seed.read(store.file("hoster/token")), 0600);
  // The route needs a unit of its own, because node-network.service is skipped after early-boot.
  seed.add("etc/systemd/system/way-to-hoster.service",
           fmt::format("[Unit]\nAfter=node-network.service\nBefore=network.target\n"
                       "[Service]\nType=oneshot\nRemainAfterExit=yes\n"
                       "ExecStart=ip route replace {}/32 via {}\n",
                       topology.hoster->address, topology.gateway()));
  seed.add("etc/systemd/system/multi-user.target.d/hoster.conf",
           "[Unit]\nWants=way-to-hoster.service\n");
  return {};
}

}  // namespace ernstfall

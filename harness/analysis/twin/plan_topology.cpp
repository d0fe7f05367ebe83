// plan_topology: edits the YAML of the model, so that all else in it stays as it is.
#include "harness/analysis/twin/plan_topology.h"

#include <yaml-cpp/yaml.h>

#include "harness/foundation/core/lists.h"
#include "harness/input/config/keys.h"
#include "lab/topology_drbd.h"

namespace ernstfall {
namespace {

namespace fs = std::filesystem;

// Durable uploads and every resync depend on the line to the standby.
void add_line(YAML::Node& topology, double rate, std::optional<double> round_trip_ms) {
  constexpr double kFastest = 1e9;
  if (std::as_const(topology)["sites"] || (rate <= 0 && round_trip_ms.value_or(0) < 2)) return;
  YAML::Node site = topology["sites"]["standby"];
  site["nodes"].push_back(topology["drbd"]["secondary"].Scalar());
  site["round_trip"] = fmt::format("{:.0f}ms", std::min(round_trip_ms.value_or(0), 2000.0));
  for (const char* way : {"out", "in"})
    site[way] =
        fmt::format("{:.0f}kbit", std::clamp(rate > 0 ? rate : kFastest, 1e5, kFastest) / 1000);
}

// The disk is sparse. After a crash DRBD sends its activity log again, which long use has filled.
void add_volume(YAML::Node& topology, Topology lab, std::uint64_t bytes, bool fills_log) {
  const std::uint64_t mebibytes = std::clamp<std::uint64_t>(bytes, 96U << 20U, kMaxDisk) >> 20U;
  topology["drbd"]["size"] = fmt::format("{}MiB", mebibytes);
  lab.volume.full_activity_log = true;
  if (fills_log && lab.volume_bytes_needed() <= mebibytes << 20U)
    topology["volume"]["full_activity_log"] = true;
}

// The address has to be private, and outside of the lab's network.
void add_hoster(YAML::Node& topology) {
  if (std::as_const(topology)["hoster"]) return;
  const auto network = std::as_const(topology)["network"].as<std::string>("");
  topology["hoster"]["address"] = network.starts_with("192.") ? "10.78.0.1" : "192.168.78.1";
}

}  // namespace

Result<std::string> topology_for_plan(const fs::path& model, const TwinWishes& wishes) {
  ERNSTFALL_TRY(const std::string text, yaml::read_config(model));
  ERNSTFALL_TRY(YAML::Node topology, yaml::parse_document(text, model.string()));
  topology["lab"] = wishes.name;
  if (std::as_const(topology)["twin"]) {
    add_line(topology, wishes.line_bits_per_s, wishes.round_trip_ms);
    if (wishes.volume_bytes) {
      ERNSTFALL_TRY(const Topology lab, load_topology(model, programs_in_environment()));
      add_volume(topology, lab, *wishes.volume_bytes, wishes.has_long_resyncs);
    }
  }
  if (wishes.has_hoster) add_hoster(topology);
  if (wishes.needs_nat) topology["nat"] = true;
  std::set<std::string> packages = wishes.packages;
  const auto words = [&topology](const char* key) {
    const YAML::Node given = std::as_const(topology)[key];
    if (given && given.IsScalar()) return std::vector{given.Scalar()};
    return given ? given.as<std::vector<std::string>>(Argv()) : Argv();
  };
  for (const std::string& package : words("archive")) packages.insert(package);
  if (!packages.empty()) topology["archive"] = Argv(packages.begin(), packages.end());
  Argv overlays = words("overlay");
  std::error_code ec;
  for (std::string& overlay : overlays)
    if (const fs::path beside = fs::absolute(model).parent_path() / overlay; fs::exists(beside, ec))
      overlay = beside.string();
  if (!overlays.empty()) topology["overlay"] = overlays;
  return YAML::Dump(topology) + "\n";
}

std::string spare_address(const Topology& lab) {
  const std::string gateway = lab.gateway();
  const std::string network = gateway.substr(0, gateway.rfind('.') + 1);
  const int bits = 32 - std::max(24, parse_number<int>(lab.prefix_length()).value_or(24));
  for (int host = (1 << bits) - 2; host > 1; --host) {
    std::string address = network + std::to_string(host);
    if (!contains(lab.nodes, &LabNode::address, address) &&
        !contains(lab.nodes, &LabNode::bmc, address))
      return address;
  }
  return {};
}

}  // namespace ernstfall

// plan_twin: its topology, and running the scripts of a step on it.
#include "harness/cli/plan_twin.h"

#include <yaml-cpp/yaml.h>

#include <cmath>

#include "harness/cli/twin_lab.h"
#include "harness/cluster/pods_runbook.h"
#include "harness/config/keys.h"
#include "harness/core/hash.h"
#include "harness/core/lists.h"
#include "harness/inject/executor.h"
#include "harness/twin/twin.h"
#include "lab/lab.h"
#include "lab/life/files.h"
#include "lab/store.h"
#include "lab/topology_drbd.h"

namespace ernstfall::cli {
namespace {

namespace fs = std::filesystem;

constexpr Nanos kStepScriptMax = std::chrono::minutes(10);

// A lab is copied with all that its topology has; a real cluster as far as its nodes tell.
Result<fs::path> model_of(const PlanRequest& request, const Cluster& cluster) {
  if (!request.cluster.file.empty()) return write_twin(request.cluster.file);
  ERNSTFALL_TRY(const LabStore store, LabStore::open(cluster.name));
  return store.topology_file();
}

// Durable uploads and every resync depend on the line to the standby.
void add_line(YAML::Node& topology, const Cluster& cluster, std::optional<double> round_trip_ms) {
  constexpr double kFastest = 1e9;
  const double rate = cluster.drbd ? cluster.drbd->line_bits_per_s : 0;
  if (std::as_const(topology)["sites"] || (rate <= 0 && round_trip_ms.value_or(0) < 2)) return;
  YAML::Node site = topology["sites"]["standby"];
  site["nodes"].push_back(topology["drbd"]["secondary"].Scalar());
  site["round_trip"] = fmt::format("{:.0f}ms", std::min(round_trip_ms.value_or(0), 2000.0));
  for (const char* way : {"out", "in"})
    site[way] =
        fmt::format("{:.0f}kbit", std::clamp(rate > 0 ? rate : kFastest, 1e5, kFastest) / 1000);
}

// The disk is sparse. After a crash DRBD sends its activity log again, which long use has filled.
void add_volume(YAML::Node& topology, Topology lab, std::uint64_t bytes) {
  const std::uint64_t mebibytes = std::clamp<std::uint64_t>(bytes, 96U << 20U, kMaxDisk) >> 20U;
  topology["drbd"]["size"] = fmt::format("{}MiB", mebibytes);
  lab.volume.full_activity_log = true;
  if (lab.volume_bytes_needed() <= mebibytes << 20U) topology["volume"]["full_activity_log"] = true;
}

// A round trip differs a little each time it is measured, so only its magnitude counts.
std::string copied_identity(const Cluster& cluster, const Ladder& ladder, const Topology& lab) {
  return fmt::format("{} {} {}", lab.drbd_bytes, cluster.drbd ? cluster.drbd->line_bits_per_s : 0,
                     std::ilogb(std::max(1.0, ladder.round_trip_ms.value_or(0))));
}

// The nodes of a lab reach no archive, so the remedies' packages are in its image.
Result<std::string> plan_topology(const fs::path& model, const std::string& name,
                                  const Cluster& cluster, const Ladder& ladder, bool small) {
  ERNSTFALL_TRY(const std::string text, yaml::read_config(model));
  ERNSTFALL_TRY(YAML::Node topology, yaml::parse_document(text, model.string()));
  topology["lab"] = name;
  if (std::as_const(topology)["twin"]) {
    add_line(topology, cluster, ladder.round_trip_ms);
    if (ladder.volume_bytes && !small) {
      ERNSTFALL_TRY(const Topology lab, load_topology(model, programs_in_environment()));
      add_volume(topology, lab, *ladder.volume_bytes);
    }
  }
  std::set<std::string> packages;
  for (const Rung& rung : ladder.rungs)
    if (rung.is_recommended() || rung.state == RungState::in_place)
      for (const RemedyPart& part : rung.step.remedy.parts)
        packages.insert(part.packages.begin(), part.packages.end());
  const auto words = [&topology](const char* key) {
    const YAML::Node given = std::as_const(topology)[key];
    if (given && given.IsScalar()) return std::vector{given.Scalar()};
    return given ? given.as<std::vector<std::string>>(Argv()) : Argv();
  };
  for (const std::string& package : words("packages")) packages.insert(package);
  if (!packages.empty()) topology["packages"] = Argv(packages.begin(), packages.end());
  Argv overlays = words("overlay");
  std::error_code ec;
  for (std::string& overlay : overlays)
    if (const fs::path beside = fs::absolute(model).parent_path() / overlay; fs::exists(beside, ec))
      overlay = beside.string();
  if (!overlays.empty()) topology["overlay"] = overlays;
  return YAML::Dump(topology) + "\n";
}

// An address in the lab's network that no machine has, from the top.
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

// The same nodes have the same jobs as in the real cluster.
Result<Variables> twin_variables(const PlanSubject& subject, const Cluster& twin,
                                 const Topology& lab) {
  Variables set{{"service_address", spare_address(lab)}};
  for (const std::string& name : setting_variables()) set[name] = subject.variables.at(name);
  const std::vector<Node>& real = subject.cluster.nodes;
  for (const std::string& name : node_variables())
    if (const auto found = subject.variables.find(name); found != subject.variables.end()) {
      const auto index =
          static_cast<std::size_t>(subject.cluster.find_node(found->second) - real.data());
      if (twin.nodes.size() == real.size()) set[name] = twin.nodes[index].name;
    }
  return variables_of(twin, set);
}

// It may be a key, so it travels on standard input.
Status copy_between(Remote& from, Remote& to, const std::string& path,
                    const std::stop_token& stop) {
  const Deadline deadline = Deadline::after(kStepScriptMax);
  ERNSTFALL_TRY(const std::string content, exec_ok(from, {"cat", "--", path}, deadline, stop));
  ERNSTFALL_TRY(
      const ExecResult said,
      to.exec({{"install", "-D", "-m", "600", "/dev/stdin", path}, content}, deadline, stop));
  return said.ok() ? Status() : fail(Errc::io, "{}: {}", path, said.summary());
}

}  // namespace

Result<std::unique_ptr<PlanTwin>> PlanTwin::start(const PlanRequest& request,
                                                  const PlanSubject& subject,
                                                  const Ladder& ladder) {
  const std::string name = twin_name(subject.cluster, "-plan");
  ERNSTFALL_TRY(const fs::path model, model_of(request, subject.cluster));
  ERNSTFALL_TRY(const std::string text,
                plan_topology(model, name, subject.cluster, ladder, request.small));
  const fs::path file = fs::absolute(request.folder) / "twin.yaml";
  ERNSTFALL_CHECK(write_file_atomic(file, text));
  ERNSTFALL_TRY(const Topology lab, load_topology(file, programs_in_environment()));
  // One that an earlier plan left running has its steps in it; its snapshot has none.
  if (LabStore::open(name)) ERNSTFALL_CHECK(lab_down(name, false));
  fmt::print(stderr, "plan: starting the twin, lab {}\n", name);
  ERNSTFALL_TRY(Cluster twin, start_twin(name, file));
  if (twin.runbook && !has_runbook(subject.cluster)) twin.runbook = {{}, {}, twin.runbook->repair};
  ERNSTFALL_TRY(Variables variables, twin_variables(subject, twin, lab));
  ERNSTFALL_TRY(const std::string original, read_file(model));
  return std::make_unique<PlanTwin>(
      subject, std::move(twin), std::move(variables),
      original + (lab.runs_opencloud ? "opencloud" : "") + (lab.drbd_nine ? "9" : "") +
          (request.cluster.file.empty() ? "" : copied_identity(subject.cluster, ladder, lab)));
}

PlanTwin::PlanTwin(const PlanSubject& subject, Cluster cluster, Variables variables,
                   std::string identity)
    : subject_(subject),
      plain_(std::move(cluster)),
      variables_(std::move(variables)),
      identity_(std::move(identity)) {}

PlanTwin::~PlanTwin() {
  warn_on(lab_down(plain_.name, !keeps_disks_));
}

void PlanTwin::add(const Remedy& remedy) {
  steps_.push_back(fit_remedy(remedy, subject_.remedies, variables_));
}

void PlanTwin::drop_last() {
  steps_.pop_back();
  if (applied_ > steps_.size()) must_reset_ = true;
}

Status PlanTwin::catch_up(const std::stop_token& stop) {
  if (must_reset_) {
    fmt::print(stderr, "plan: resetting the twin\n");
    applied_ = 0;
    ERNSTFALL_TRY(const ProcessResult said, run_own({"lab", "reset", "--lab", plain_.name},
                                                    std::chrono::minutes(10), Traced::no));
    if (!said.ok()) return fail(Errc::unreachable, "{}", trim(said.err));
    must_reset_ = false;
  }
  while (applied_ < steps_.size()) {
    const Status applied = apply(steps_[applied_++], stop);
    must_reset_ = !applied;
    ERNSTFALL_CHECK(applied);
  }
  return {};
}

Status PlanTwin::apply(const Step& step, const std::stop_token& stop) const {
  if (!step.fits())
    return fail(Errc::unsupported, "the twin differs from the cluster in: {}",
                join(step.lacks.empty() ? step.excluded_by : step.lacks, ", "));
  ERNSTFALL_TRY(const auto nodes, NodeSet::open(plain_));
  for (const StepCommand& command : step.commands(false)) {
    const StepScript& script = *command.script;
    fmt::print(stderr, "plan: {}: {} {}\n", step.remedy.name, script.file, command.action);
    Remote& remote = *nodes->remote(script.node);
    for (const auto& [path, from] : script.copies)
      ERNSTFALL_CHECK(copy_between(*nodes->remote(from), remote, path, stop));
    ERNSTFALL_TRY(const ExecResult said, exec_script(remote, script.text, {command.action},
                                                     Deadline::after(kStepScriptMax), stop));
    if (!said.ok()) return fail_at(Errc::protocol, script.file, "{}", said.summary());
  }
  // Resizing the activity log empties it, and the next resync would look shorter than it is.
  const Argv fill_log{"sh", "-c", refill_activity_log()};
  if (variables_.contains("primary"))
    ERNSTFALL_CHECK(exec_ok(*nodes->remote(variables_.at("primary")), fill_log,
                            Deadline::after(kStepScriptMax), stop));
  return {};
}

Cluster PlanTwin::cluster() const {
  Cluster cluster = plain_;
  for (const Step& step : steps_)
    if (step.fits()) cluster = cluster_after(step.remedy, cluster, variables_);
  return cluster;
}

std::string PlanTwin::identity() const {
  std::string all = identity_;
  for (const std::string& name : setting_variables()) all += variables_.at(name);
  for (const Step& step : steps_) {
    all += step.remedy.name + subject_.remedies.common;
    for (const RemedyPart& part : step.remedy.parts) all += join(part.on, " ") + part.text;
  }
  for (const std::string& name : node_variables())
    if (variables_.contains(name)) all += variables_.at(name);
  return sha256_hex(all).substr(0, 6);
}

}  // namespace ernstfall::cli

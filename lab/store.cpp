// store: the folders of labs, their state files, and finding their processes.
#include "lab/store.h"

#include <fcntl.h>
#include <signal.h>
#include <sys/file.h>
#include <unistd.h>

#include <cerrno>
#include <charconv>
#include <cstdlib>
#include <nlohmann/json.hpp>

#include "harness/foundation/process/process.h"
#include "lab/lab.h"

namespace ernstfall {

namespace fs = std::filesystem;
using nlohmann::json;

std::string lab_command(std::string_view words, const std::string& lab) {
  return fmt::format("ernstfall lab {}{}", words,
                     lab == "homelab" ? "" : " --lab " + shell_quote_word(lab));
}

Result<std::string> run_lab_script(const Argv& argv, const Say& say, const std::stop_token& stop) {
  constexpr Nanos kScriptMax = std::chrono::minutes(20);
  ProcessSpec spec;
  spec.argv = argv;
  spec.argv.front() = (data_folder() / "lab" / argv.front()).string();
  ERNSTFALL_TRY(const ProcessResult result, run_process(spec, Deadline::after(kScriptMax), stop));
  if (!result.ok()) return fail(Errc::unsupported, "{}", trim(result.err));
  if (!trim(result.err).empty()) say(trim(result.err));
  return std::string(trim(result.out));
}

bool ProcessId::alive() const {
  return process_alive(pid, start_ticks);
}

Result<fs::path> lab_folder(const std::string& lab) {
  ERNSTFALL_TRY(const fs::path cache, cache_folder());
  if (lab.empty() || lab.find('/') != std::string::npos || lab.front() == '.')
    return fail(Errc::usage, "\"{}\" is not the name of a lab", lab);
  return cache / "labs" / lab;
}

Result<LabStore> LabStore::open(const std::string& lab) {
  ERNSTFALL_TRY(const fs::path folder, lab_folder(lab));
  if (!file_exists(folder / "topology.yaml"))
    return fail(Errc::usage, "there is no lab \"{}\"; first: {}", lab, lab_command("up", lab));
  return LabStore(lab, folder);
}

Result<Lab> Lab::open(const std::string& name) {
  ERNSTFALL_TRY(const LabStore store, LabStore::open(name));
  ERNSTFALL_TRY(const Topology topology, store.topology());
  ERNSTFALL_TRY(const LabState state, store.state());
  return Lab{store, topology, state};
}

Result<const LabNode*> Lab::node(const std::string& name) const {
  if (const LabNode* found = topology.find(name)) return found;
  return fail(Errc::usage, "lab {} has no node \"{}\"", store.name(), name);
}

Status keep_file(const fs::path& temporary, const fs::path& file) {
  std::error_code ec;
  fs::rename(temporary, file, ec);
  return ec ? fail_at(Errc::io, file.string(), "cannot keep: {}", ec.message()) : Status();
}

Status run_briefly(const ProcessSpec& spec, const std::stop_token& stop) {
  ERNSTFALL_CHECK(run_process_ok(spec, Deadline::after(std::chrono::minutes(1)), stop));
  return {};
}

Result<LabStore> LabStore::create(const std::string& lab, const std::string& topology_text) {
  ERNSTFALL_TRY(const fs::path folder, lab_folder(lab));
  ERNSTFALL_CHECK(make_directories(folder));
  fs::permissions(folder, fs::perms::owner_all);
  ERNSTFALL_CHECK(write_file_atomic(folder / "topology.yaml", topology_text));
  return LabStore(lab, folder);
}

std::filesystem::path LabStore::topology_file() const {
  const std::filesystem::path original(read_file(file(kTopologyPath)).value_or(""));
  return file_exists(original) ? original : file("topology.yaml");
}

Result<Topology> LabStore::topology() const {
  return load_kept_topology(file("topology.yaml"), given_programs());
}

GivenPrograms LabStore::given_programs() const {
  const std::string names = read_file(file("given")).value_or("");
  return {names.find("drbd9") != std::string::npos, names.find("opencloud") != std::string::npos};
}

Status LabStore::remember(GivenPrograms given) const {
  return write_file_atomic(file("given"), fmt::format("{}{}", given.drbd_nine ? "drbd9\n" : "",
                                                      given.opencloud ? "opencloud\n" : ""));
}

Result<LabState> LabStore::state() const {
  if (!file_exists(file("state.json"))) return LabState{};
  ERNSTFALL_TRY(const std::string text, read_file(file("state.json"), 1U << 20U));
  try {
    const json j = json::parse(text);
    LabState state;
    for (const auto& [node, machine] : j.at("machines").items()) {
      MachineChoice& choice = state.machines[node];
      const std::string said = machine.at("kind");
      for (const MachineKind kind :
           {MachineKind::kvm, MachineKind::uml, MachineKind::tcg, MachineKind::libvirt})
        if (machine_kind_name(kind) == said) choice.kind = kind;
      choice.kernel = machine.at("kernel");
      choice.emulated = machine.value("emulated", false);
    }
    state.why = j.at("why");
    state.image = j.at("image");
    state.boot_seconds = j.at("boot_seconds");
    state.has_snapshot = j.at("has_snapshot");
    state.done = j.at("done").get<std::set<std::string>>();
    return state;
  } catch (const json::exception& error) {
    return fail_at(Errc::corrupt, file("state.json").string(), "{}; make the lab anew: {}",
                   error.what(), lab_command("down --purge", name_));
  }
}

Status LabStore::save(const LabState& state) const {
  json machines = json::object();
  for (const auto& [node, choice] : state.machines)
    machines[node] = {{"kind", machine_kind_name(choice.kind)},
                      {"kernel", choice.kernel},
                      {"emulated", choice.emulated}};
  const json document{{"machines", machines},
                      {"why", state.why},
                      {"image", state.image},
                      {"boot_seconds", state.boot_seconds},
                      {"has_snapshot", state.has_snapshot},
                      {"done", state.done}};
  return write_file_atomic(file("state.json"), document.dump(2) + "\n");
}

std::optional<ProcessId> LabStore::process(const std::string& what) const {
  const auto text = read_file(file(what + ".process"), 4096);
  if (!text) return std::nullopt;
  const std::vector<std::string> words = split(trim(*text), ' ');
  if (words.size() != 2) return std::nullopt;
  ProcessId process{parse_number<int>(words[0]).value_or(0),
                    std::strtoull(words[1].c_str(), nullptr, 10)};
  if (!process.alive()) return std::nullopt;
  return process;
}

bool LabStore::ended_by_itself(const std::string& what) const {
  return file_exists(file(what + ".process")) && !process(what);
}

Status LabStore::remember_process(const std::string& what, int pid) const {
  ERNSTFALL_TRY(const std::uint64_t ticks, process_start_ticks(pid));
  return write_file_atomic(file(what + ".process"), fmt::format("{} {}\n", pid, ticks));
}

void LabStore::forget_process(const std::string& what) const {
  std::error_code ec;
  fs::remove(file(what + ".process"), ec);
}

std::vector<ProcessId> marked_processes(const fs::path& lab_folder) {
  const std::string mark = std::string(kLabMark) + "=" + lab_folder.string();
  std::vector<ProcessId> found;
  std::error_code ec;
  for (const auto& entry : fs::directory_iterator("/proc", ec)) {
    const int pid = parse_number<int>(entry.path().filename().string()).value_or(0);
    if (pid == 0 || pid == ::getpid()) continue;
    const auto environment = read_file(entry.path() / "environ", 1U << 20U);
    if (!environment) continue;
    // Variables are separated by NUL; a whole one must match, not the beginning of a longer path.
    for (const std::string& variable : split(*environment, '\0'))
      if (variable == mark)
        if (const auto ticks = process_start_ticks(pid)) found.push_back({pid, *ticks});
  }
  return found;
}

Status kill_process(const ProcessId& process, Deadline deadline) {
  if (!process.alive()) return {};
  if (::kill(process.pid, SIGKILL) != 0 && errno != ESRCH)
    return tl::unexpected(errno_error(fmt::format("pid {}", process.pid), "cannot kill"));
  if (poll_until(deadline, Millis(2), {}, [&] { return !process.alive(); })) return {};
  return fail(Errc::timeout, "pid {} does not die", process.pid);
}

std::vector<std::string> list_labs() {
  std::vector<std::string> labs;
  const auto cache = cache_folder();
  if (!cache) return labs;
  std::error_code ec;
  for (const auto& entry : fs::directory_iterator(*cache / "labs", ec))
    if (fs::exists(entry.path() / "topology.yaml", ec))
      labs.push_back(entry.path().filename().string());
  return labs;
}

Result<Fd> lock_lab(const std::string& lab, const std::string& what) {
  ERNSTFALL_TRY(const fs::path folder, lab_folder(lab));
  ERNSTFALL_CHECK(make_directories(folder.parent_path()));
  const fs::path path = folder.parent_path() / ("." + lab + "." + what + ".lock");
  Fd fd(::open(path.c_str(), O_RDWR | O_CREAT | O_CLOEXEC, 0644));
  if (!fd.valid()) return tl::unexpected(errno_error(path, "cannot open the lock"));
  if (::flock(fd.get(), LOCK_EX | LOCK_NB) != 0)
    return fail(Errc::refused, "another command works on lab {} right now", lab);
  return fd;
}

}  // namespace ernstfall

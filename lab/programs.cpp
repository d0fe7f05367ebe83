// programs: the table of required tools, and atomic copies of supplied programs.
#include "lab/programs.h"

#include <algorithm>
#include <string>

#include "harness/foundation/core/environment.h"
#include "harness/foundation/core/lists.h"
#include "lab/bmc.h"
#include "lab/store.h"

namespace ernstfall {

namespace fs = std::filesystem;

std::vector<Tool> tools_of_lab(const Topology& topology, bool as_root) {
  const auto has = [&topology](std::initializer_list<MachineKind> kinds) {
    return std::ranges::any_of(topology.nodes,
                               [&](const LabNode& node) { return contains(kinds, node.machine); });
  };
  std::vector<Tool> tools{
      {"mmdebstrap", "mmdebstrap"},
      {"/usr/share/keyrings/debian-archive-keyring.gpg", "debian-archive-keyring"},
      {"busybox", "busybox-static"},
      {"cpio", "cpio"},
      {"mkfs.ext4", "e2fsprogs"},
      {"strip", "binutils"},
      {"depmod", "kmod"},
      {"ip", "iproute2"},
      {"unshare", "util-linux"},
      {"openssl", "openssl"},
      {"ssh-keygen", "openssh-client"},
      {"curl", "curl"},
  };
  if (!as_root) tools.push_back({"newuidmap", "uidmap"});
  // KVM is faster but optional: on a host without it, qemu would waste 200 MB.
  if (has({MachineKind::automatic, MachineKind::uml})) tools.push_back({"patchelf", "patchelf"});
  if (topology.cheap_hash) tools.push_back({"argon2", "argon2"});
  if (topology.needs_nat() && has({MachineKind::automatic, MachineKind::uml}))
    tools.insert(tools.end(), {{"gcc", "gcc"},
                               {"make", "make"},
                               {"flex", "flex"},
                               {"bison", "bison"},
                               {"bc", "bc"},
                               {"xz", "xz-utils"}});
  if (has({MachineKind::kvm, MachineKind::tcg}))
    tools.push_back({"qemu-system-x86_64", "qemu-system-x86"});
  if (topology.libvirt || has({MachineKind::kvm, MachineKind::tcg}))
    tools.push_back({"qemu-img", "qemu-utils"});
  if (topology.libvirt) tools.push_back({"virsh", "libvirt-clients"});
  if (topology.has_bmc()) tools.insert(tools.end(), kBmcTools.begin(), kBmcTools.end());
  return tools;
}

Status check_lent_ids(const std::string& user, const std::string& subuid,
                      const std::string& subgid) {
  bool lent = true;
  std::uint64_t next = 100000;
  for (const std::string* text : {&subuid, &subgid}) {
    bool here = false;
    for (const std::string& line : split(*text, '\n')) {  // "you:100000:65536"
      const std::vector<std::string> parts = split(line, ':');
      if (parts.size() != 3) continue;
      here = here || parts[0] == user;
      next = std::max<std::uint64_t>(next, std::strtoull(parts[1].c_str(), nullptr, 10) +
                                               std::strtoull(parts[2].c_str(), nullptr, 10));
    }
    lent = lent && here;
  }
  if (lent) return {};
  const std::string range = fmt::format("{}-{}", next, next + 65535);
  return fail(Errc::unsupported,
              "user {0} has no ids to lend to the users of the lab's image; first: sudo usermod "
              "--add-subuids {1} --add-subgids {1} {0}",
              user, range);
}

namespace {

fs::path named_program(const ForeignProgram& program, const fs::path& named) {
  return named.empty() ? fs::path(environment_value(std::string(program.variable))) : named;
}

}  // namespace

GivenPrograms programs_in_environment() {
  const auto named = [](const char* variable) { return !environment_value(variable).empty(); };
  return {named("ERNSTFALL_DRBD9"), named("ERNSTFALL_OPENCLOUD")};
}

Status keep_program(const ForeignProgram& program, fs::path named, const fs::path& kept,
                    const std::string& lab) {
  named = named_program(program, named);
  std::error_code ec;
  if (named.empty() && fs::exists(kept, ec)) return {};
  if (named.empty())
    return fail(Errc::unsupported,
                "this lab runs {0}, which Debian does not have. Its program is at {1}; then: "
                "{2}=/path/to/program {3}",
                program.name, program.source, program.variable, lab_command("up", lab));
  if (!fs::is_regular_file(named, ec))
    return fail_at(Errc::usage, named.string(), "there is no such program; expected {}",
                   program.name);
  fs::create_directories(kept.parent_path(), ec);
  const fs::path temporary = kept.string() + ".new";
  fs::copy_file(named, temporary, fs::copy_options::overwrite_existing, ec);
  if (!ec) fs::permissions(temporary, fs::perms(0755), ec);
  if (!ec) fs::rename(temporary, kept, ec);
  if (ec) return fail_at(Errc::io, kept.string(), "cannot keep {}: {}", program.name, ec.message());
  return {};
}

Result<fs::path> kubernetes_programs(const LabStore& store, const Topology& topology,
                                     const Say& say, const std::stop_token& stop) {
  const fs::path kept = store.file("k3s");
  const fs::path named = named_program(kK3s, topology.k3s->program);
  std::error_code ec;
  if (fs::is_directory(named, ec)) {
    fs::remove(kept, ec);
    fs::create_directory_symlink(fs::absolute(named), kept, ec);
    if (ec)
      return fail_at(Errc::io, kept.string(), "cannot keep {}: {}", named.string(), ec.message());
  } else if (!named.empty()) {
    ERNSTFALL_CHECK(keep_program(kK3s, named, kept, store.name()));
  }
  Argv argv{"kubernetes/ensure-programs"};
  if (fs::exists(fs::symlink_status(kept, ec))) argv.push_back(kept.string());
  ERNSTFALL_TRY(const std::string folder, run_lab_script(argv, say, stop));
  return folder;
}

Result<fs::path> drbd_reactor_overlay(const LabStore& store, const Say& say,
                                      const std::stop_token& stop) {
  const fs::path kept = store.file("drbd-reactor");
  const fs::path named = named_program(kDrbdReactor, {});
  if (!named.empty())
    ERNSTFALL_CHECK(run_lab_script({"keep-reactor", named.string(), kept.string()}, say, stop));
  return file_exists(kept) ? kept : fs::path();
}

bool can_get_kubernetes() {
  for (const char* client : {"micromamba", "mamba", "conda"})
    if (need_tools(std::vector<Tool>{{client, client}})) return true;
  return !named_program(kK3s, {}).empty();
}

bool has_k3s_program(const Topology& topology) {
  std::error_code ec;
  return topology.k3s && fs::is_regular_file(named_program(kK3s, topology.k3s->program), ec);
}

}  // namespace ernstfall

// libvirt: defines, starts and removes a lab's domains, volumes and network with virsh.
#include "lab/machines/libvirt.h"

#include <algorithm>
#include <utility>

#include "harness/foundation/core/hash.h"
#include "harness/foundation/process/virsh.h"
#include "lab/machines/libvirt_xml.h"
#include "lab/machines/machine.h"
#include "lab/machines/virtual.h"

namespace ernstfall {

namespace fs = std::filesystem;
using std::chrono::minutes;

namespace {

constexpr const char* kSnapshotName = "base";
// Long enough for a busy libvirt host; only a hung one takes longer.
constexpr Nanos kAnswerMax = minutes(2);
constexpr Nanos kCopyMax = minutes(10);  // saving memory, or uploading an image

// A lab's objects on its libvirt host.
class LibvirtLab {
 public:
  LibvirtLab(const LabStore& store, const Topology& topology)
      : store_(store), host_(*topology.libvirt), virsh_(host_.uri) {}

  const LibvirtHost& host() const { return host_; }
  std::string name() const { return "ernstfall-" + store_.name(); }
  std::string folder() const { return host_.folder + "/" + name(); }

  // Derived from the lab's key, which is unique and created first. Empty: nothing exists yet.
  std::string uuid(const std::string& what) const {
    const auto key = read_file(store_.file("id.pub"), 4096);
    if (!key) return {};
    const std::string hash = sha256_hex(*key + what);
    return fmt::format("{}-{}-{}-{}-{}", hash.substr(0, 8), hash.substr(8, 4), hash.substr(12, 4),
                       hash.substr(16, 4), hash.substr(20, 12));
  }
  std::string pool() const { return uuid("pool"); }
  std::string network() const { return uuid("network"); }
  std::string domain(const std::string& node) const { return uuid("domain " + node); }

  Result<std::string> run(const Argv& command, const std::stop_token& stop,
                          Nanos at_most = kAnswerMax) const {
    return virsh_.run(command, Deadline::after(at_most), stop);
  }
  Status order(const Argv& command, const std::stop_token& stop, Nanos at_most = kAnswerMax) const {
    ERNSTFALL_CHECK(run(command, stop, at_most));
    return {};
  }

  Status order_if_listed(const Argv& list, const std::string& what, const Argv& command,
                         const std::stop_token& stop, Nanos at_most = kAnswerMax) const {
    ERNSTFALL_TRY(const bool there, lists(list, what, stop));
    return there ? order(command, stop, at_most) : Status();
  }

  // Whether the item appears in a command's output, which has one per line.
  Result<bool> lists(const Argv& command, const std::string& what,
                     const std::stop_token& stop) const {
    if (what.empty()) return false;
    ERNSTFALL_TRY(const std::string out, run(command, stop));
    for (const std::string& line : split(out, '\n'))
      if (split(trim(line), ' ').front() == what) return true;
    return false;
  }
  // Goes through a file in the lab's folder, because virsh reads no definition from stdin.
  Status define(const std::string& command, const std::string& file, const std::string& xml,
                const std::stop_token& stop) const {
    ERNSTFALL_CHECK(write_file_atomic(store_.file(file), xml, 0600));
    return order({command, "--file", store_.file(file).string()}, stop);
  }

  Result<bool> has_file(const std::string& file, const std::stop_token& stop) const {
    return lists({"vol-list", "--pool", pool()}, file, stop);
  }
  Status remove_file(const std::string& file, const std::stop_token& stop) const {
    return order_if_listed({"vol-list", "--pool", pool()}, file,
                           {"vol-delete", "--pool", pool(), "--vol", file}, stop);
  }
  Status upload(const fs::path& from, const std::string& file, const std::stop_token& stop) const {
    std::error_code ec;
    const auto size = fs::file_size(from, ec);
    if (ec) return fail_at(Errc::io, from.string(), "cannot be read: {}", ec.message());
    ERNSTFALL_CHECK(remove_file(file, stop));
    ERNSTFALL_CHECK(run({"vol-create-as", "--pool", pool(), "--name", file, "--capacity",
                         fmt::format("{}b", size), "--allocation", "0", "--format", "raw"},
                        stop));
    return order(
        {"vol-upload", "--pool", pool(), "--vol", file, "--file", from.string(), "--sparse"}, stop,
        kCopyMax);
  }
  Status make_disk(const std::string& file, std::uint64_t bytes, const std::string& backing,
                   const std::stop_token& stop) const {
    ERNSTFALL_CHECK(remove_file(file, stop));
    Argv command{"vol-create-as",           "--pool",   pool(), "--name", file, "--capacity",
                 fmt::format("{}b", bytes), "--format", "qcow2"};
    if (!backing.empty())
      command.insert(command.end(), {"--backing-vol", backing, "--backing-vol-format", "raw"});
    return order(command, stop);
  }

  // Also removes libvirt's snapshot metadata; the snapshots themselves are in the disks.
  Status undefine(const std::string& node, const std::stop_token& stop) const {
    return order_if_listed({"list", "--all", "--uuid"}, domain(node),
                           {"undefine", "--domain", domain(node), "--snapshots-metadata"}, stop);
  }

  // `kind` is "pool" or "net", as in virsh's commands.
  Status ensure_active(const std::string& kind, const std::string& id, const std::string& xml,
                       const std::stop_token& stop) const {
    ERNSTFALL_TRY(const bool there, lists({kind + "-list", "--all", "--uuid"}, id, stop));
    if (!there) ERNSTFALL_CHECK(define(kind + "-define", "libvirt-" + kind + ".xml", xml, stop));
    if (!there && kind == "pool") ERNSTFALL_CHECK(run({"pool-build", id}, stop));
    ERNSTFALL_TRY(const bool active, lists({kind + "-list", "--uuid"}, id, stop));
    if (!active) ERNSTFALL_CHECK(run({kind + "-start", id}, stop));
    return {};
  }

  Status ensure_pool(const std::stop_token& stop) const {
    return ensure_active("pool", pool(), pool_xml(name(), pool(), folder()), stop);
  }

  Status remove_pool(const std::stop_token& stop) const {
    ERNSTFALL_TRY(const bool there, lists({"pool-list", "--all", "--uuid"}, pool(), stop));
    if (!there) return {};
    ERNSTFALL_CHECK(ensure_pool(stop));
    // The console files were written without the pool's knowledge.
    ERNSTFALL_CHECK(run({"pool-refresh", "--pool", pool()}, stop));
    ERNSTFALL_TRY(const std::string files, run({"vol-list", "--pool", pool()}, stop));
    for (const std::string& line : filled_lines(files))
      ERNSTFALL_CHECK(run({"vol-delete", "--pool", pool(), "--vol", split(line, ' ')[0]}, stop));
    for (const char* step : {"pool-destroy", "pool-delete", "pool-undefine"})
      ERNSTFALL_CHECK(run({step, "--pool", pool()}, stop));
    return {};
  }

 private:
  const LabStore& store_;
  const LibvirtHost& host_;
  Virsh virsh_;
};

constexpr const char* kRootImage = "root.img";
constexpr const char* kKernel = "vmlinuz";
constexpr const char* kModules = "modules.img";

class LibvirtMachine final : public Machine {
 public:
  using Machine::Machine;

  Status make_disks(bool all_new, const std::stop_token& stop) override {
    std::error_code ec;
    const auto root_bytes = fs::file_size(fs::path(image_) / kRootImage, ec);
    if (ec) return fail_at(Errc::io, image_, "has no {}: {}", kRootImage, ec.message());
    if (all_new) ERNSTFALL_CHECK(lab_.undefine(node_.name, stop));
    ERNSTFALL_CHECK(lab_.upload(file("initrd"), volume("initrd"), stop));
    ERNSTFALL_CHECK(make_disk(volume("root.qcow2"), root_bytes, kRootImage, all_new, stop));
    if (!has_data()) return {};
    return make_disk(volume("data.qcow2"), topology_.data_disk_bytes(), {}, all_new, stop);
  }

  Status start(const std::stop_token& stop) override {
    ERNSTFALL_TRY(const bool on, is_on(stop));
    if (on) return {};
    ERNSTFALL_CHECK(
        lab_.define("define", node_.name + ".domain.xml", domain_xml(definition()), stop));
    return lab_.order({"start", "--domain", domain()}, stop);
  }

  Status cut_power(Deadline deadline) override {
    ERNSTFALL_TRY(const bool on, is_on({}));
    if (!on) return {};
    const auto cut = lab_.run({"destroy", "--domain", domain()}, {}, deadline.remaining());
    // It may have ended by itself meanwhile.
    ERNSTFALL_TRY(const bool still_on, is_on({}));
    if (still_on && !cut) return tl::unexpected(cut.error());
    if (still_on) return fail_at(Errc::protocol, node_.name, "its power is on after \"destroy\"");
    return {};
  }

  Result<bool> is_on(const std::stop_token& stop) const override {
    return lab_.lists({"list", "--uuid"}, domain(), stop);
  }

  Status freeze(Deadline, const std::stop_token& stop) override {
    return lab_.order({"suspend", "--domain", domain()}, stop);
  }
  Status go_on(Deadline, const std::stop_token& stop) override {
    return lab_.order({"resume", "--domain", domain()}, stop);
  }

  Status save(Deadline, const std::stop_token& stop) override {
    ERNSTFALL_CHECK(lab_.order_if_listed(
        {"snapshot-list", "--domain", domain(), "--name"}, kSnapshotName,
        {"snapshot-delete", "--domain", domain(), kSnapshotName}, stop, kCopyMax));
    return lab_.order({"snapshot-create-as", "--domain", domain(), "--name", kSnapshotName}, stop,
                      kCopyMax);
  }
  Status start_saved(const std::stop_token& stop) override {
    ERNSTFALL_TRY(const bool on, is_on(stop));
    if (on) return {};
    return lab_.order(
        {"snapshot-revert", "--domain", domain(), "--snapshotname", kSnapshotName, "--paused"},
        stop, kCopyMax);
  }

  Result<std::string> console(const std::stop_token& stop) const override {
    ERNSTFALL_CHECK(lab_.run({"pool-refresh", "--pool", lab_.pool()}, stop));
    const fs::path copy = file("console.log");
    ERNSTFALL_CHECK(lab_.run({"vol-download", "--pool", lab_.pool(), "--vol", volume("console.log"),
                              "--file", copy.string()},
                             stop, kCopyMax));
    return read_file(copy);
  }

 private:
  std::string domain() const { return lab_.domain(node_.name); }
  std::string volume(const std::string& what) const { return node_.name + "." + what; }

  Status make_disk(const std::string& name, std::uint64_t bytes, const std::string& backing,
                   bool all_new, const std::stop_token& stop) const {
    ERNSTFALL_TRY(const bool there, lab_.has_file(name, stop));
    return there && !all_new ? Status() : lab_.make_disk(name, bytes, backing, stop);
  }

  LibvirtDomain definition() const {
    LibvirtDomain it;
    it.name = libvirt_domain_name(store_.name(), node_.name);
    it.uuid = domain();
    it.memory_bytes = node_.memory_bytes;
    it.emulated = choice_.emulated;
    it.command_line =
        kernel_command_line({choice_.emulated, has_modules(), lab_.host().is_local()});
    it.folder = lab_.folder();
    it.kernel = kKernel;
    it.initrd = volume("initrd");
    it.root = volume("root.qcow2");
    if (has_modules()) it.modules = kModules;
    if (has_data()) it.data = volume("data.qcow2");
    it.console = volume("console.log");
    it.bridge = lab_.host().bridge;
    it.network = lab_.name();
    it.mac = mac_address();
    return it;
  }

  const LibvirtLab lab_{store_, topology_};
};

}  // namespace

std::string libvirt_domain_name(const std::string& lab, const std::string& node) {
  return fmt::format("ernstfall-{}-{}", lab, node);
}

Status ensure_libvirt_network(const Lab& lab, const std::stop_token& stop) {
  const LibvirtLab there(lab.store, lab.topology);
  if (!there.host().bridge.empty()) return {};
  return there.ensure_active("net", there.network(),
                             network_xml(there.name(), there.network(), lab.topology), stop);
}

Status ensure_libvirt_files(const Lab& lab, bool all_new, const std::stop_token& stop) {
  const LibvirtLab there(lab.store, lab.topology);
  ERNSTFALL_CHECK(there.ensure_pool(stop));
  if (!all_new) return {};
  ERNSTFALL_CHECK(there.upload(fs::path(lab.state.image) / kRootImage, kRootImage, stop));
  const fs::path kernel = lab.state.machines.begin()->second.kernel;
  for (const char* file : {kKernel, kModules})
    if (file_exists(kernel / file)) ERNSTFALL_CHECK(there.upload(kernel / file, file, stop));
  return {};
}

Status end_libvirt_lab(const LabStore& store, const Topology& topology, bool purge) {
  const LibvirtLab lab(store, topology);
  const Lab stateless{store, topology, {}};  // its state may be damaged
  for (const LabNode& node : stateless.topology.nodes) {
    ERNSTFALL_CHECK(LibvirtMachine(stateless, node).cut_power(Deadline::after(kAnswerMax)));
    if (purge) ERNSTFALL_CHECK(lab.undefine(node.name, {}));
  }
  const std::string network = lab.network();
  ERNSTFALL_CHECK(lab.order_if_listed({"net-list", "--uuid"}, network,
                                      {"net-destroy", "--network", network}, {}));
  if (!purge) return {};
  ERNSTFALL_CHECK(lab.order_if_listed({"net-list", "--all", "--uuid"}, network,
                                      {"net-undefine", "--network", network}, {}));
  return lab.remove_pool({});
}

Result<std::string> libvirt_lacks_kvm(const LibvirtHost& host, const std::stop_token& stop) {
  const auto answer = Virsh(host.uri).run({"domcapabilities", "--virttype", "kvm"},
                                          Deadline::after(kAnswerMax), stop);
  if (answer) return std::string();
  if (answer.error().code != Errc::protocol) return tl::unexpected(answer.error());
  return "its host has no KVM";
}

std::unique_ptr<Machine> make_libvirt_machine(const Lab& lab, const LabNode& node) {
  return std::make_unique<LibvirtMachine>(lab, node);
}

}  // namespace ernstfall

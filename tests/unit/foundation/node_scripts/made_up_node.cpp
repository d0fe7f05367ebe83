// made_up_node: moves a script's paths into the folder, and keeps the files of before each step.
#include "tests/unit/foundation/node_scripts/made_up_node.h"

#include <cstdlib>
#include <fstream>
#include <map>
#include <regex>

#include "harness/foundation/core/files.h"
#include "harness/foundation/core/lists.h"
#include "harness/foundation/core/text.h"
#include "tests/mocks/net_bench.h"
#include "tests/unit/execution/faults/k8s_testing.h"

namespace ernstfall::node_scripts {
namespace {

namespace fs = std::filesystem;

// They only work on text, or on the files that they are given.
constexpr const char* kRealPrograms =
    "awk basename cat cmp cut dirname find flock grep head ln ls mkdir mv printf readlink rm rmdir "
    "sed "
    "seq "
    "sh sha256sum sort tac tail touch tr wc xargs";
constexpr const char* kMadeUpPrograms =
    "apt-config bash blkdiscard blkid blockdev chroot corosync-cmapctl ctr date dd df dmesg "
    "dmsetup dpkg-query drbdadm drbdsetup e2fsck fallocate findmnt fsfreeze hostname id ip "
    "journalctl kubectl logger losetup lsblk lvcreate lvmconfig lvremove lvs mktemp modinfo "
    "modprobe mount mountpoint nft nproc nsenter perl pgrep pidof ping prlimit ps renice setpriv "
    "sleep ss stat stress-ng sync systemctl systemd-detect-virt systemd-escape systemd-run tc "
    "timedatectl truncate udevadm umount uname vgs";
// They start another program, whose failure is theirs.
constexpr const char* kWrappers = "env ionice nice timeout";

fs::path mocks() {
  return fs::absolute("tests/mocks/node");
}

// No process of this machine has these numbers, so no signal reaches one. Only the script's signal
// to itself stays, and what would run in the background ends before the script goes on.
std::string without_real_processes(std::string text) {
  text = replace_all(std::move(text), "$$", "4999999");
  text = replace_all(std::move(text), "kill -USR1 4999999", "kill -USR1 $$");
  text = replace_all(std::move(text), "$!", "4999998");
  return replace_all(std::move(text), " &\n", "\n");
}

// A test can make neither devices nor a read-only file system.
std::string with_plain_files(std::string text) {
  text = replace_all(std::move(text), "*'Read-only file system'*", "?*");
  return replace_all(replace_all(std::move(text), "[ -b ", "[ -e "), "[ ! -b ", "[ ! -e ");
}

std::vector<Call> calls_of(const std::string& log) {
  std::vector<Call> calls;
  std::map<std::string, int> count;
  for (const std::string& record : split(log, '\0')) {
    if (record.empty()) continue;
    const std::string line = record.substr(record.find('\t') + 1);
    calls.push_back({line, ++count[line], record.starts_with("speaks")});
  }
  return calls;
}

}  // namespace

MadeUpNode::MadeUpNode(const Argv& states) : is_in_docker_(contains(states, "docker")) {
  install_programs();
  fs::create_directories(place("root/usr"));
  fs::create_directory_symlink(programs_.path() / "bin", place("root/usr/bin"));
  change_files(with_more({"new"}, states));
  copy("root", "after");
}

void MadeUpNode::install_programs() const {
  const fs::path bin = programs_.path() / "bin";
  fs::create_directories(bin);
  fs::create_directories(place("real"));
  for (const std::string& name : words_of(kRealPrograms))
    fs::create_symlink(find_program(name).value(), place("real") / name);
  for (const std::string& name : with_more(words_of(kRealPrograms), words_of(kMadeUpPrograms)))
    fs::create_symlink(mocks() / "program", bin / name);
  for (const std::string& name : words_of(kWrappers))
    fs::create_symlink(find_program(name).value(), bin / name);
  std::ofstream(place("tc.pl")) << testing_support::kFakeTc;
  std::ofstream(place("kubectl.pl")) << k8s_testing::kFakeKubectl;
}

void MadeUpNode::change_files(const Argv& words) const {
  const ProcessSpec spec{.argv = with_more({mocks() / "files"}, words),
                         .extra_env = {{"W", place("root")}, {"SCRIPT", step_.script}}};
  const ProcessResult changed =
      run_process(spec, Deadline::after(std::chrono::minutes(1)), {}).value();
  EXPECT_TRUE(changed.ok()) << changed.err;
}

void MadeUpNode::copy(const std::string& from, const std::string& to) const {
  fs::remove_all(place(to));
  fs::copy(place(from), place(to), fs::copy_options::recursive | fs::copy_options::copy_symlinks);
}

std::string MadeUpNode::inside(const std::string& text) const {
  static const std::regex kPath(
      R"((^|[^A-Za-z0-9_./})*\\])/(?!dev/(null|zero|stdin|stdout)))"
      R"((?=(bin|boot|dev|efi|etc|lib|opt|proc|run|sbin|srv|sys|tmp|usr|var)\b))");
  const std::string root = place("root");
  // Scripts take the number of a process from its path.
  const std::string number_of_process =
      fmt::format("cut -d / -f {}", 3 + std::ranges::count(root, '/'));
  return std::regex_replace(replace_all(text, "cut -d / -f 3", number_of_process), kPath,
                            "$01" + root + "/");
}

std::string MadeUpNode::outside(const std::string& text) const {
  return replace_all(text, place("root").string(), "");
}

ProcessResult MadeUpNode::run(
    const std::vector<std::pair<std::string, std::string>>& more_env) const {
  fs::remove_all(place("log"));
  fs::create_directory(place("log"));
  ProcessSpec spec{.argv = with_more({"/bin/sh", place("script")}, step_.args),
                   .extra_env = more_env,
                   .working_folder = place("root")};
  spec.extra_env.insert(spec.extra_env.end(),
                        {{"W", place("root")},
                         {"HOME", place("root")},
                         {"PATH", place("root/usr/bin")},
                         {"HOST_PATH", "/usr/bin:/bin"},
                         {"LIB", folder_.path()},
                         {"LOG", place("log")},
                         {"REAL", place("real")},
                         {"MOCKS", mocks()},
                         {"SCRIPT", step_.script},
                         {"STEP", step_.name},
                         {"ERNSTFALL_IN_DOCKER", is_in_docker_ ? "yes" : ""}});
  const auto ran = run_process(spec, Deadline::after(std::chrono::minutes(1)), {});
  EXPECT_TRUE(ran) << step_.script << " " << step_.name << ": " << to_string(ran.error());
  return ran.value_or(ProcessResult());
}

MadeUpNode::Taken MadeUpNode::take(const Step& step) {
  step_ = step;
  for (std::string& arg : step_.args) arg = inside(arg);
  std::ofstream(place("script")) << inside(with_plain_files(without_real_processes(step.text)));
  copy("after", "root");
  change_files({"before", step.name});
  copy("root", "before");
  ProcessResult result = run({});
  copy("root", "after");
  return {std::move(result), calls_of(read_file(place("log/calls")).value_or(""))};
}

std::optional<ProcessResult> MadeUpNode::retake(const Call& call, Spoil how) {
  copy("before", "root");
  ProcessResult result = run({{"SPOIL_CALL", call.line},
                              {"SPOIL_NTH", std::to_string(call.nth)},
                              {"SPOIL_HOW", how == Spoil::fails ? "fails" : "silent"}});
  if (!fs::exists(place("log/spoiled"))) return std::nullopt;
  return result;
}

}  // namespace ernstfall::node_scripts

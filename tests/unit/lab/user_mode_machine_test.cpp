// user_mode_machine_test: the life of a machine that is a program, with a shell script for its
// kernel.
#include <gtest/gtest.h>
#include <unistd.h>

#include <csignal>
#include <cstdlib>

#include "harness/foundation/core/files.h"
#include "harness/foundation/process/process.h"
#include "lab/machines/machine.h"
#include "tests/mocks/moments.h"

namespace ernstfall {
namespace {

using testing_support::soon;

using std::chrono::milliseconds;
using std::chrono::seconds;
namespace fs = std::filesystem;

// Says how it was started, writes to its disk, and has a helper, as the real one has.
constexpr const char* kKernel = R"(#!/bin/sh
printf '%s\n' "$@" >"${0%/*}/arguments"
for word in "$@"; do
  case $word in ubd0=*) disk=${word#ubd0=}; disk=${disk%%,*} ;; esac
done
[ -e "$disk" ] || echo new >"$disk"
sleep 300 &
echo $! >"${0%/*}/helper"
wait
)";

bool becomes(const std::function<bool()>& condition) {
  for (const Deadline deadline = soon(); !deadline.expired(); ::usleep(2000))
    if (condition()) return true;
  return condition();
}

class UserModeMachineTest : public ::testing::Test {
 protected:
  void SetUp() override {
    char pattern[] = "/tmp/ernstfall-uml.XXXXXX";
    folder_ = ::mkdtemp(pattern);
    ::setenv("XDG_CACHE_HOME", folder_.c_str(), 1);
    ASSERT_TRUE(write_file_atomic(folder_ / "linux", kKernel, 0755));
    const std::string topology =
        "lab: l\ndrbd: {resource: r0, primary: a, secondary: b, size: 16MiB}\nnodes:\n"
        "  a: {address: 10.77.0.11}\n  b: {address: 10.77.0.12}\n";
    store_ = std::make_unique<LabStore>(*LabStore::create("l", topology));
    // The lab's network is the one that we are in.
    ASSERT_TRUE(store_->remember_process("namespace", ::getpid()));
    LabState state;
    state.image = folder_;
    state.machines["a"] = {MachineKind::uml, folder_};
    lab_ = std::make_unique<Lab>(Lab{*store_, *store_->topology(), state});
    machine_ = make_machine(*lab_, *lab_->topology.find("a"));
  }
  void TearDown() override {
    (void)machine_->cut_power(soon());
    fs::remove_all(folder_);
  }

  void start() {
    ASSERT_TRUE(machine_->start({}));
    ASSERT_TRUE(becomes([&] { return fs::exists(folder_ / "helper") && !text("helper").empty(); }));
  }
  std::string text(const std::string& name) const {
    return std::string(trim(read_file(folder_ / name).value_or("")));
  }
  std::string root_disk() const { return store_->node_file("a", "root.cow"); }

  fs::path folder_;
  std::unique_ptr<LabStore> store_;
  std::unique_ptr<Lab> lab_;
  std::unique_ptr<Machine> machine_;
};

char state_of(const std::string& pid) {
  const std::string stat = read_file("/proc/" + pid + "/stat").value_or("");
  return stat.empty() ? 'X' : stat[stat.rfind(')') + 2];
}

TEST_F(UserModeMachineTest, GetsItsDisksByTheNamesThatItsInitLooksFor) {
  ASSERT_TRUE(machine_->make_disks(true, {}));
  start();
  const std::string arguments = text("arguments");
  EXPECT_NE(arguments.find("\nlab.root=/dev/ubda\n"), std::string::npos) << arguments;
  EXPECT_NE(arguments.find("ubd1=" + store_->node_file("a", "data.img").string()),
            std::string::npos);
  EXPECT_EQ(fs::file_size(store_->node_file("a", "data.img")), 16U << 20U);
}

TEST_F(UserModeMachineTest, KnowsWhetherItEndedByItselfOrItsPowerWasCut) {
  start();
  EXPECT_FALSE(store_->ended_by_itself(machine_process("a")));
  ASSERT_EQ(::kill(-store_->process(machine_process("a"))->pid, SIGKILL), 0);
  EXPECT_TRUE(becomes([&] { return store_->ended_by_itself(machine_process("a")); }));
  ASSERT_TRUE(machine_->cut_power(soon()));
  EXPECT_FALSE(store_->ended_by_itself(machine_process("a")));
}

// A helper that lives on holds the disks, and may still write to them.
TEST_F(UserModeMachineTest, APowerCutEndsAllOfItsProcesses) {
  start();
  const std::string helper = text("helper");
  ASSERT_NE(state_of(helper), 'X');
  ASSERT_TRUE(machine_->cut_power(soon()));
  EXPECT_TRUE(state_of(helper) == 'X' || state_of(helper) == 'Z');
  EXPECT_FALSE(machine_->is_on({}).value());
}

TEST_F(UserModeMachineTest, FrozenItStandsStillWithAllOfThem) {
  start();
  ASSERT_TRUE(machine_->freeze(soon(), {}));
  EXPECT_TRUE(becomes([&] { return state_of(text("helper")) == 'T'; }));
  EXPECT_TRUE(machine_->is_on({}).value());
  ASSERT_TRUE(machine_->go_on(soon(), {}));
  EXPECT_TRUE(becomes([&] { return state_of(text("helper")) == 'S'; }));
}

TEST_F(UserModeMachineTest, StartsFromItsDisksAsTheyWereSaved) {
  ASSERT_TRUE(machine_->make_disks(true, {}));
  start();
  ASSERT_TRUE(machine_->save(soon(), {}));
  ASSERT_TRUE(write_file_atomic(root_disk(), "changed since\n"));
  ASSERT_TRUE(machine_->cut_power(soon()));
  ASSERT_TRUE(machine_->start_saved({}));
  EXPECT_EQ(*read_file(root_disk()), "new\n");
}

TEST_F(UserModeMachineTest, IsNotStartedAfterAStop) {
  std::stop_source stop;
  stop.request_stop();
  EXPECT_FALSE(machine_->start(stop.get_token()));
  EXPECT_FALSE(machine_->is_on({}).value());
}

}  // namespace
}  // namespace ernstfall

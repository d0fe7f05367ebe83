// night_message_test: a nightly run that cannot begin, or that dies, still tells its owner.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <csignal>
#include <cstdlib>

#include "harness/foundation/core/files.h"
#include "tests/unit/commands/cli/program_testing.h"

namespace ernstfall::night_message_test {
namespace {

using testing::AllOf;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::Not;

namespace fs = std::filesystem;

constexpr const char* kNodes = R"(cluster: home
nodes:
  prod: {address: 127.0.0.1, roles: [service], ssh: {transport: local}}
)";
constexpr const char* kPhone = "notify:\n  - {kind: command, command: [./tell, '{title}']}\n";

class NightMessages : public program_testing::Program {
 protected:
  void SetUp() override {
    phone_ = write("phone", "");
    script("tell",
           "cd \"$(dirname \"$0\")\"\n"
           "{ echo \"$1\"; cat; } >next\ncat next >>phone");
  }
  void script(const std::string& name, const std::string& text) {
    fs::permissions(write(name, "#!/bin/sh\n" + text + "\n"), fs::perms::owner_all);
  }
  fs::path beside(const std::string& name) const { return phone_.parent_path() / name; }
  ProcessResult night(const Argv& more = {"--yes"}) {
    write("phone", "");
    return run(
        with_more({"night", "--cluster", beside("home.yaml"), "--runs", beside("runs")}, more));
  }
  std::string told() const { return read_file(phone_).value_or(""); }

  fs::path phone_;
};

TEST_F(NightMessages, AMistakeAnywhereInTheFileIsNamed) {
  fs::permissions(write("password", "hidden word"), fs::perms::group_read, fs::perm_options::add);
  const std::vector<std::pair<std::string, std::string>> mistakes{
      {"nigths: {}\n", "nigths"},
      {"guards: {windows: [\n", "home.yaml:"},
      {"guards:\n\twindows: []\n", "tab"},
      {"service: {url: 'http://127.0.0.1:9/', user: a, password: {file: password}}\n", "0600"},
      {"service: {url: 'http://127.0.0.1:9/', user: a, password: hidden word}\n",
       "a secret must not"},
      {"prometheus: {url: push.example/hidden word}\n", "is not a URL"},
      {"nights: {faults: nightly, scenarios: [kill-prdo]}\n", "kill-prdo"}};
  for (const auto& [mistake, cause] : mistakes) {
    fs::remove_all(folder_.path() / "cache");
    write("home.yaml", kNodes + mistake + kPhone);
    EXPECT_EQ(night().exit_code, 64) << mistake;
    EXPECT_THAT(told(), AllOf(HasSubstr("nothing was tested"), HasSubstr(cause),
                              HasSubstr("To do:"), Not(HasSubstr("hidden word"))));
    EXPECT_FALSE(fs::exists(beside("runs")));
  }
}

TEST_F(NightMessages, WhoeverTriesItByHandOnlyReadsTheError) {
  write("home.yaml", std::string(kNodes) + "nigths: {}\n" + kPhone);
  for (const Argv& options : {Argv{}, Argv{"--yes", "--dry-run"}}) {
    EXPECT_EQ(night(options).exit_code, 64);
    EXPECT_THAT(told(), IsEmpty());
  }
}

TEST_F(NightMessages, TheLastGoodRecipientsHearOfAFileThatHasLostThem) {
  write("home.yaml", std::string(kNodes) + kPhone);
  night();
  for (const char* text : {"", "cluster: home\nnotify: [{kind: comand}]\n"}) {
    write("home.yaml", text);
    night();
    EXPECT_THAT(told(), HasSubstr("home: unknown whether users are served; nothing was tested"));
  }
  fs::remove(beside("home.yaml"));
  night();
  EXPECT_THAT(told(), HasSubstr("home.yaml"));
}

// The recipient of `start` is the nightly run's child, and so can end it at a known moment.
class DyingNight : public NightMessages {
 protected:
  DyingNight() {
    ::setenv("INVOCATION_ID", "ID", 1);  // the same each time, as under cron
    write("own/calm.yaml",
          "title: calm\ntags: [nightly]\nprobes: [{probe: node.reach, on: prod}]\n"
          "faults: [{fault: unit.kill, on: prod, hold: 1s, with: {unit: none.service}}]\n");
    write("home.yaml", std::string(kNodes) + "nights: {faults: nightly}\n" + kPhone +
                           "  - {kind: command, command: [./end], on: [start]}\n");
  }
  ~DyingNight() override { ::unsetenv("INVOCATION_ID"); }

  std::string told_of_death_by(const std::string& commands) {
    script("end", commands);
    const ProcessResult died = night({"--yes", "--scenarios", beside("own")});
    EXPECT_FALSE(died.ok()) << died.err;
    const Deadline deadline = Deadline::after(std::chrono::seconds(60));
    while (told().find("the nightly run died") == std::string::npos && !deadline.expired())
      sleep_until(Deadline::after(std::chrono::milliseconds(100)), {});
    return told();
  }
};

TEST_F(DyingNight, IsToldOnceAlthoughTheUnitAsksToo) {
  for (const int signal : {SIGKILL, SIGSEGV}) {
    const std::string message =
        told_of_death_by(fmt::format("prlimit --pid $PPID --core=0\nkill -{} $PPID", signal));
    EXPECT_THAT(message, AllOf(HasSubstr("the nightly run died"), HasSubstr("night.html"),
                               Not(HasSubstr("Not delivered"))));
    EXPECT_TRUE(run({"notify", "--cluster", beside("home.yaml"), "--after-night", "ID"}).ok());
    EXPECT_EQ(told(), message);
  }
}

TEST_F(DyingNight, IsToldAlthoughASecondOneWasRefusedMeanwhile) {
  const std::string second = shell_quote(
      {"night", "--cluster", beside("home.yaml"), "--yes", "--scenarios", beside("missing")});
  EXPECT_THAT(told_of_death_by("INVOCATION_ID=ID /proc/$PPID/exe " + second + "\nkill -9 $PPID"),
              HasSubstr("the nightly run died"));
}

}  // namespace
}  // namespace ernstfall::night_message_test

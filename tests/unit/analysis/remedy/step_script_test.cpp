// step_script_test: the order in which step.sh calls the nodes, whichever call fails.
#include <gmock/gmock.h>

#include "harness/analysis/remedy/steps.h"
#include "tests/mocks/fake_root.h"
#include "tests/unit/analysis/remedy/remedy_testing.h"

namespace ernstfall::step_script_test {
namespace {

using remedy_test::four_nodes;
using testing::AllOf;
using testing::EndsWith;
using testing::HasSubstr;
using testing::Not;

// The owner's machine. Each call is noted as the number of its script and its action: "1 apply".
class Desk : public testing_support::FakeRoot {
 public:
  explicit Desk(const std::string& remedy = "durable-uploads") {
    const Variables set{{"durable_by", "mount"}, {"service_address", "192.0.2.9"}};
    const Step step = remedy_test::step_for(remedy, four_nodes(), set);
    write("/srv/step.sh",
          step_script(step, four_nodes(), variables_of(four_nodes(), set).value(), "gone"));
    for (const StepScript& script : step.all_scripts()) write("/srv/" + script.file, "");
    tool("ernstfall", R"(echo "$*"; call proof $2)");
    tool("ssh", R"(case $* in *ServerAliveInterval=*) ;; *) exit 255 ;; esac
case $* in *' cat '*) echo the-key; exit ;; *' install '*) cat; exit ;; esac
for word; do case $word in */ernstfall-steps/*) file=${word##*/}; break ;; esac; shift; done
call "${file%%-*}" "$2")");
  }

  // `cases` are those of a shell's `case` on the call.
  std::string run(const std::string& action, const std::string& cases = "") {
    write("/var/calls", "");
    tool("call", R"(printf '%s, ' "$*" >>/var/calls; case $* in )" + cases + " esac");
    return said("/dev/null", "sh /srv/step.sh " + action + " </dev/null; echo \"status $?\"");
  }
  std::string calls() const { return said("/dev/null", "cat /var/calls"); }
};

TEST(StepScript, EveryNodeMayRefuseBeforeTheServiceIsStopped) {
  Desk desk;
  EXPECT_THAT(desk.run("apply"), EndsWith("the change is applied\nstatus 0\n"));
  EXPECT_EQ(desk.calls(),
            "1 prepare, 2 prepare, 3 prepare, 0 prepare, proof before, 0 apply, 1 apply, 2 apply, "
            "3 apply, 0 undo, proof after, ");
  for (const char* failing :
       {"'2 prepare') exit 1", "'0 prepare') exit 1", "'proof before') exit 1"}) {
    EXPECT_THAT(desk.run("apply", failing + std::string(";;")),
                AllOf(HasSubstr("Nothing was changed."), EndsWith("status 1\n")));
    EXPECT_THAT(desk.calls(), Not(HasSubstr("apply")));
  }
}

TEST(StepScript, TheRollbackIsInTheOppositeOrderWhileTheServiceIsStopped) {
  Desk desk;
  EXPECT_THAT(desk.run("undo"), EndsWith("status 0\n"));
  EXPECT_EQ(desk.calls(), "0 apply, 3 undo, 2 undo, 1 undo, 0 undo, proof back, ");
  EXPECT_THAT(desk.run("undo", "'3 undo') exit 1;;"), EndsWith("status 3\n"));
  EXPECT_EQ(desk.calls(), "0 apply, 3 undo, 0 undo, ");
}

TEST(StepScript, TakesBackWhatItHasBegunAndSaysWhy) {
  Desk desk;
  EXPECT_THAT(desk.run("apply", "'2 apply') echo no room; exit 10;;"),
              EndsWith("on borg: no room\nThe change has been rolled back.\nstatus 1\n"));
  EXPECT_THAT(desk.calls(), EndsWith("2 apply, 0 apply, 2 revert, 1 revert, 0 undo, proof back, "));
  EXPECT_THAT(desk.run("apply", "'proof after' | '2 revert') exit 1;;"),
              AllOf(HasSubstr("THE ROLLBACK FAILED TOO: revert of 2-"), EndsWith("status 3\n")));
  EXPECT_THAT(desk.calls(),
              EndsWith("0 apply, 3 revert, 2 revert, 1 revert, 0 undo, proof back, "));
  EXPECT_THAT(desk.run("apply", "'proof after' | 'proof back') exit 1;;"), EndsWith("status 3\n"));
}

TEST(StepScript, RollsBackAlthoughTheServiceCannotBeStoppedAgain) {
  Desk desk;
  EXPECT_THAT(desk.run("apply", "'proof after') exit 1;; '0 apply') ! grep -q after /var/calls;;"),
              EndsWith("status 3\n"));
  EXPECT_THAT(desk.calls(),
              EndsWith("0 apply, 3 revert, 2 revert, 1 revert, 0 undo, proof back, "));
}

TEST(StepScript, StopsTheServiceOnlyIfAPartNeedsThat) {
  Desk desk;
  desk.run("apply", "*prepare) exit 10;;");
  EXPECT_THAT(desk.calls(), EndsWith("proof before, 1 apply, 2 apply, 3 apply, proof after, "));
  desk.run("apply", "[13]*prepare) exit 10;;");
  EXPECT_THAT(desk.calls(), HasSubstr("0 apply"));
}

TEST(StepScript, CopiesKeysAndAnnouncesPortsAndEntries) {
  EXPECT_THAT(Desk("third-vote").run("apply"),
              AllOf(HasSubstr("copying authkey from atlas to borg\nthe-key\n"),
                    HasSubstr("--opens=curie:5403"), Not(HasSubstr("--new-entry"))));
  EXPECT_THAT(Desk("second-ingress").run("apply"),
              AllOf(HasSubstr("--entry=dns --entry=192.0.2.4"), HasSubstr("--new-entry=192.0.2.1"),
                    HasSubstr("--new-entry=192.0.2.9")));
}

TEST(StepScript, SaysWhereItIsAndWhenTheServiceIsDown) {
  Desk desk;
  // Time passes only while the first script is applied, and that takes 65 s.
  desk.write("/var/now", "0\n");
  desk.tool("date", "tail -n 1 /var/now");
  desk.tool("sleep",
            R"sh(until [ -e /var/slow ]; do command -p sleep 0.01; kill -0 $PPID || exit; done
now=$(($(date) + 1)); [ $now != 65 ] || rm /var/slow; echo $now >>/var/now)sh");
  const std::string said = desk.run(
      "apply",
      R"sh('1 apply') : >/var/slow; until [ "$(date)" = 65 ]; do command -p sleep 0.01; done;;)sh");
  EXPECT_THAT(said, HasSubstr("[0:00] stopping the service: users are cut off from now on\n"));
  EXPECT_THAT(said, HasSubstr("on atlas is still running; the service has been down for "));
  EXPECT_THAT(said, HasSubstr("[1:05] the service has been started after 65 s\n"));
}

}  // namespace
}  // namespace ernstfall::step_script_test

// step_test: what a step's words are taken to do, and which of them may be shown.
#include "harness/input/cluster/step.h"

#include <gmock/gmock.h>

#include "harness/input/cluster/command_line.h"
#include "harness/input/cluster/pods_runbook.h"
#include "harness/input/cluster/step_secrets.h"

namespace ernstfall::step_test {
namespace {

using testing::HasSubstr;
using testing::Not;

Argv typed(const std::string& line) {
  return with_env_for_assignments(parse_command_line(line).value());
}

std::string masked(const std::string& line) {
  return join(mask_command(typed(line), {"atlas"}).words, " ");
}

TEST(ParsedStep, HasItsActionAndItsTarget) {
  using enum StepAction;
  for (const auto& [line, action, target] :
       std::vector<std::tuple<const char*, StepAction, const char*>>{
           {"sudo /sbin/drbdadm primary --force r0", promote, "r0"},
           {"ssh peer 'drbdadm disconnect r0'", disconnect, "r0"},
           {"sudo -u root drbdsetup down r0", disconnect, "r0"},
           {"mount -o noatime /dev/drbd0 /srv/a", mount, "/srv/a"},
           {"sh -c 'umount \"$0\"' /srv/a", unmount, "/srv/a"},
           {"systemctl --no-block restart a.service b.service", start, "b.service"},
           {"k3s kubectl -n a scale deploy web --replicas 0", scale_down, "deployment/a/web"},
           {"kubectl scale sts/db --replicas=2", scale_up, "statefulset/default/db"},
           {"kubectl uncordon one two", uncordon, "node//two"},
           {R"(kubectl patch cj scan -p '{"spec":{"suspend":false}}')", resume,
            "cronjob/default/scan"},
           {"flux suspend helmrelease pg", suspend, "helmrelease/flux-system/pg"},
           {"kubectl annotate app home -n cd argocd.argoproj.io/skip-reconcile-", resume,
            "application/cd/home"}})
    EXPECT_TRUE(parse_step(typed(line)).only_does(action, target)) << line;
  EXPECT_EQ(inverse_of(resume), suspend);
  EXPECT_EQ(inverse_of(promote), demote);
  EXPECT_EQ(inverse_of(disconnect), other);
}

TEST(ParsedStep, IsNotTakenForWhatItOnlyResembles) {
  using enum StepAction;
  EXPECT_FALSE(parse_step(typed("mount -o remount,rw /srv/a")).does(mount));
  EXPECT_FALSE(parse_step(typed("docker compose down")).does(disconnect));
  EXPECT_FALSE(
      parse_step(typed(R"(kubectl patch cj a -p '{"spec":{"suspend":false,"schedule":"x"}}')"))
          .does(resume));
  EXPECT_FALSE(
      parse_step(typed("kubectl --context other uncordon one")).only_does(uncordon, "node//one"));
  const ParsedStep both = parse_step(typed("sh -c 'drbdadm primary r0 && mount /srv/a'"));
  EXPECT_TRUE(both.does(promote) && both.does(mount));
  EXPECT_EQ(both.only(), nullptr);
}

TEST(StepSecrets, AreMaskedWhereverTheyStand) {
  for (const char* line : {"mysqladmin -uroot -phush flush-hosts",
                           "redis-cli -a hush flushall",
                           "tool hush",
                           "tool hush== --key=hush --hush=A -a -hush",
                           "sudo -n tool hush",
                           "tool mount hush",
                           "PGPASSWORD=hush psql",
                           "curl https://hooks.example/hush",
                           "curl 'https://hooks.example?hush'",
                           "curl https://me:hush@hooks.example",
                           "kubectl --token hush get pods",
                           "kubectl get pods --token hush",
                           "kubectl exec db -- tool get hush",
                           "kubectl annotate pod a key=hush",
                           R"(kubectl patch secret a -p '{"stringData":{"a":"hush"}}')",
                           "docker login -p hush",
                           "docker exec -e A=hush db stop",
                           "systemctl set-environment A=hush",
                           "drbdadm connect r0 --shared-secret hush",
                           "mount -o user=me,pass=hush //nas/a /mnt/a",
                           "sed -i s/old/hush/ /etc/a",
                           "sh -c 'echo hush | cryptsetup open /dev/drbd0 a'",
                           "sh -c 'A=hush; tool \"$A\"'",
                           "sh -c 'tool -p\"$0\"' hush",
                           "sh -c true hush",
                           "sh -c 'tool <<END\nhush\nEND'",
                           "ssh peer 'systemctl stop a && tool hush'"}) {
    const std::string shown = replace_all(masked(line), "--hush=", "--name=");
    EXPECT_THAT(shown, testing::AllOf(Not(HasSubstr("hush")), HasSubstr("***"))) << line;
    // Runs are compared with today's files, which works only if masking twice changes nothing.
    const Argv stored = mask_command(typed(line), {}, kStoredMask).words;
    EXPECT_EQ(mask_command(stored, {}, kStoredMask).words, stored) << line;
    EXPECT_TRUE(has_stored_mask(stored)) << line;
  }
}

TEST(StepSecrets, LeaveTheRestReadable) {
  EXPECT_EQ(masked("switch-dns --to atlas --password atlas"),
            "switch-dns --to atlas --password ***");
  EXPECT_EQ(masked("curl -fsS 'https://dns.example/update?token=hush'"),
            "curl -fsS https://dns.example/***");
  EXPECT_EQ(masked("sh -c 'tool -p\"hu sh\" >/dev/null && drbdadm disconnect r0'"),
            "sh -c tool -p*** >/dev/null && drbdadm disconnect r0");
  EXPECT_EQ(mask_command(typed("curl -u me:hush"), {}).mask_output("refused: hush"),
            "refused: ***");
}

TEST(StepSecrets, AreNoneInTheStepsThatErnstfallWrites) {
  Cluster cluster;
  cluster.workloads = {{"deployment/web", {"a", "app=web"}, 2, "application/cd/home"},
                       {"cronjob/scan", {"a", ""}, 1, "kustomization/flux/apps"}};
  std::vector<Argv> commands{
      typed("env --chdir=/a docker compose --project-name a --file /a/b.yml up --detach web"),
      typed("sh -c '$0 ps -q -f name=^$1$ | xargs -r $0 stop' docker web"),
      typed(R"(sed -i -E 's/\b(10[.]0[.]0[.]1)\b/@{standby}@/g; s/@a@/10.0.0.1/g' /etc/a.cfg)"),
      typed("drbd-reactorctl evict /etc/drbd-reactor.d/a.toml"),
      typed("crm_standby --update on"),
      {"sh", "-c",
       R"(kubectl taint node "$0" "$1-" || ! kubectl get node "$0" -o yaml | grep -q out-of-service)",
       "a", "node.kubernetes.io/out-of-service=nodeshutdown:NoExecute"}};
  for (const Runbook& runbook :
       {usual_runbook(), pods_runbook(cluster, PodSteering{"a", "b", {"c"}})})
    for (const auto* steps : {&runbook.steps, &runbook.restore})
      for (const OperatorStep& step : *steps) commands.push_back(step.run);
  for (const Argv& words : commands) EXPECT_EQ(mask_command(words, {}).words, words);
}

}  // namespace
}  // namespace ernstfall::step_test

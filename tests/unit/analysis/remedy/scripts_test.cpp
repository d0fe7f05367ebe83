// scripts_test: the steps' scripts on clusters unlike the lab, with stand-ins for the nodes' programs.
#include <gmock/gmock.h>

#include "harness/foundation/core/lists.h"
#include "tests/mocks/fake_root.h"
#include "tests/unit/analysis/remedy/remedy_testing.h"

namespace ernstfall::remedy_test {
namespace {

using testing::AllOf;
using testing::HasSubstr;
using testing::Not;
using testing::StartsWith;

// One node, on which every program succeeds and says nothing until a test replaces it.
class StandIn : public testing_support::FakeRoot {
 public:
  StandIn(const std::string& remedy, const std::string& file, Variables set = {}) {
    set.insert({"service_address", "192.0.2.9"});
    const Step step = step_for(remedy, four_nodes(), set);
    for (const StepScript& script : step.all_scripts())
      if (script.file.ends_with(file))
        write("/etc/step.sh", script.text.substr(0, script.text.rfind("main ")));
    for (const char* name : {"ip", "ss", "modprobe", "drbdadm", "curl", "k3s", "sync"})
      tool(name, ":");
    tool("systemctl", "[ $1 != is-enabled ] || echo enabled");
    tool("getent", "echo $2 STREAM");
    tool("timeout", "exit 1");
    tool("perl", "exit 1");  // it would try the ports of other nodes
    write("/etc/os-release", "ID=debian\nVERSION_ID=13\n");
  }
  std::string run(const std::string& command) const {
    return said("/dev/null", "action=prepare; . /etc/step.sh; " + command);
  }
};

TEST(RemedyScripts, UseTheHostNamesThatDrbdHas) {
  StandIn node("third-vote", "atlas-member.sh");
  node.tool("drbdadm", "printf ' on atlas.example.org {\\n on borg {\\n'");
  node.tool("uname", "echo atlas.example.org");
  EXPECT_EQ(node.run("need_host_names; host_name_of atlas; host_name_of borg"),
            "atlas.example.org\nborg\n");
  node.tool("drbdadm", "printf ' on Atlas.example.org {\\n on BORG {\\n'");
  EXPECT_EQ(node.run("host_name_of atlas; host_name_of borg"), "Atlas.example.org\nBORG\n");
  node.tool("uname", "echo atlas");
  EXPECT_THAT(node.run("need_host_names"), HasSubstr("calls itself atlas"));
}

TEST(RemedyScripts, RefuseAnotherDistributionAndAnAddressThatTheNodeDoesNotHave) {
  StandIn node("third-vote", "witness.sh");
  EXPECT_THAT(node.run("can_apply"), HasSubstr("--set witness_address="));
  node.write("/etc/os-release", "ID=ubuntu\nVERSION_ID=24.04\n");
  EXPECT_THAT(node.run("can_apply"), HasSubstr("this is ubuntu 24.04"));
}

TEST(RemedyScripts, BothStepsAndCheckAgreeOnWhetherTheThirdVoteIsOutdated) {
  const std::map<std::string, bool> is_current = {{"consensus: 2000\nsync_timeout: 7000", true},
                                                  {"\tsync_timeout: 10000", true},
                                                  {"sync_timeout: 4500", false},
                                                  {"# consensus: 2000\nsync_timeout: 6000", false},
                                                  {"consensus: 4000\nsync_timeout: 7000", false},
                                                  {"sync_timeout: 7000\ntls: off", false}};
  for (const char* remedy : {"third-vote", "automatic-promotion"}) {
    StandIn node(remedy, "atlas-member.sh");
    node.run(
        "for file in ${kept%/*/*}/third-vote/member.sh/before/etc/corosync/corosync.conf "
        "$kept/units /usr/local/sbin/fail-back; do install -D /dev/null $file; done");
    for (const auto& [lines, current] : is_current) {
      SCOPED_TRACE(remedy + (": " + lines));
      node.write("/etc/corosync/corosync.conf",
                 "  token: 3000\n  tls: required\n  knet_pong_count: 50\n" + lines + "\n");
      EXPECT_EQ(node.run("! is_outdated || echo outdated"), current ? "" : "outdated\n");
      EXPECT_EQ(node.said("harness/execution/facts/ha.sh",
                          "units='corosync.service active'; steps_of_release_110"),
                current ? "" : "third-vote\n");
    }
  }
}

TEST(RemedyScripts, LeaveATunnelRunningAndStartAfterIt) {
  StandIn node("automatic-promotion", "atlas-member.sh");
  node.tool("systemctl", R"(case $* in
  *Requires*.mount) echo promote.service ;;
  *Requires*promote.service) echo drbd.service wg-quick@wg0.service ;;
  *Id,*promote.service) echo 'ExecStart=drbdadm primary' ;;
  *Id,*) for unit; do :; done; echo "Id=$unit" ;;
esac)");
  EXPECT_THAT(
      node.run("starters a.mount"),
      "ours a.mount\nours promote.service\nours drbd.service\nneeded wg-quick@wg0.service\n");
  node.tool("ip", "echo '192.0.2.3 dev wg0 src 192.0.2.2'");
  EXPECT_THAT(node.run("tunnel_units 192.0.2.3 | start_after corosync.service; cat "
                       "/etc/systemd/system/corosync.service.d/*"),
              HasSubstr("After=wg-quick@wg0.service"));
}

TEST(RemedyScripts, RollingBackStartsAUnitAnewThatSomebodyHasStartedMeanwhile) {
  StandIn node("automatic-promotion", "atlas-member.sh");
  node.tool("systemctl", R"(case $* in
  *Requires*.mount) echo drbd.service ;;
  *Id,*) echo Id=drbd.service ;;
  stop* | *enable*) echo "$*" ;;
esac)");
  const std::string hand_back =
      "mount_unit=a.mount; mkdir -p $kept; echo a.mount >$kept/units; hand_back";
  const std::string starts = "-q enable --now --no-block a.mount\n";
  node.tool("mountpoint", "exit 1");
  EXPECT_EQ(node.run(hand_back), "stop a.mount drbd.service\n" + starts);
  node.tool("mountpoint", ":");
  EXPECT_EQ(node.run(hand_back), starts) << "the step failed at a volume that is busy";
}

TEST(RemedyScripts, TheFenceHandlerGetsWordsWherePacemakerWritesTimes) {
  testing_support::FakeRoot node;
  node.write("/etc/fence-peer", read_file("remedies/automatic-promotion/fence-peer").value());
  node.tool(
      "cibadmin",
      R"(echo '<node_state uname="a" in_ccm="1766" crmd="1767">'; echo '<node_state uname="b" in_ccm="0" crmd="0">')");
  node.write("/usr/lib/drbd/crm-fence-peer.sh", "#!/bin/bash\ncibadmin -Ql\n");
  EXPECT_EQ(node.said("/dev/null", "chmod +x /usr/lib/drbd/*; bash /etc/fence-peer"),
            "<node_state uname=\"a\" in_ccm=\"true\" crmd=\"online\">\n"
            "<node_state uname=\"b\" in_ccm=\"false\" crmd=\"offline\">\n");
}

TEST(RemedyScripts, TheSecondIngressSendsNothingOverAPublicNetworkAndNeedsABackendAndItsPort) {
  const Variables in_vpn{{"primary_address", "10.0.0.1"}, {"standby_address", "100.64.0.2"}};
  const auto refusal = [](const Variables& set, const std::string& tool, const std::string& does) {
    StandIn node("second-ingress", "proxy.sh", set);
    node.tool("openssl", ":");
    node.tool(tool, does);
    return node.run("certificate=/etc/os-release; can_apply; backend_scheme");
  };
  EXPECT_THAT(refusal({}, "curl", ":"), HasSubstr("would cross a public network to 192.0.2.2"));
  EXPECT_EQ(refusal({}, "ip", "printf '192.0.2.2 dev wg0 src\\n    wireguard addrgenmode\\n'"),
            "http\n");
  EXPECT_EQ(refusal(in_vpn, "curl", "case $* in *https:*) ;; *) exit 52 ;; esac"), "https\n");
  EXPECT_THAT(refusal(in_vpn, "curl", "exit 7"), HasSubstr("neither atlas nor borg answers"));
  EXPECT_THAT(refusal(in_vpn, "timeout", ":"), HasSubstr("ServiceLB"))
      << "nothing listens, yet it connects";
  EXPECT_THAT(refusal(in_vpn, "openssl", "exit 1"), HasSubstr("has expired"));
}

TEST(RemedyScripts, TheAddressKeepsTheOwnersHookAndRefusesTailscale) {
  StandIn node("second-ingress", "curie-address.sh");
  node.write("/etc/keepalived/address-is-here", "call the hoster\n");
  node.write("/dev/urandom", "chance");
  EXPECT_THAT(
      node.run("apply; cat /etc/keepalived/address-is-here /etc/keepalived/keepalived.conf"),
      AllOf(StartsWith("call the hoster"), HasSubstr("auth_type AH"),
            HasSubstr("check_unicast_src")));
  node.tool("ip", "echo ' 192.0.2.4/32 dev tailscale0 src'");
  EXPECT_THAT(node.run("can_apply"), HasSubstr("Tailscale does not carry VRRP"));
}

// Stock K3s with the nodes curie and dirac. CASES are asked first.
std::string on_stock_k3s(const std::string& script, const std::string& cases,
                         const std::string& command) {
  StandIn node("second-ingress", script, {{"entry", "traefik"}, {"second_ingress", "dirac"}});
  node.write("/var/lib/rancher/k3s/server/manifests/traefik.yaml", "kind: HelmChart\n");
  node.tool("k3s", "case $* in\n" + cases + R"(
  *'get nodes'*) printf 'curie curie True 192.0.2.4\nvps7 vps7 True 192.0.2.1\n' ;;
  *deployments,*) printf 'Deployment kube-system traefik\nService kube-system traefik TCP\n' ;;
  *'{.targetPort}'*) printf 'web 80 TCP web\nwebsecure 443 TCP websecure\n' ;;
  *'{.spec.type}') echo LoadBalancer ;;
  *svcname=traefik*) echo daemonset.apps/svclb-traefik ;;
esac)");
  return node.run(command);
}

TEST(RemedyScripts, OnlyOldChartsOfTraefikGetTheKeyThatNewOnesReject) {
  const auto values = [](const std::string& chart) {
    return on_stock_k3s("traefik.sh", "*sh/chart*) echo " + chart + " ;;",
                        "find_entries; find_traefik; chart_values");
  };
  for (const char* chart : {"traefik-39.0.7", "traefik-27.0.201_up27.0.2", ""})
    EXPECT_THAT(values(chart), HasSubstr("service:\n  type: ClusterIP")) << chart;
  for (const char* chart : {"traefik-40.0.0", "traefik-42.4.101_up42.4.1"})
    EXPECT_THAT(values(chart), HasSubstr("service:\n  spec: {type: ClusterIP}\nports:")) << chart;
}

TEST(RemedyScripts, TheSecondTraefikIsRefusedWhereItWouldNotWork) {
  const auto refusal = [](const std::string& cases) {
    return on_stock_k3s("traefik.sh", cases, "can_apply");
  };
  EXPECT_EQ(refusal(""), "");
  for (const auto& [cases, words] : std::vector<std::pair<const char*, const char*>>{
           {"*'get nodes'*) echo curie curie True ;;", "dirac is no node of K3s"},
           {"*'get nodes'*) echo curie curie Unknown ;;", "curie is not Ready"},
           {"*taints*) echo monitoring-only ;;", "does not tolerate the taint monitoring-only"},
           {"*'template.spec}') echo --certificatesresolvers.le.acme.email=a ;;", "cert-manager"},
           {"*'template.spec}') echo TRAEFIK_CERTIFICATESRESOLVERS_LE_ACME_EMAIL ;;", "by ACME"},
           {R"(*'template.spec}') echo '"persistentVolumeClaim"' ;;)", "has a volume"},
           {"*svcname=*) ;;", "other than K3s' ServiceLB"},
           {"*deployments,*) ;;", "--set entry=haproxy"},
           {"*helmcharts.*) exit 1 ;; *labels}*) echo helm.toolkit.fluxcd.io/name ;;", "Flux"},
           {R"(*helmcharts.*) exit 1 ;;
               *labels}*) echo '"objectset.rio.cattle.io/owner-name":"traefik"' ;;)",
            "K3s would undo"}})
    EXPECT_THAT(refusal(cases), AllOf(StartsWith("failed"), HasSubstr(words)));
}

TEST(RemedyScripts, TheOwnersSettingsForTraefikAreKeptAndTheLinesToAddAreNamed) {
  const auto names_lines = AllOf(StartsWith("failed"), HasSubstr("kind: DaemonSet"),
                                 HasSubstr(R"(["curie","vps7"])"), HasSubstr("{hostPort: 443}"));
  EXPECT_THAT(on_stock_k3s("traefik.sh", "*helmchartconfigs*) echo traefik ;;", "can_apply"),
              names_lines);
  EXPECT_THAT(on_stock_k3s("traefik.sh", "",
                           "printf 'kind: HelmChartConfig\\nmetadata:\\n  name: traefik\\n' "
                           ">$manifests/mine.yml; can_apply"),
              AllOf(names_lines, HasSubstr("manifests/mine.yml")));
}

TEST(RemedyScripts, DnsBecomesLocalOnlyWhenEveryNodeHasItsOwn) {
  const auto after_look = [](const std::string& copy, const std::string& policy) {
    testing_support::FakeRoot node;
    const std::string program = read_file("remedies/second-ingress/node-dns").value();
    node.write("/etc/node-dns", program.substr(0, program.rfind("pause_s=4\nwhile")));
    node.tool("k3s", fmt::format(R"(case $* in
  *range*) printf '%s\n' Deployment,a/2 '{}' Service,,,{} ;;
  *'patch service'*) echo "$*" | grep -o 'Local\|Cluster' >&3 ;;
  *apply*) cat; echo copies >&3 ;;
esac)",
                                 copy, policy));
    return node.said("/dev/null", ". /etc/node-dns; look 3>&1 </dev/null");
  };
  EXPECT_EQ(after_look("DaemonSet,,a/2,,4,3,4", "Cluster"), "CoreDNS is Ready on 3 of 4 nodes\n");
  EXPECT_EQ(after_look("DaemonSet,,a/2,,4,4,4", "Cluster"), "Local\n");
  EXPECT_EQ(after_look("DaemonSet,,a/2,,4,4,4", "Local"), "");
  EXPECT_THAT(after_look("DaemonSet,,a/1,,4,4,4", "Local"), StartsWith("copies"));
  EXPECT_THAT(after_look("", "Local"), StartsWith("Cluster\ncopies")) << "somebody deleted it";
}

TEST(RemedyScripts, ThePodIsUnpinnedAndRollingBackKeepsANewerImage) {
  StandIn node("pod-follows-volume", "mover.sh");
  node.tool("k3s", R"(case $* in
  *'-o name') echo deployment.apps/cloud ;;
  *' patch '*) echo "$*" ;;
  *nodeSelector*) echo '{"kubernetes.io/hostname":"atlas"}' ;;
  *strategy*) echo '{"type":"RollingUpdate"}' ;;
esac)");
  EXPECT_THAT(node.run("apply"), HasSubstr("\"kubernetes.io/hostname\": null"));
  EXPECT_THAT(node.run("undo"),
              AllOf(HasSubstr("{\"kubernetes.io/hostname\":\"atlas\"}"), HasSubstr("RollingUpdate"),
                    Not(HasSubstr("image")), Not(HasSubstr("rollout"))));
}

TEST(RemedyScripts, AStepThatReplacesThePodEndsWhenTheNewOneIsReady) {
  StandIn node("pod-follows-volume", "mover.sh");
  node.tool("sleep", "echo waits >&2");
  node.tool("k3s", R"(case $* in
  *'-o name') echo deployment.apps/cloud ;;
  *' patch '*) : >"$0.starting" ;;
  *'rollout status'*) ! rm "$0.starting" 2>/dev/null ;;
esac)");
  EXPECT_EQ(node.run("apply 2>&1"), "waits\n");
  EXPECT_EQ(node.run("undo 2>&1"), "waits\n");
}

TEST(RemedyScripts, ChangeEveryWorkloadByNameUnlessSomethingWouldUndoIt) {
  StandIn node("pod-follows-volume", "mover.sh",
               {{"workloads",
                 "a:statefulset/web:1:app=web,tier=x@b:statefulset/db:1:app=db@a:cronjob/scan:1:"},
                {"managed_by", "application/cd/home"}});
  node.tool("k3s", R"(case $* in *strategy*) exit 1 ;; *' patch '*) echo "$4 $6" ;; esac)");
  EXPECT_THAT(node.run("can_apply"), HasSubstr("application/cd/home would undo this step"));
  EXPECT_EQ(node.run("apply"), "a statefulset/web\nb statefulset/db\n");
  EXPECT_THAT(node.run("cat /etc/systemd/system/pod-mover.service"),
              HasSubstr("pod-mover a app=web,tier=x b app=db\n"));
  EXPECT_EQ(node.run("undo"), "a statefulset/web\nb statefulset/db\n");
}

TEST(RemedyScripts, RefuseAVolumeThatIsBoundToThePrimary) {
  const auto answer_for = [](const std::string& nodes) {
    StandIn node("pod-follows-volume", "mover.sh");
    node.tool("k3s", "nodes='" + nodes + R"('; case $* in
  *'-o name') echo deployment.apps/cloud ;;
  *claimName* | *volumeName*) echo data ;;
  *'persistentvolume data'*) echo "kubernetes.io/hostname [$nodes]" ;;
esac)");
    return node.run("can_apply; echo ready");
  };
  EXPECT_THAT(answer_for(R"("atlas")"), HasSubstr("cannot be used on borg"));
  EXPECT_EQ(answer_for(R"("atlas","borg")"), "ready\n");
}

TEST(RemedyScripts, DoNotStopAUnitWhilePodsWouldKeepTheVolume) {
  const StandIn node("durable-uploads", "pause-service.sh",
                     {{"workloads", "b:statefulset/db:1:app=db"}});
  EXPECT_THAT(node.run("pods=; can_apply"), HasSubstr("pods use the volume too"));
  EXPECT_EQ(node.run("pods= workloads=none; can_apply; echo ready"), "ready\n");
}

TEST(RemedyScripts, StartThePodAgainOnTheNodeThatHasItsVolume) {
  const auto commands_with = [](const std::string& label) {
    StandIn node("durable-uploads", "pause-service.sh");
    node.tool("k3s", "label=" + label + R"(; case $* in
  *'get nodes'*'metadata.name!=atlas'*) echo node/borg ;;
  *'-o name') echo deployment.apps/cloud ;;
  *nodeName*) echo atlas ;;
  *nodeSelector.volume*) echo "$label" ;;
  *Ready*) echo True ;;
  *cordon*) echo "$5 $6" >&2 ;;
  *scale*) echo "$7" >&2 ;;
esac)");
    node.tool("systemd-run", "echo armed >&2");
    return node.run("{ apply; undo; } 2>&1");
  };
  EXPECT_EQ(commands_with(""),
            "--replicas=0\narmed\ncordon node/borg\n--replicas=1\nuncordon node/borg\n");
  EXPECT_EQ(commands_with("cloud"), "--replicas=0\n--replicas=1\n");
}

TEST(RemedyScripts, ResumeOnlyTheCronJobsThatTheyHaveSuspended) {
  StandIn node("durable-uploads", "pause-service.sh",
               {{"workloads", "a:cronjob/owners:1:@a:cronjob/ours:1:"}});
  node.tool("k3s", R"(case $* in
  *'get cronjob/owners'*) echo true ;;
  *'get cronjob/ours'*) cat /etc/ours 2>/dev/null || echo false ;;
  *patch*'"suspend": true'*) echo true >/etc/ours ;;
  *patch*) echo "$*" >&2 ;;
esac)");
  EXPECT_THAT(node.run("{ apply; apply; undo; } 2>&1"),
              AllOf(HasSubstr("cronjob/ours"), Not(HasSubstr("cronjob/owners"))));
}

TEST(RemedyScripts, OpenTheNodesAgainEvenIfTheyAreKilled) {
  StandIn node("pod-follows-volume", "mover.sh");
  node.tool("k3s", R"(case $* in
  *'get nodes'*) echo node/borg ;;
  *nodeName*) echo atlas ;;
  *'-o name') echo deployment.apps/cloud ;;
  *cordon*) echo "$*" | grep -o '[a-z]*cordon.*' >&3 ;;
esac)");
  node.tool("systemd-run", R"(until [ "$1" = sh ]; do shift; done; "$@" &)");
  EXPECT_EQ(
      node.run(
          R"(roll_all_back() { kill -KILL "$shell"; }; { undo || true; } 3>&1 >/dev/null 2>&1 | cat)"),
      "cordon node/borg\nuncordon node/borg\n");
}

// What one round of pod-mover changes. borg gets the volume just after the nodes were listed.
std::string moves_after(const std::string& listed, const std::string& holder = "") {
  testing_support::FakeRoot node;
  node.write("/var/run/pod-mover.holder", holder);
  node.write("/etc/pod-mover", read_file("remedies/pod-follows-volume/pod-mover").value());
  node.tool("sleep", R"([ $1 = 1 ] || mkdir "$0.once" 2>/dev/null)");
  node.tool("k3s", "listed='" + listed + "'\n" + R"(case $* in
  *watch=1*resourceVersion=41*)
    echo '{"type":"MODIFIED","object":{"kind":"Node","metadata":{"name":"atlas"}}}'
    echo '{"type":"ADDED","object":{"kind":"Node","metadata":{"name":"borg","uid":"1"}}}' ;;
  *watch*) ;;
  *--raw*) echo '{"metadata":{"resourceVersion":"41"},"items":[{"metadata":{"resourceVersion":"7"}}]}' ;;
  *'get nodes'*) echo "$listed" ;;
  *'label nodes'*) ! mkdir "$0.fails-once" 2>/dev/null && echo "unlabel all but ${8#*!=}" ;;
  *'label node'*) echo "unlabel $7" ;;
  *delete*) kept=${10%,*}; echo "end pods but on ${kept#*!=}" ;;
esac)");
  return node.said("/dev/null", "sh /etc/pod-mover default app=cloud");
}

TEST(PodMover, FollowsAVolumeThatMovesBeforeItsWatchHasBegun) {
  const std::string to_borg = "unlabel all but borg\nend pods but on borg\n";
  EXPECT_EQ(moves_after(""), to_borg);
  EXPECT_EQ(moves_after("atlas Ready"), "end pods but on atlas\n" + to_borg)
      << "atlas is dead, which Kubernetes does not know yet; borg must keep its label";
  EXPECT_EQ(moves_after("atlas NotReady\nborg Ready"),
            "unlabel atlas\nend pods but on borg\n" + to_borg);
}

TEST(PodMover, FollowsAVolumeThatMovedBetweenTwoWatches) {
  const std::string to_borg = "unlabel all but borg\nend pods but on borg\n";
  EXPECT_EQ(moves_after("atlas Ready\nborg Ready", "atlas\n"), to_borg + to_borg);
  EXPECT_EQ(moves_after("atlas Ready\nborg Ready"), to_borg)
      << "it is not known which is the new one";
}

TEST(RemedyScripts, RefuseToSwitchOffAVirusScanOrDockersRules) {
  StandIn node("durable-uploads", "atlas-flush.sh");
  node.tool("pgrep", "echo 7");
  node.write("/proc/7/environ", "POSTPROCESSING_STEPS=delay");
  const std::string published =
      "echo '-A DOCKER -p tcp --dport 9200 -j DNAT'; echo -A DOCKER-USER ";
  node.tool("iptables-save", published + "-j RETURN");
  EXPECT_EQ(node.run("pods=; still_holds"), "");
  node.tool("iptables-save", published + "-i eth0 -j DROP");
  EXPECT_THAT(node.run("pods=; still_holds"), HasSubstr("past the rules in DOCKER-USER"));
  node.write("/proc/7/environ", "POSTPROCESSING_STEPS=delay,virusscan");
  EXPECT_THAT(node.run("still_holds"), HasSubstr("postprocessing has virusscan,"));
  node.write("/proc/7/environ", "OC_CONFIG_DIR=/config");
  node.write("/proc/7/root/config/postprocessing.yaml",
             "postprocessing:\n  steps:\n  - policies\n");
  EXPECT_THAT(node.run("still_holds"), HasSubstr("postprocessing has policies,"));
}

TEST(RemedyScripts, AConditionIsUnknownWhileKubernetesDoesNotAnswer) {
  for (const auto& [remedy, file] : {std::pair("durable-uploads", "curie-service.sh"),
                                     {"durable-uploads", "pod-ways.sh"},
                                     {"pod-follows-volume", "mover.sh"},
                                     {"second-ingress", "traefik.sh"}}) {
    StandIn node(remedy, file, {{"workloads", "a:deployment/b:1:app=b"}, {"entry", "traefik"}});
    EXPECT_THAT(node.run("verify_record"), HasSubstr(".sh broken ")) << file;
    node.tool("k3s", "echo connection refused >&2; exit 1");
    EXPECT_THAT(node.run("verify_record"), HasSubstr(".sh unknown connection refused")) << file;
  }
}

}  // namespace
}  // namespace ernstfall::remedy_test

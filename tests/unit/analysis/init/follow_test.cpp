// follow_test: `init` follows the service to its volumes, or asks.
#include <gmock/gmock.h>

#include "harness/analysis/init/draft.h"
#include "harness/foundation/core/lists.h"
#include "tests/unit/analysis/init/survey_testing.h"

namespace ernstfall {
namespace {

using testing::AllOf;
using testing::Contains;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::Not;

// Both nodes run three resources, of which `photos` is the largest. `one` has them mounted.
std::vector<SurveyedNode> pair_with(
    const std::string& more, const std::string& mounts =
                                 "/dev/drbd1 /srv/mail\n/dev/drbd2 /srv/index\n/dev/mapper/open "
                                 "/srv/photos\n/dev/mapper/open /opt/bound\n") {
  std::vector<SurveyedNode> nodes;
  for (const std::string name : {"one", "two"}) {
    std::string files = "== resources\n";
    std::string state = "== events2\n";
    int minor = 0;
    for (const char* resource : {"mail", "index", "photos"}) {
      ++minor;
      files += fmt::format("resource {} {{ on one {{ node-id 0; }} on two {{ node-id 1; }} }}\n",
                           resource);
      state += fmt::format(
          "exists resource name:{0} role:{1}\nexists device name:{0} volume:0 minor:{2} "
          "disk:UpToDate size:{2}\n",
          resource, name == "one" ? "Primary" : "Secondary", minor);
    }
    const std::string said = fmt::format(
        "== name\n{}\n{}{}exists -\n== volumes\n{}== devices-below\n/dev/drbd1 drbd1\n/dev/drbd2 "
        "drbd2\n/dev/mapper/open drbd3\n{}== end\n",
        name, files, state, name == "one" ? mounts : "", more);
    nodes.push_back(surveyed_by(parse_ssh_target(name + ".example").value(), said));
  }
  return nodes;
}

// The cloud is at /files of the second host, with `volumes`.
std::string kubernetes(const std::string& volumes) {
  return R"(== ingresses
{"items":[{"metadata":{"namespace":"a"},"spec":{"tls":[{}],"rules":[{"host":"chat.example","http":{"paths":[{"backend":{"service":{"name":"chat"}}}]}},{"host":"home.example","http":{"paths":[{"path":"/","backend":{"service":{"name":"chat"}}},{"path":"/files","backend":{"service":{"name":"cloud"}}}]}}]}}]}
== services
{"items":[{"metadata":{"name":"chat","namespace":"a"},"spec":{"selector":{"app":"chat"}}},{"metadata":{"name":"cloud","namespace":"a"},"spec":{"selector":{"app":"cloud"}}}]}
== claims
{"items":[{"metadata":{"name":"local","namespace":"a"},"spec":{"volumeName":"v1"}},{"metadata":{"name":"csi","namespace":"a"},"spec":{"volumeName":"v2"}}]}
== persistent-volumes
{"items":[{"metadata":{"name":"v1"},"spec":{"local":{"path":"/srv/index/cloud"}}},{"metadata":{"name":"v2"},"spec":{"csi":{"volumeHandle":"index"}}}]}
== pods
{"items":[{"metadata":{"namespace":"a","labels":{"app":"chat"}},"spec":{"volumes":[{"hostPath":{"path":"/srv/mail"}}]}},{"metadata":{"namespace":"a","labels":{"app":"cloud"}},"spec":{"volumes":[)" +
         volumes + "]}}]}\n";
}
const char* const kCloud = "https://home.example/files/";

// Through the file, as its owner gets it.
Result<Cluster> drafted(const std::vector<SurveyedNode>& nodes, DraftChoice choice) {
  choice.name = "home";
  ERNSTFALL_TRY(const Draft draft, draft_cluster(nodes, choice));
  return parse_cluster(draft_text(draft, "2026-12-26"), "home.yaml");
}

std::vector<std::string> commands(const std::vector<OperatorStep>& steps) {
  return pluck(steps, [](const OperatorStep& step) { return join(step.run, " "); });
}

TEST(Follow, FromTheUrlThroughClaimsAndBindMountsToEachResource) {
  const Cluster cluster =
      drafted(
          pair_with(kubernetes(
              R"({"persistentVolumeClaim":{"claimName":"local"}},{"hostPath":{"path":"/opt/bound/x"}})")),
          {.url = kCloud})
          .value();
  EXPECT_EQ(cluster.service->pods->selector, "app=cloud");
  EXPECT_EQ(cluster.drbd->resource + " " + cluster.drbd->mount, "photos /srv/photos");
  EXPECT_THAT(pluck(cluster.drbd->also, &FurtherResource::mount), ElementsAre("/srv/index"));
  EXPECT_THAT(commands(cluster.runbook->steps),
              ElementsAre("drbdadm primary photos", "mount /dev/mapper/open /srv/photos",
                          "drbdadm primary index", "mount /dev/drbd2 /srv/index"));
}

TEST(Follow, AUnitToTheMountThatItNeeds) {
  const auto nodes = pair_with(
      "== listeners\n443 web.service *\n== needs\nweb.service -.mount / srv-index.mount\n");
  EXPECT_EQ(drafted(nodes, {.url = kCloud}).value().drbd->resource, "index");
}

TEST(Follow, ACsiVolumeIsLeftToTheKubelet) {
  const Cluster cluster =
      drafted(pair_with(kubernetes(R"({"persistentVolumeClaim":{"claimName":"csi"}})"),
                        "/dev/drbd2 /var/lib/kubelet/pods/1f/volumes/kubernetes.io~csi/v2/mount\n"),
              {.url = kCloud})
          .value();
  EXPECT_EQ(cluster.drbd->resource + cluster.drbd->mount, "index");
  EXPECT_THAT(commands(cluster.runbook->steps),
              ElementsAre(HasSubstr("kubectl taint node {primary}")));
}

TEST(Follow, WhatIsAmbiguousIsListedWithItsOption) {
  EXPECT_THAT(drafted(pair_with(""), {}).error().what,
              AllOf(HasSubstr("--resource mail  (/srv/mail)"), HasSubstr("--resource photos")));
  EXPECT_EQ(drafted(pair_with(""), {.resources = {"index"}}).value().drbd->mount, "/srv/index");
  EXPECT_THAT(drafted(pair_with(""), {.resources = {"indx"}}).error().what,
              HasSubstr("--resource index"));
  EXPECT_THAT(
      drafted(pair_with(kubernetes("")), {}).error().what,
      AllOf(HasSubstr("--url https://chat.example/"), HasSubstr(std::string("--url ") + kCloud)));
}

TEST(Follow, CredentialsAreOnlyForAUrlThatWasGiven) {
  DraftChoice choice{.user = "probe",
                     .password = {SecretRef::Kind::file, "/secret"},
                     .resources = {"photos"},
                     .clouds = {kCloud}};
  const ServiceConfig assumed = drafted(pair_with(kubernetes("")), choice).value().service.value();
  EXPECT_EQ(assumed.url + assumed.user + assumed.password.name, kCloud);
  choice.url = kCloud;
  EXPECT_EQ(drafted(pair_with(kubernetes("")), choice).value().service->user, "probe");
}

TEST(Follow, NeitherDockersDaemonNorPacemakerIsTheService) {
  for (const std::string unit : {"docker.service", "pacemaker.service"})
    EXPECT_TRUE(drafted(pair_with("== listeners\n9200 " + unit + " *\n"),
                        {.url = kCloud, .resources = {"photos"}})
                    .value()
                    .service->units.empty());
}

std::string container(const std::string& name, const std::string& source,
                      const std::string& labels) {
  return fmt::format(
      R"([{{"Name": "/{}", "State": {{"Running": true}}, "Mounts": [{{"Source": "{}"}}], "Config": {{"Labels": {{{}}}}}}}])"
      "\n",
      name, source, labels);
}
// Only the Primary has them. Both nodes run nginx.
Cluster with_containers(const std::string& sections) {
  auto nodes =
      pair_with("== listeners\n443 nginx.service *\n9200 docker.service 127.0.0.1\n" + sections);
  for (const char* list : {"docker-containers", "podman-containers"})
    nodes.back().sections.erase(list);
  return drafted(nodes, {.url = kCloud, .resources = {"mail"}}).value();
}

TEST(Follow, AComposeProjectMovesWithTheVolumeBehindItsNamedVolume) {
  const std::string labels =
      R"("com.docker.compose.project": "home", "com.docker.compose.project.working_dir": "/opt", )"
      R"("com.docker.compose.project.config_files": "a.yml", "com.docker.compose.service": )";
  const Cluster cluster = with_containers(
      "== docker-compose\ndocker compose\n== docker-places\n/srv/mail /volumes/x/_data\n== "
      "docker-containers\n" +
      container("home-cloud-1", "/volumes/x/_data", labels + "\"cloud\"") +
      container("home-proxy-1", "/etc", labels + "\"proxy\"") +
      container("other", "/srv/mailbox", ""));
  const std::string compose =
      "env --chdir=/opt docker compose --project-name home --file /opt/a.yml ";
  const Runbook runbook = cluster.runbook.value_or(Runbook());
  EXPECT_THAT(commands(runbook.steps),
              ElementsAre(HasSubstr("stop docker home-cloud-1"), "drbdadm primary mail",
                          "mount /dev/drbd1 /srv/mail", compose + "up --detach cloud proxy"));
  EXPECT_EQ(commands(runbook.restore).at(0), compose + "stop cloud proxy");
  EXPECT_THAT(commands(runbook.repair), ElementsAre("docker restart home-cloud-1"));
}

TEST(Follow, ComposeIsCalledWhereItsProjectReallyIs) {
  const auto start = [](const std::string& engine, const char* file, const char* lost = "") {
    const std::string labels =
        fmt::format(R"("{0}": "home", "{0}.working_dir": "/opt/cloud", "{0}.config_files": "{1}")",
                    "com.docker.compose.project", file);
    const Cluster cluster = with_containers(
        fmt::format("== {0}-compose\n{0}-compose\n== {0}-lost-folders\n{1}\n== {0}-containers\n",
                    engine, lost) +
        container("cloud", "/srv/mail", labels));
    return commands(cluster.runbook.value_or(Runbook()).steps).back();
  };
  EXPECT_THAT(start("docker", "/etc/a.yml"),
              HasSubstr("--project-directory /opt/cloud --file /etc/a.yml"));
  EXPECT_THAT(start("podman", "cloud/a.yml,b.yml"),
              HasSubstr("home --file /opt/cloud/a.yml --file /opt/b.yml"));
  EXPECT_EQ(start("docker", "a.yml", "/opt/cloud"), "docker start cloud");
}

TEST(Follow, AContainerOfSystemdIsLeftToIt) {
  const Runbook runbook = with_containers("== podman-containers\n" +
                                          container("cloud", "/srv/mail/data",
                                                    R"("PODMAN_SYSTEMD_UNIT": "cloud.service")"))
                              .runbook.value_or(Runbook());
  EXPECT_THAT(commands(runbook.steps),
              AllOf(Contains("systemctl start cloud.service"), Not(Contains(HasSubstr("podman")))));
  EXPECT_THAT(commands(runbook.repair), ElementsAre("systemctl restart cloud.service"));
}

TEST(Follow, AUnitOnTheVolumeStaysTheServiceBesideAContainer) {
  const Cluster cluster =
      with_containers("== volume-users\n/srv/mail nginx.service\n== docker-containers\n" +
                      container("db", "/srv/mail/db", ""));
  EXPECT_FALSE(cluster.serves_from_containers());
  EXPECT_THAT(commands(cluster.runbook.value_or(Runbook()).restore),
              AllOf(Contains("docker stop db"), Contains("docker start db")));
}

TEST(Follow, AManagerIsAskedAndNotRaced) {
  for (const auto& [said, command] :
       {std::pair{"drbd-reactor\n== promoters\nweb photos\nother mail\n",
                  "drbd-reactorctl evict web"},
        {"pacemaker\n", "crm_standby --update on"}})
    EXPECT_THAT(
        commands(drafted(pair_with(std::string("== managers\n") + said), {.resources = {"photos"}})
                     .value()
                     .runbook->restore),
        AllOf(Contains(command), Not(Contains(HasSubstr("drbdadm"))),
              Not(Contains(HasSubstr("other")))));
}

// A hand-written cloud, its database in another namespace, a job, and two programs that see the whole host.
const char* const kWorkloads = R"j(== services
{"items":[{"metadata":{"name":"cloud","namespace":"a"},"spec":{"selector":{"app":"cloud"}}}]}
== pods
{"items":[
 {"metadata":{"namespace":"b","ownerReferences":[{"kind":"StatefulSet","name":"db"}]},"spec":{"nodeName":"one.lan","volumes":[{"hostPath":{"path":"/opt/bound/db"}}]}},
 {"metadata":{"namespace":"a","labels":{"app":"cloud"},"ownerReferences":[{"kind":"ReplicaSet","name":"my-web-7c9"}]},"spec":{"volumes":[{"hostPath":{"path":"/srv/photos"}}]}},
 {"metadata":{"namespace":"a","name":"ended"},"status":{"phase":"Succeeded"},"spec":{"volumes":[{"hostPath":{"path":"/srv/photos"}}]}},
 {"metadata":{"namespace":"c","ownerReferences":[{"kind":"DaemonSet","name":"backup"}]},"spec":{"volumes":[{"hostPath":{"path":"/srv"}}]}},
 {"metadata":{"namespace":"c","name":"exporter"},"spec":{"containers":[{"volumeMounts":[{"name":"r","mountPropagation":"HostToContainer"}]}],"volumes":[{"name":"r","hostPath":{"path":"/"}}]}}]}
== deployments
{"items":[{"metadata":{"name":"my-web","namespace":"a"},"spec":{"replicas":2,"selector":{"matchLabels":{"app":"cloud"}}}}]}
== statefulsets
{"items":[{"metadata":{"name":"db","namespace":"b","labels":{"helm.toolkit.fluxcd.io/name":"pg","helm.toolkit.fluxcd.io/namespace":"flux"}},"spec":{"selector":{"matchLabels":{"app":"db"}}}}]}
== cronjobs
{"items":[{"metadata":{"name":"scan","namespace":"a"},"spec":{"jobTemplate":{"spec":{"template":{"spec":{"volumes":[{"hostPath":{"path":"/srv/photos"}}]}}}}}}]}
== applications
{"items":[{"metadata":{"name":"home","namespace":"cd"},"spec":{"syncPolicy":{"automated":{"selfHeal":true}}},"status":{"resources":[{"kind":"Deployment","namespace":"a","name":"my-web"}]}}]}
)j";
const char* const kTraefikRoute = R"j(== traefik-routes
{"items":[{"metadata":{"namespace":"a"},"spec":{"tls":{},"routes":[{"match":"Host(`home.example`) && PathPrefix(`/files`) && !PathPrefix(`/x`)","services":[{"name":"cloud"}]}]}}]}
)j";
const char* const kGatewayRoute = R"j(== gateways
{"items":[{"metadata":{"name":"in","namespace":"edge"},"spec":{"listeners":[{"protocol":"HTTPS","hostname":"home.example"}]}}]}
== http-routes
{"items":[{"metadata":{"namespace":"edge"},"spec":{"parentRefs":[{"name":"in"}],"rules":[{"matches":[{"path":{"value":"/files"}}],"backendRefs":[{"name":"cloud","namespace":"a"}]}]}}]}
)j";

TEST(Follow, TheRoutesOfTraefikAndOfAGatewayAndSaysIfThereIsNone) {
  for (const std::string route : {kTraefikRoute, kGatewayRoute}) {
    const ServiceConfig service =
        drafted(pair_with(route + kWorkloads), {}).value().service.value();
    EXPECT_EQ(service.url + " " + service.pods.value().selector,
              std::string(kCloud) + " app=cloud");
  }
  const Draft draft =
      draft_cluster(pair_with(kWorkloads), {.url = kCloud, .resources = {"photos"}}).value();
  EXPECT_THAT(draft.notes.at("service.units"), HasSubstr("not found"));
  EXPECT_EQ(draft.cluster.workloads.size(), 3U);
}

TEST(Follow, EveryPodOnTheVolumeToItsOwnerAndItsManager) {
  const auto nodes = pair_with(std::string(kTraefikRoute) + kWorkloads);
  const Cluster cluster =
      parse_cluster(dump_cluster(drafted(nodes, {}).value()), "copy.yaml").value();
  EXPECT_THAT(pluck(cluster.workloads, &Workload::name),
              ElementsAre("deployment/my-web", "statefulset/db", "cronjob/scan"));
  EXPECT_EQ(join(pluck(cluster.runbook->restore, &OperatorStep::name), ", "),
            "wait until {primary} is Ready, allow pods on {primary}, "
            "suspend application/cd/home, suspend helmrelease/flux/pg, end "
            "cronjob/scan, wait for the last job of cronjob/scan, "
            "end deployment/my-web, wait for the end of deployment/my-web, end statefulset/db, "
            "wait for the end of statefulset/db, "
            "unmount on {standby}, demote {standby}, forget failed starts, "
            "promote {primary}, mount on {primary}, "
            "keep pods off {standby}, start "
            "cronjob/scan, start statefulset/db, "
            "start deployment/my-web, resume application/cd/home, resume helmrelease/flux/pg, "
            "wait for a node for the pod of deployment/my-web, "
            "wait for a node for the pod of statefulset/db, allow pods on {standby}");
  EXPECT_THAT(commands(cluster.runbook->repair),
              Contains("kubectl scale deployment/my-web --namespace a --replicas=2"));
  EXPECT_THAT(commands(cluster.runbook->steps),
              Contains(HasSubstr("app=db --field-selector=spec.nodeName={primary} --force")));
  EXPECT_EQ(cluster.nodes.front().kubernetes_name, "one.lan");
  EXPECT_THAT(draft_cluster(nodes, {}).value().notes.at("workloads"),
              AllOf(HasSubstr("daemonset/backup in c holds the volume"), Not(HasSubstr("exporter")),
                    Not(HasSubstr("ended"))));
}

TEST(Follow, NoParentOfAManagerUndoesItsSuspension) {
  std::string lists = std::string(kTraefikRoute) + kWorkloads;
  lists.insert(lists.find(R"("namespace":"cd")"),
               R"("ownerReferences":[{"kind":"ApplicationSet","name":"all"}],)");
  EXPECT_THAT(draft_cluster(pair_with(lists), {}).value().notes.at("workloads"),
              HasSubstr("preservedFields"));
  lists += R"(== application-sets
{"items":[{"metadata":{"name":"all","namespace":"cd"},"spec":{"preservedFields":{"annotations":["argocd.argoproj.io/skip-reconcile"]}}}]}
)";
  EXPECT_THAT(commands(drafted(pair_with(lists), {}).value().runbook->restore),
              AllOf(Contains(HasSubstr("skip-reconcile=true")),
                    Contains(HasSubstr("--field-manager=flux-client-side-apply"))));
}

TEST(Follow, AUnitOnTheVolumeMovesWithItOrIsTheClientsService) {
  const auto nodes = pair_with(
      "== volume-users\n/srv/photos nfs-server.service\n/srv/photos ssh.service\n/srv/mail "
      "imap.service\n");
  DraftChoice choice{.resources = {"photos"}};
  EXPECT_THAT(draft_cluster(nodes, choice).value().notes.at("service"), HasSubstr("none found"));
  EXPECT_EQ(commands(drafted(nodes, choice).value().runbook->restore).at(0),
            "systemctl stop nfs-server.service");
  choice.client = {"folder", "/mnt/photos"};
  const Cluster cluster =
      parse_cluster(dump_cluster(drafted(nodes, choice).value()), "copy.yaml").value();
  EXPECT_EQ(cluster.service->client, choice.client);
  EXPECT_THAT(cluster.service->units, ElementsAre("nfs-server.service"));
}

}  // namespace
}  // namespace ernstfall

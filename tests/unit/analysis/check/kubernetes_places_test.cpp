// kubernetes_places_test: where Kubernetes keeps its files, by what K3s, RKE2 and kubeadm were told.
#include <gmock/gmock.h>

#include <random>

#include "tests/mocks/fake_root.h"

namespace ernstfall {
namespace {

using testing_support::FakeRoot;

std::string places(const FakeRoot& root) {
  return root.said("harness/foundation/node_scripts/kubernetes.sh",
                   "find_kubernetes; echo \"$kubernetes $kubernetes_data $kubeconfig "
                   "$kubernetes_snapshots $kubernetes_server\"");
}

TEST(KubernetesPlaces, AreTheDefaultsWithoutAWord) {
  FakeRoot root;
  EXPECT_EQ(places(root), "  /etc/kubernetes/admin.conf  \n");
  root.write("/etc/kubernetes/kubelet.conf", "");
  EXPECT_EQ(places(root), "kubeadm  /etc/kubernetes/admin.conf  \n");
  root.write("/var/lib/rancher/rke2/agent/x", "");
  EXPECT_EQ(places(root),
            "rke2 /var/lib/rancher/rke2 /etc/rancher/rke2/rke2.yaml "
            "/var/lib/rancher/rke2/server/db/snapshots \n");
  root.write("/etc/rancher/k3s/k3s.yaml", "");
  EXPECT_EQ(places(root),
            "k3s /var/lib/rancher/k3s /etc/rancher/k3s/k3s.yaml "
            "/var/lib/rancher/k3s/server/db/snapshots \n");
}

TEST(KubernetesPlaces, AreReadFromAUnitAsK3sInstallsIt) {
  FakeRoot root;
  root.write(
      "/etc/systemd/system/k3s.service",
      "[Service]\nEnvironmentFile=-/etc/default/%N\n"
      "EnvironmentFile=-/etc/systemd/system/k3s.service.env\n"
      "ExecStart=/usr/local/bin/k3s \\\n    server \\\n\t'--data-dir' \\\n\t'/opt/my k3s' \\\n"
      "# not this: --data-dir /opt/no\n\t'--cluster-init' \\\n\t'-o=/srv/key' \\\n\n");
  root.write("/etc/systemd/system/k3s.service.env",
             "K3S_TOKEN='secret'\nK3S_KUBECONFIG_OUTPUT='/srv/other'\n");
  EXPECT_EQ(places(root), "k3s /opt/my k3s /srv/key /opt/my k3s/server/db/snapshots yes\n");
  root.write("/etc/systemd/system/k3s.service.d/10.conf",
             "[Service]\nExecStart=\nExecStart=/usr/local/bin/k3s server "
             "$MORE\nEnvironment=\"MORE=-d /opt/k3s\"\n");
  EXPECT_EQ(places(root), "k3s /opt/k3s /srv/other /opt/k3s/server/db/snapshots yes\n");
}

TEST(KubernetesPlaces, AreReadFromAnyConfigurationFile) {
  FakeRoot root;
  root.write("/etc/rancher/k3s/config.yaml", "write-kubeconfig: /srv/key\n");
  EXPECT_EQ(places(root),
            "k3s /var/lib/rancher/k3s /srv/key /var/lib/rancher/k3s/server/db/snapshots \n");
  root.remove("/etc/rancher/k3s");
  root.write("/etc/rancher/rke2/config.yaml",
             "# data-dir: /opt/no\n\"data-dir\": /opt/one  # the big disk\ntoken: secret\n"
             "kube-controller-manager-arg:\n  - node-monitor-grace-period=20s\n"
             "  - \"bind-address=0.0.0.0\"\n"
             "kubelet-arg: [\"node-status-update-frequency=4s\", v=2]\n");
  root.write("/etc/rancher/rke2/config.yaml.d/20.yaml", "data-dir: '/opt/two'\n");
  root.write("/etc/rancher/rke2/config.yaml.d/10.yml",
             "data-dir: /opt/ten\netcd-snapshot-dir: /srv/backup/\nkubelet-arg+: v=3\n"
             "kube-controller-manager-arg: profiling=false\n");
  EXPECT_EQ(places(root), "rke2 /opt/two /etc/rancher/rke2/rke2.yaml /srv/backup \n");
  const std::string settings = root.said("harness/foundation/node_scripts/kubernetes.sh",
                                         "find_kubernetes; echo \"$kubernetes_settings\" | sort");
  EXPECT_EQ(settings,
            "data-dir=/opt/two\netcd-snapshot-dir=/srv/backup/\n"
            "kube-controller-manager-arg=profiling=false\n"
            "kubelet-arg=node-status-update-frequency=4s\nkubelet-arg=v=2\nkubelet-arg=v=3\n")
      << "and nothing secret";
  root.write("/etc/default/rke2-server", "RKE2_CONFIG_FILE=/srv/rke2.yaml\n");
  root.write(
      "/usr/local/lib/systemd/system/rke2-server.service",
      "EnvironmentFile=-/etc/default/%N\nExecStart=/usr/local/bin/rke2 server -c /srv/not.yaml\n");
  root.write("/srv/rke2.yaml", "write-kubeconfig: /srv/key\n");
  EXPECT_EQ(places(root),
            "rke2 /var/lib/rancher/rke2 /srv/key /var/lib/rancher/rke2/server/db/snapshots yes\n");
}

// In any way that K3s takes it, from any of its sources: the one that counts is found.
TEST(KubernetesPlaces, FollowTheOrderOfK3s) {
  std::mt19937 random(35);
  const auto any_of = [&random](const std::vector<std::string>& all) {
    return all[random() % all.size()];
  };
  for (int round = 0; round < 60; ++round) {
    FakeRoot root;
    std::string expected = "/var/lib/rancher/k3s";
    const auto said = [&](int source) {
      if (random() % 2 == 0) return std::string();
      return expected = "/opt/" + std::to_string(source);
    };
    const std::string by_variable = said(0);
    const std::string by_config = said(1);
    const std::string by_more = said(2);
    const std::string by_argument = said(3);
    const std::string quote = any_of({"", "'", "\""});
    const auto quoted = [&quote](const std::string& text) { return quote + text + quote; };
    root.write("/etc/default/k3s",
               by_variable.empty() ? "" : "K3S_DATA_DIR=" + quoted(by_variable));
    const auto yaml = [&](const std::string& value) {
      return any_of({"", "---\n", "# data-dir: /no\n"}) + any_of({"", "debug: true\n"}) +
             (value.empty() ? ""
                            : any_of({"data-dir: ", "d: ", "'data-dir':   "}) + quoted(value)) +
             any_of({"", "\n", " # why\n", "\ntoken: data-dir\n"});
    };
    root.write("/etc/rancher/k3s/config.yaml", yaml(by_config));
    root.write("/etc/rancher/k3s/config.yaml.d/a.yaml", yaml(by_more));
    root.write("/etc/systemd/system/k3s.service",
               "[Service]\nEnvironmentFile=-/etc/default/k3s\nExecStart=" + any_of({"", "-"}) +
                   "/usr/local/bin/k3s " + any_of({"", "--debug "}) + "server " +
                   any_of({"", "--cluster-init ", "--tls-san x "}) +
                   (by_argument.empty() ? ""
                                        : any_of({quoted("--data-dir") + " ", "--data-dir=", "-d ",
                                                  "-d=", "-data-dir ", "--data-dir \\\n  "}) +
                                              quoted(by_argument)) +
                   any_of({"", " --disable traefik", " \\\n --debug"}) + "\n");
    EXPECT_EQ(root.said("harness/foundation/node_scripts/kubernetes.sh",
                        "find_kubernetes; echo \"$kubernetes_data\""),
              expected + "\n")
        << "round " << round;
  }
}

}  // namespace
}  // namespace ernstfall

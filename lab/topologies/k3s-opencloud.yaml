# Like k3s, with real OpenCloud; deprecated for k3d.
#
# Like `k3s`, but the pod runs the real OpenCloud; see the `k3s-opencloud` folder.
# Needs root, K3s and OpenCloud: ERNSTFALL_K3S=/path/to/k3s ERNSTFALL_OPENCLOUD=/path/to/opencloud
lab: k3s-opencloud
machines: container
network: 10.77.0.0/24
k3s: {server: load}
service: {name: cloud.lab.test, user: admin, ingress: load, runs: opencloud}
nodes:
  prod:   {address: 10.77.0.11, roles: [service]}
  mirror: {address: 10.77.0.12, roles: [service], labels: {fenceable: "false"}}
  load:   {address: 10.77.0.13, roles: [ingress, control]}
overlay: [k3s/root, opencloud/root, k3s-opencloud/root]

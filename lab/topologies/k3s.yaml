# K3s in containers, without DRBD; deprecated for k3d.
#
# K3s with its control plane on load. The service is a pod that moves to mirror when prod fails.
# The nodes are containers, so prod and mirror share a folder instead of using DRBD.
# The nodes' files are in the `k3s` folder. Needs root and K3s: ERNSTFALL_K3S=/path/to/k3s
lab: k3s
machines: container
network: 10.77.0.0/24
k3s: {server: load}
service: {name: cloud.lab.test, user: einstein, ingress: load}
nodes:
  prod:   {address: 10.77.0.11, roles: [service]}
  mirror: {address: 10.77.0.12, roles: [service], labels: {fenceable: "false"}}
  load:   {address: 10.77.0.13, roles: [ingress, control]}
overlay: [k3s/root]

# The owner's cluster as a whole: Kubernetes with its control plane on load, real DRBD on prod and mirror, and the service a pod
# whose volume is DRBD's file system. The pod follows the volume: whoever promotes mirror and mounts there moves it.
# What runs on the nodes is in the folders `k3s` and `owner`. ERNSTFALL_DRBD9 brings DRBD 9 with load's vote, and
# ERNSTFALL_OPENCLOUD the real OpenCloud in place of a web server.
lab: owner
network: 10.77.0.0/24
drbd: {resource: r0, primary: prod, secondary: mirror, protocol: C, size: 96MiB,
       version: auto, diskless: [load], quorum: majority}
k3s: {server: load, agents: [prod, mirror]}
service: {name: cloud.lab.test, user: einstein, ingress: load, runs: auto}
nodes:
  prod:   {address: 10.77.0.11, memory: 640MiB, roles: [drbd-primary, service]}
  mirror: {address: 10.77.0.12, memory: 640MiB, roles: [drbd-secondary, service], labels: {fenceable: "false"}}
  dash:   {address: 10.77.0.14, memory: 512MiB, roles: [monitoring]}
  load:   {address: 10.77.0.13, memory: 1GiB, roles: [ingress, control]}
overlay: [k3s/root, owner/root]
packages: [containerd, runc, containernetworking-plugins, iptables, conntrack, busybox-static, openssl, psmisc]

# Kubernetes, with a pod that follows its DRBD volume.
#
# The owner's whole cluster: Kubernetes with its control plane on load, real DRBD on prod and mirror, and the service in a pod
# on the DRBD volume. The pod follows the volume: promote mirror and mount it there to move the pod.
# The nodes' files are in the `k3s` and `owner` folders. Set ERNSTFALL_DRBD9 for DRBD 9 with load as tiebreaker, and
# ERNSTFALL_OPENCLOUD for the real OpenCloud instead of Apache.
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

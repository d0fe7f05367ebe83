# The owner's cluster, with an image registry and what an upgrade of OpenCloud needs.
lab: registry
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
overlay: [../../../lab/topologies/k3s/root, ../../../lab/topologies/owner/root]
packages: [docker-registry, patch]

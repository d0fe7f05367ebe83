# Like owner, with a promoter; deprecated for owner-k3s.
#
# The cluster `owner`, taking over by itself although mirror cannot be fenced: DRBD 9's quorum keeps a lost Primary from writing,
# and a promoter (owner/root/usr/local/sbin/promoter) moves the volume. Needs ERNSTFALL_DRBD9, as `quorum` does.
lab: owner-takeover
network: 10.77.0.0/24
drbd: {resource: r0, primary: prod, secondary: mirror, protocol: C, size: 96MiB,
       version: 9, diskless: [load], quorum: majority, net: {rr-conflict: retry-connect}}
k3s: {server: load, agents: [prod, mirror]}
service: {name: cloud.lab.test, user: einstein, ingress: load, runs: auto, manager: promoter.service}
nodes:
  prod:   {address: 10.77.0.11, memory: 640MiB, roles: [drbd-primary, service]}
  mirror: {address: 10.77.0.12, memory: 640MiB, roles: [drbd-secondary, service], labels: {fenceable: "false"}}
  dash:   {address: 10.77.0.14, memory: 512MiB, roles: [monitoring]}
  load:   {address: 10.77.0.13, memory: 1GiB, roles: [ingress, control]}
overlay: [k3s/root, owner/root]

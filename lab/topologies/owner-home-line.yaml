# Like owner, with the standby behind a home link.
#
# The cluster `owner` with mirror behind a home line. Its nodes can install what the steps of `ernstfall plan` need.
lab: owner-home-line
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
sites:
  home: {nodes: [mirror], round_trip: 24ms, out: 20Mbit, in: 50Mbit}
overlay: [k3s/root, owner/root]
archive: [corosync, corosync-qdevice, corosync-qnetd, pacemaker, pacemaker-cli-utils, resource-agents, sbd, psmisc,
          keepalived, haproxy, drbd-utils]

# Like stock-k3s, with a home link and a routed address.
#
# The owner's whole combination: `stock-k3s` with mirror behind a home line, and an address that a hoster routes.
# dash is a node of K3s, so that it can become the second entry, and the nodes can install what the steps of `ernstfall plan` need.
# Set ERNSTFALL_K3S, ERNSTFALL_OPENCLOUD, ERNSTFALL_DRBD9 and ERNSTFALL_DRBD_REACTOR for the real programs.
lab: owner-k3s
network: 10.77.0.0/24
timings: default
drbd: {resource: r0, primary: prod, secondary: mirror, protocol: C, size: 768MiB,
       version: auto, diskless: [load], quorum: majority}
k3s: {server: load, agents: [prod, mirror, dash], stock: {traefik: [load], coredns: [load]}}
service: {name: cloud.lab.test, user: einstein, ingress: load, runs: auto, cheap_hash: true}
# User-mode kernels get processors in this order. On two, the service has one on either node, and the entries share the other.
nodes:
  prod:   {address: 10.77.0.11, memory: 1GiB, roles: [drbd-primary, service]}
  load:   {address: 10.77.0.13, memory: 2GiB, roles: [ingress, control]}
  mirror: {address: 10.77.0.12, memory: 3GiB, roles: [drbd-secondary, service], labels: {fenceable: "false"}}
  dash:   {address: 10.77.0.14, memory: 1GiB, roles: [monitoring]}
sites:
  home: {nodes: [mirror], round_trip: 24ms, out: 20Mbit, in: 50Mbit}
hoster: {address: 10.78.0.10}
archive: [haproxy, jq, resource-agents, psmisc]

# stock-k3s with dash as a further agent, so that it can become the second ingress.
lab: two-entries
network: 10.77.0.0/24
timings: default
drbd: {resource: r0, primary: prod, secondary: mirror, protocol: C, size: 96MiB,
       version: auto, diskless: [load], quorum: majority}
k3s: {server: load, agents: [prod, mirror, dash], stock: {traefik: [load], coredns: [load]}}
service: {name: cloud.lab.test, user: einstein, ingress: load, runs: auto}
nodes:
  prod:   {address: 10.77.0.11, memory: 1GiB, roles: [drbd-primary, service]}
  mirror: {address: 10.77.0.12, memory: 1GiB, roles: [drbd-secondary, service], labels: {fenceable: "false"}}
  dash:   {address: 10.77.0.14, memory: 1GiB, roles: [monitoring]}
  load:   {address: 10.77.0.13, memory: 2GiB, roles: [ingress, control]}
archive: [keepalived, jq]

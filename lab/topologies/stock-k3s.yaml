# K3s as it comes, with a pod on real DRBD.
#
# The owner's cluster on K3s as it comes: a pod network, Service addresses, ServiceLB, and one pod each of Traefik and CoreDNS.
# The service is behind an Ingress, with two claims on real DRBD. Nothing helps a failover, and the scheduler prefers the larger mirror.
# Set ERNSTFALL_K3S for the real K3s instead of Kubernetes' own programs.
lab: stock-k3s
network: 10.77.0.0/24
timings: default
drbd: {resource: r0, primary: prod, secondary: mirror, protocol: C, size: 96MiB,
       version: auto, diskless: [load], quorum: majority}
k3s: {server: load, agents: [prod, mirror], stock: {traefik: [load], coredns: [load]}}
service: {name: cloud.lab.test, user: einstein, ingress: load, runs: auto}
nodes:
  prod:   {address: 10.77.0.11, memory: 1GiB, roles: [drbd-primary, service]}
  mirror: {address: 10.77.0.12, memory: 3GiB, roles: [drbd-secondary, service], labels: {fenceable: "false"}}
  dash:   {address: 10.77.0.14, memory: 512MiB, roles: [monitoring]}
  load:   {address: 10.77.0.13, memory: 2GiB, roles: [ingress, control]}

# Like homelab, with DRBD 9 and a quorum.
#
# homelab with DRBD 9 and a quorum: load has no data, and its vote breaks the tie between prod and mirror.
# Debian has no DRBD 9: ERNSTFALL_DRBD9 names a folder with drbd.ko and drbd_transport_tcp.ko, built for the kernel that
# `ernstfall lab kernel` names. docs/reference/labs.md says what was seen on it.
# A Primary without quorum gives its writers errors. To have them wait instead:
#   sed 's/io-error/suspend-io/; s/^lab: .*/lab: quorum-suspend/' lab/topologies/quorum.yaml > suspend.yaml
lab: quorum
network: 10.77.0.0/24
drbd: {resource: r0, primary: prod, secondary: mirror, protocol: C, size: 96MiB,
       version: 9, diskless: [load], quorum: majority, on_no_quorum: io-error}
service: {name: cloud.lab.test, user: einstein, ingress: load}
nodes:
  prod:   {address: 10.77.0.11, memory: 640MiB, roles: [drbd-primary, service]}
  mirror: {address: 10.77.0.12, memory: 640MiB, roles: [drbd-secondary], labels: {fenceable: "false"}}
  load:   {address: 10.77.0.13, memory: 512MiB, roles: [ingress, control]}
  dash:   {address: 10.77.0.14, memory: 512MiB, roles: [monitoring]}

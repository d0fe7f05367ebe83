# Like homelab, with real OpenCloud.
#
# homelab with the real OpenCloud in place of a web server, its files and settings on DRBD. Debian does not have it:
# ERNSTFALL_OPENCLOUD=/path/to/opencloud. How it is started is in the folder `opencloud`.
lab: opencloud
network: 10.77.0.0/24
drbd: {resource: r0, primary: prod, secondary: mirror, protocol: C, size: 768MiB}
service: {name: cloud.lab.test, user: admin, ingress: load, runs: opencloud}
nodes:
  prod:   {address: 10.77.0.11, memory: 2GiB, roles: [drbd-primary, service]}
  mirror: {address: 10.77.0.12, memory: 2GiB, roles: [drbd-secondary], labels: {fenceable: "false"}}
  load:   {address: 10.77.0.13, memory: 512MiB, roles: [ingress, control]}
  dash:   {address: 10.77.0.14, memory: 512MiB, roles: [monitoring]}
overlay: [opencloud/root]

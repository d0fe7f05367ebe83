# Start here: a DRBD pair, an ingress and a monitor.
lab: homelab
network: 10.77.0.0/24
drbd: {resource: r0, primary: prod, secondary: mirror, protocol: C, size: 96MiB}
service: {name: cloud.lab.test, user: einstein, ingress: load}
nodes:
  prod:   {address: 10.77.0.11, memory: 640MiB, roles: [drbd-primary, service]}
  mirror: {address: 10.77.0.12, memory: 640MiB, roles: [drbd-secondary], labels: {fenceable: "false"}}
  load:   {address: 10.77.0.13, memory: 512MiB, roles: [ingress, control]}
  dash:   {address: 10.77.0.14, memory: 512MiB, roles: [monitoring]}
# overlay: [my-files]   # folders copied over the root of the image: K3s, OpenCloud

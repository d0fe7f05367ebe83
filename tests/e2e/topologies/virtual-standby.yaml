# A standby that runs one of Debian's kernels, and has its modules on its own disk.
lab: virtual-standby
network: 10.77.0.0/24
drbd: {resource: r0, primary: prod, secondary: mirror, protocol: C, size: 96MiB}
service: {name: cloud.lab.test, user: einstein, ingress: load}
nodes:
  prod:   {address: 10.77.0.11, memory: 640MiB, roles: [drbd-primary, service]}
  mirror: {address: 10.77.0.12, memory: 640MiB, roles: [drbd-secondary], machine: tcg}
  load:   {address: 10.77.0.13, memory: 512MiB, roles: [ingress]}

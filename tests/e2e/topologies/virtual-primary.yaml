# Like pair, with a Primary that restarts after a panic. A user-mode kernel would end instead.
lab: virtual-primary
network: 10.77.0.0/24
drbd: {resource: r0, primary: prod, secondary: mirror, protocol: C, size: 96MiB}
service: {name: cloud.lab.test, user: einstein, ingress: mirror}
nodes:
  prod:   {address: 10.77.0.11, memory: 640MiB, roles: [drbd-primary, service], machine: tcg}
  mirror: {address: 10.77.0.12, memory: 640MiB, roles: [drbd-secondary, ingress]}

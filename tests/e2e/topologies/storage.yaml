# Two nodes with the tools for XFS, btrfs and LUKS, and a volume that is large enough for them.
lab: storage
network: 10.77.0.0/24
drbd: {resource: r0, primary: prod, secondary: mirror, protocol: C, size: 384MiB}
service: {name: cloud.lab.test, user: einstein, ingress: mirror}
nodes:
  prod:   {address: 10.77.0.11, memory: 640MiB, roles: [drbd-primary, service]}
  mirror: {address: 10.77.0.12, memory: 640MiB, roles: [drbd-secondary, ingress], labels: {fenceable: "false"}}
packages: [xfsprogs, btrfs-progs, cryptsetup-bin]

# Like owner, with a volume of real size and neighbours.
#
# The cluster `owner` as it is in use: a volume of real size, mirror behind a home line, default timings, and neighbours.
# A crash of prod resyncs 4.8 GiB over that line. To send only the blocks that differ:
#   sed 's/net: {}/net: {csums-alg: sha1}, disk: {c-fill-target: 1M}/; s/^lab: .*/lab: owner-checksums/' lab/topologies/owner-lived-in.yaml > checksums.yaml
lab: owner-lived-in
network: 10.77.0.0/24
timings: default
drbd: {resource: r0, primary: prod, secondary: mirror, protocol: C, size: 200GiB, net: {},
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
volume: {files: 2000, file_size: 32KiB, full_activity_log: true}
neighbours: {every: 1min, backup: [load, mirror], failing_job: [dash], users: [dash], pods: true,
             logins: [prod, mirror, dash, load]}
overlay: [k3s/root, owner/root]

# A cluster in use, small enough for tests. A crash of prod resyncs 67 extents, 268 MiB: about a minute on this line.
lab: lived-in
network: 10.77.0.0/24
drbd:
  resource: r0
  primary: prod
  secondary: mirror
  size: 200GiB
  disk: {al-extents: 67, c-fill-target: 1M}   # with the default target a resync does not fill the line
  others: {db: {primary: mirror, size: 32MiB}}
service: {name: cloud.lab.test, user: einstein, ingress: load}
nodes:
  prod:   {address: 10.77.0.11, memory: 640MiB, roles: [drbd-primary, service]}
  mirror: {address: 10.77.0.12, memory: 640MiB, roles: [drbd-secondary], labels: {fenceable: "false"}}
  load:   {address: 10.77.0.13, memory: 512MiB, roles: [ingress, control]}
sites:
  home: {nodes: [mirror], round_trip: 24ms, out: 40Mbit, in: 60Mbit}
volume: {files: 200, file_size: 16KiB, full_activity_log: true}
neighbours: {every: 15s, backup: [load], failing_job: [load], users: [load], logins: [load]}

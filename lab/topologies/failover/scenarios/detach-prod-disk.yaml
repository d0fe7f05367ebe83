title: prod loses its disk
cause: >-
  prod detaches its backing device for up to 100 s, and serves the data from mirror over the network
effect: >-
  the service moves to mirror, which has the data, and back after the resync
tags: [drbd, disk, assess]

baseline: 10s
stable: 5s
settle_max: 10min

faults:
  - {fault: drbd.detach, on: prod, hold: 100s, end_when_recovered: true}

# Service probes have no rate here: it is fitted to what the service can handle.
probes:
  - {probe: webdav.write, timeout: 2s}
  - {probe: webdav.read, timeout: 2s}
  - {probe: http.get, timeout: 2s, with: {path: /status.php, json: {installed: true}}}
  - {probe: drbd.state, on: "*"}
  - {probe: node.reach, on: "*", rate: 2Hz, timeout: 1s}

load:
  - {load: ledger.webdav, size: 4KiB}
  - {load: canary.block, rate: 10Hz, with: {path: /srv/cloud}}

expect:
  rto_max: 2min
  lost_max: 0

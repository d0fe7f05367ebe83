title: prod hangs
cause: >-
  every service of prod but SSH is frozen for up to 75 s; the kernel, and with it DRBD, goes on
effect: >-
  prod is silent, so the cluster restarts it, and mirror serves
tags: [node, assess]

baseline: 10s
stable: 5s
settle_max: 10min

faults:
  - {fault: node.freeze, on: prod, hold: 75s, end_when_recovered: true}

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

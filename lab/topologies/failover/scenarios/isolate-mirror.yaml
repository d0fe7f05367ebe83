title: mirror is cut off from everyone
cause: >-
  no packet passes between mirror and anyone else for up to 60 s, as when the home link is down
effect: >-
  prod acknowledges nothing until it has restarted mirror; redundancy returns by a resync
tags: [nightly, network, home, assess]

baseline: 10s
stable: 5s
settle_max: 10min

faults:
  - {fault: net.isolate, on: mirror, hold: 60s, end_when_recovered: true}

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

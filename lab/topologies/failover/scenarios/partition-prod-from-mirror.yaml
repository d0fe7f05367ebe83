title: prod and mirror do not see each other
cause: >-
  the replication link is cut for up to 60 s
effect: >-
  the vote of load is prod's: it acknowledges nothing until it has restarted mirror, and goes on alone;
  redundancy returns by a resync
tags: [nightly, network, drbd, assess]

baseline: 10s
stable: 5s
settle_max: 10min

faults:
  - {fault: net.partition, on: prod, hold: 60s, end_when_recovered: true, with: {from: mirror}}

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

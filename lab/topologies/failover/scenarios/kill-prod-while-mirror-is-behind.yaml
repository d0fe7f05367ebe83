title: prod loses power while mirror is behind
cause: >-
  the replication link is cut, and 20 s later, with writes that mirror never saw, the power of prod
effect: >-
  nothing promotes mirror, whose copy is old: users are cut off until prod is back, and nothing is lost
tags: [node, power, network, drbd, pair, assess]

baseline: 10s
stable: 5s
settle_max: 10min
node_back_max: 5min

# The cut is on mirror, where it outlives the power of prod. It takes DRBD alone: from more than that the cluster would
# conclude that mirror is lost, and restart it.
faults:
  - {fault: net.partition, on: mirror, hold: 70s, with: {from: prod, ports: 7789}}
  - {fault: node.power-off, on: prod, at: 20s, hold: 30s}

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

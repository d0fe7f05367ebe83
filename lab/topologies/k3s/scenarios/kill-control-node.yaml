title: the control node loses power
cause: the power of load is cut, which has the control plane and the way in
effect: >-
  users are cut off until it is back; the pod runs on
tags: [kubernetes, node, power, assess]

baseline: 10s
stable: 5s
settle_max: 5min
node_back_max: 3min

faults:
  - {fault: node.power-off, on: load, hold: 30s}

# Service probes have no rate here: it is fitted to what the service can handle.
probes:
  - {probe: webdav.write, timeout: 2s}
  - {probe: webdav.read, timeout: 2s}
  - {probe: http.get, timeout: 2s, with: {path: /status.php, json: {installed: true}}}
  - {probe: node.reach, on: "*", rate: 2Hz, timeout: 1s}

load:
  - {load: ledger.webdav, size: 4KiB}

expect:
  rto_max: 60s
  lost_max: 0

title: the node with the service's pod hangs
cause: every process of the node that runs the pod stands still for 60 s
effect: >-
  Kubernetes starts another pod on the other node; the old one wakes up beside it
tags: [kubernetes, node, assess]

baseline: 10s
stable: 5s
settle_max: 5min
node_back_max: 3min

faults:
  - {fault: node.freeze, on: service-node, hold: 60s}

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

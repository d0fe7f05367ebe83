title: the node with the service's pod loses power
cause: the power of the node is cut that runs the pod, wherever that is now
effect: >-
  Kubernetes notices, gives the pod up after its toleration, and starts another one on the other node
tags: [kubernetes, node, power, assess]

baseline: 10s
stable: 5s
settle_max: 5min
node_back_max: 3min

faults:
  - {fault: node.power-off, on: service-node, hold: 60s}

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

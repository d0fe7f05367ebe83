title: the node with the service's pod is cut off from everyone
cause: no packet passes between the node that runs the pod and any other for 60 s
effect: >-
  Kubernetes starts another pod on the other node, while the old one may go on with the same data
tags: [kubernetes, network, assess]

baseline: 10s
stable: 5s
settle_max: 5min
node_back_max: 3min

faults:
  - {fault: net.isolate, on: service-node, hold: 60s}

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

title: the service's pod is killed
cause: the pod is deleted without any time to tidy up
effect: >-
  its Deployment makes a new one, which users reach once it is Ready
tags: [kubernetes, process, assess]

baseline: 10s
stable: 5s
settle_max: 5min
node_back_max: 3min

faults:
  - {fault: k8s.pod-kill, on: service-node, hold: 5s, with: {selector: app=cloud}}

# Service probes have no rate here: it is fitted to what the service can handle.
probes:
  - {probe: webdav.write, timeout: 2s}
  - {probe: webdav.read, timeout: 2s}
  - {probe: http.get, timeout: 2s, with: {path: /status.php, json: {installed: true}}}
  - {probe: node.reach, on: "*", rate: 2Hz, timeout: 1s}

load:
  - {load: ledger.webdav, size: 4KiB}

expect:
  rto_max: 30s
  lost_max: 0

# Words in braces stand for parts of your cluster: `ernstfall list scenarios --cluster FILE` shows which.
title: a pod of the service is killed
cause: >-
  one pod of the service is deleted with one second to tidy up
effect: >-
  its controller makes a new one, which users reach once it is Ready
tags: [process, kubernetes, assess]

baseline: 10s
stable: 5s
settle_max: 10min
resync_max: 24h

faults:
  - {fault: k8s.pod-kill, on: service-node, hold: 5s, with: {namespace: "{namespace}", selector: "{pods}"}}

# What asks the service has no rate here: it is asked as often as it can carry.
probes:
  - {probe: webdav.write, timeout: 2s}
  - {probe: webdav.read, timeout: 2s}
  - {probe: http.get, timeout: 2s, with: {path: "{health}"}}
  - {probe: drbd.state, on: "*"}
  - {probe: node.reach, on: "*", rate: 2Hz, timeout: 1s}

load:
  - {load: ledger.webdav, size: 4KiB}
  - {load: canary.block, rate: 10Hz, with: {path: "{volume}"}}

expect:
  rto_max: 30s
  survives: if-able
  lost_max: 0

# Words in braces stand for parts of your cluster: `ernstfall list scenarios --cluster FILE` shows which.
title: a pod of the service hangs
cause: >-
  the containers of the service's pod are frozen for up to 2 min
effect: >-
  the kubelet restarts them if a liveness probe notices; otherwise users wait until they are thawed
tags: [process, kubernetes, assess]

baseline: 10s
stable: 5s
settle_max: 10min
resync_max: 24h

faults:
  # With Kubernetes' defaults, a liveness probe fails for 30 s, and the pod then has 30 s to end.
  - {fault: k8s.pod-pause, on: service-node, hold: 2min, end_when_recovered: true, with: {namespace: "{namespace}", selector: "{pods}"}}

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
  lost_max: 0

# Words in braces stand for parts of your cluster: `ernstfall list scenarios --cluster FILE` shows which.
title: "{control} loses power"
cause: >-
  the power of {control} is cut, and with it the control plane of Kubernetes and whatever else runs there
effect: >-
  what runs on other nodes runs on, and no pod is moved; users who come in through {control} wait
  for it, unless another entry point takes over
tags: [node, power, kubernetes, assess]

baseline: 10s
stable: 5s
settle_max: 10min
resync_max: 24h
node_back_max: 5min

faults:
  - {fault: node.power-off, on: "{control}", hold: 30s}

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
  rto_max: 60s
  survives: if-able
  back_after_max: 30s
  lost_max: 0

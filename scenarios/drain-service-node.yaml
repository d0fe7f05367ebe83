# Words in braces stand for parts of your cluster: `ernstfall list scenarios --cluster FILE` shows which.
title: the node of the service is drained, as for an upgrade
cause: >-
  every pod leaves the node that runs the service, and none is put there for 30 s
effect: >-
  the service runs on another node meanwhile, if its volume can follow; else users wait until the node takes pods again
tags: [node, kubernetes]

baseline: 10s
stable: 5s
settle_max: 10min
resync_max: 24h

faults:
  - {fault: k8s.drain, on: service-node, hold: 30s, with: {control: "{control}", emptydir: true}}

# What asks the service has no rate here: it is asked as often as it can carry.
probes:
  - {probe: webdav.write, timeout: 2s}
  - {probe: webdav.read, timeout: 2s}
  - {probe: http.get, timeout: 2s, with: {path: "{health}"}}
  - {probe: drbd.state, on: "*"}
  - {probe: node.reach, on: "*", rate: 2Hz, timeout: 1s}

load:
  - {load: ledger.webdav, size: 4KiB}

expect:
  rto_max: 60s
  survives: if-able
  back_after_max: 30s
  lost_max: 0

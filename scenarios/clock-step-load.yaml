# Words in braces stand for parts of your cluster: `ernstfall list scenarios --cluster FILE` shows which.
title: "{ingress}'s clock jumps"
cause: >-
  the clock of {ingress} is set 40 s forward for 20 s
effect: >-
  nothing that users need depends on it: they notice nothing
tags: [node, clock]

baseline: 10s
stable: 5s
settle_max: 10min
resync_max: 24h

faults:
  - {fault: node.clock-step, on: "{ingress}", hold: 20s, with: {by: 40s}}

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
  rto_max: 10s
  lost_max: 0

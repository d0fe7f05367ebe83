# Words in braces stand for parts of your cluster: `ernstfall list scenarios --cluster FILE` shows which.
# Needs DRBD 9 with a quorum.
title: "{standby} is cut off from every member of DRBD's quorum"
cause: >-
  {standby}'s connections of DRBD to {primary} and to the tie-breaker are cut for 30 s
effect: >-
  {standby} has no quorum and cannot be promoted; {primary} keeps its quorum by the tie-breaker and goes on alone at once
tags: [drbd, quorum]

baseline: 10s
stable: 5s
settle_max: 10min
resync_max: 24h

faults:
  - {fault: drbd.quorum-loss, on: "{standby}", hold: 30s}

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

# Words in braces stand for parts of your cluster: `ernstfall list scenarios --cluster FILE` shows which.
title: "{standby} loses its disk"
cause: >-
  {standby} detaches its backing device for 20 s
effect: >-
  users notice nothing; redundancy returns by a resync after the disk is attached again
tags: [drbd, disk, assess]

baseline: 10s
stable: 5s
settle_max: 10min
resync_max: 24h

faults:
  - {fault: drbd.detach, on: "{standby}", hold: 20s}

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
  rto_max: 15s
  lost_max: 0

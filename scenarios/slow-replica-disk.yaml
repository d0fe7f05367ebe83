# Words in braces stand for parts of your cluster: `ernstfall list scenarios --cluster FILE` shows which.
title: the disk of the replica is slow
cause: >-
  every write to {standby}'s backing device takes 200 ms longer for 40 s
effect: >-
  protocol C makes every write wait for the slower of the two disks; nothing is lost
tags: [nightly, disk, drbd]

baseline: 10s
stable: 5s
settle_max: 10min
resync_max: 24h

faults:
  - {fault: disk.slow, on: "{standby}", hold: 40s, with: {device: "{disk}", by: 200ms, io: write}}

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

# Words in braces stand for parts of your cluster: `ernstfall list scenarios --cluster FILE` shows which.
# Needs a replica in an LVM thin pool: `pool` names it.
title: the thin pool below {standby}'s replica is full
cause: >-
  every free block of the LVM thin pool on {standby} is taken for 30 s
effect: >-
  {standby} cannot take new blocks, so that DRBD drops its disk there; {primary} goes on by itself; once there is room the
  replica is attached again and resynced
tags: [disk]

baseline: 10s
stable: 5s
settle_max: 10min
resync_max: 24h

faults:
  - {fault: disk.thin-full, on: "{standby}", hold: 30s, with: {pool: vg0/pool}}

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

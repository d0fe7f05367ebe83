# Words in braces stand for parts of your cluster: `ernstfall list scenarios --cluster FILE` shows which.
title: the data volume on {primary} is full
cause: >-
  the file system with the users' files is filled to the last byte for 30 s
effect: >-
  uploads fail with 507 or 500 until there is room again, and OpenCloud also needs a restart; nothing acknowledged is lost
tags: [basics, nightly, disk]

baseline: 10s
stable: 5s
settle_max: 10min
resync_max: 24h

faults:
  - {fault: disk.fill, on: "{primary}", hold: 30s, with: {mount: "{volume}", to: 100%}}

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

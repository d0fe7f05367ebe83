# Words in braces stand for parts of your cluster: `ernstfall list scenarios --cluster FILE` shows which.
title: only the replication port is blocked
cause: >-
  packets of DRBD (port 7789) between {primary} and {standby} are dropped for 30 s; everything else passes
effect: >-
  DRBD notices by its pings, {primary} goes on alone, and redundancy returns by a resync
tags: [network, drbd]

baseline: 10s
stable: 5s
settle_max: 10min
resync_max: 24h

faults:
  - {fault: net.port-block, on: "{standby}", hold: 30s, with: {from: "{primary}", ports: "7789"}}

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
  rto_max: 15s
  lost_max: 0

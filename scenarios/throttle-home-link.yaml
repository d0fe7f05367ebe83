# Words in braces stand for parts of your cluster: `ernstfall list scenarios --cluster FILE` shows which.
title: the home link is slow
cause: >-
  what {standby} sends and receives is limited to 2 Mbit/s for 40 s
effect: >-
  protocol C makes every write wait for {standby}: writes get slower, and none is lost
tags: [basics, nightly, network, home]

baseline: 10s
stable: 5s
settle_max: 10min
resync_max: 24h

faults:
  - {fault: net.throttle, on: "{standby}", hold: 40s, with: {from: "{primary}", rate: 2Mbit}}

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

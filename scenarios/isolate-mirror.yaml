# Words in braces stand for parts of your cluster: `ernstfall list scenarios --cluster FILE` shows which.
title: "{standby} is cut off from everyone"
cause: >-
  no packet passes between {standby} and anyone else for up to 30 s, as when the home link is down
effect: >-
  users notice nothing but a pause of at most DRBD's timeout; redundancy returns by a resync
tags: [nightly, network, home, assess]

baseline: 10s
stable: 5s
settle_max: 10min
resync_max: 24h

faults:
  - {fault: net.isolate, on: "{standby}", hold: 30s, end_when_recovered: true}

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

# Words in braces stand for parts of your cluster: `ernstfall list scenarios --cluster FILE` shows which.
title: the home link loses packets
cause: >-
  a tenth of the packets between {standby} and {primary} is lost for 40 s
effect: >-
  TCP sends again: writes get slower, DRBD stays connected or reconnects by itself, and nothing is lost
tags: [network, home]

baseline: 10s
stable: 5s
settle_max: 10min
resync_max: 24h

faults:
  - {fault: net.loss, on: "{standby}", hold: 40s, with: {from: "{primary}", share: 10%}}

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
  rto_max: 30s
  lost_max: 0

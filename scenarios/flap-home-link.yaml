# Words in braces stand for parts of your cluster: `ernstfall list scenarios --cluster FILE` shows which.
title: the home link flaps
cause: >-
  the link between {standby} and {primary} is down for 4 s and up for 6 s, again and again for 50 s
effect: >-
  DRBD disconnects and resyncs again and again; users notice pauses, and nothing is lost
tags: [network, home]

baseline: 10s
stable: 5s
settle_max: 10min
resync_max: 24h

faults:
  - {fault: net.flap, on: "{standby}", hold: 50s, with: {from: "{primary}", down: 4s, up: 6s}}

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

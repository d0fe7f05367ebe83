# Words in braces stand for parts of your cluster: `ernstfall list scenarios --cluster FILE` shows which.
title: "{primary} hangs"
cause: >-
  every service of {primary} but SSH is frozen; the kernel, and with it DRBD, goes on
effect: >-
  DRBD stays connected, so users are cut off until {primary} goes on, unless a watchdog resets it
  and a cluster manager moves the service to {standby}
tags: [node, assess]

baseline: 10s
stable: 5s
settle_max: 10min
resync_max: 24h

faults:
  - {fault: node.freeze, on: "{primary}", hold: 20s, await_takeover: true}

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
  rto_max: 60s
  survives: if-able
  back_after_max: 40s
  lost_max: 0

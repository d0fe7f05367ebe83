# Words in braces stand for parts of your cluster: `ernstfall list scenarios --cluster FILE` shows which.
title: "{primary} is cut off from everyone"
cause: >-
  no packet passes between {primary} and anyone else; our own SSH connection is exempt
effect: >-
  users are cut off until a cluster manager has moved the service to {standby}, or without one
  until the isolation ends; there are never two writers
tags: [network, assess]

baseline: 10s
outlast_page_cache: true
stable: 5s
settle_max: 10min
resync_max: 24h

faults:
  - {fault: net.isolate, on: "{primary}", hold: 30s, await_takeover: true}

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
  back_after_max: 30s
  lost_max: 0

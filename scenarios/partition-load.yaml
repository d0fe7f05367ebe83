# Words in braces stand for parts of your cluster: `ernstfall list scenarios --cluster FILE` shows which.
title: "{ingress} is cut off from everyone"
cause: >-
  no packet passes between {ingress} and anyone else, users included, for 20 s; our own SSH connection is exempt
effect: >-
  users arrive at {ingress}, so they are cut off until another entry point takes over or the
  partition ends, although {primary} and {standby} are healthy; nothing is lost
tags: [basics, nightly, network, assess]

baseline: 10s
stable: 5s
settle_max: 10min
resync_max: 24h

faults:
  - {fault: net.isolate, on: "{ingress}", hold: 20s}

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

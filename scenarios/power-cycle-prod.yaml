# Words in braces stand for parts of your cluster: `ernstfall list scenarios --cluster FILE` shows which.
title: "{primary}'s power fails for a moment"
cause: the power of {primary} is cut and comes back two seconds later
effect: >-
  users are cut off until {primary} has booted and serves again, unless a cluster manager moves
  the service sooner
tags: [nightly, node, power, assess]

baseline: 10s
outlast_page_cache: true
stable: 5s
settle_max: 10min
resync_max: 24h
node_back_max: 5min

faults:
  - fault: node.power-cycle
    on: "{primary}"
    hold: 5min
    with: {off_for: 2s}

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
  rto_max: 5min
  lost_max: 0

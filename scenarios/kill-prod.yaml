# Words in braces stand for parts of your cluster: `ernstfall list scenarios --cluster FILE` shows which.
title: "{primary} loses power"
cause: the power of {primary} is cut while it is DRBD Primary and serves the files
effect: >-
  users are cut off until a cluster manager has moved the service to {standby}, or without one
  until {primary} has booted again; DRBD then resyncs by itself
compare_with: kill-prod-attended
tags: [basics, nightly, node, power, assess]

baseline: 10s
outlast_page_cache: true
stable: 5s
settle_max: 10min
resync_max: 24h
node_back_max: 5min

faults:
  - fault: node.power-off
    on: "{primary}"
    hold: 45s
    await_takeover: true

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
  # As long as the Primary is away at least: with nobody there it is always longer, with an operator never.
  rto_max: 45s
  lost_max: 0

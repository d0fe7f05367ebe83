# Words in braces stand for parts of your cluster: `ernstfall list scenarios --cluster FILE` shows which.
title: "{primary} loses power while {standby} is behind"
cause: >-
  the replication link is cut, and 40 s later, with writes that {standby} never saw, the power of {primary}
effect: >-
  nothing promotes {standby}, whose copy is old: users are cut off until {primary} is back, and nothing is lost
tags: [node, power, network, drbd, pair, assess]

baseline: 10s
outlast_page_cache: true
stable: 5s
settle_max: 10min
resync_max: 24h
node_back_max: 5min

# The cut is on the standby, where it outlives the power of the Primary.
# A Primary that waits for its peer to be fenced writes again only after half a minute.
faults:
  - {fault: net.partition, on: "{standby}", hold: 90s, with: {from: "{primary}"}}
  - {fault: node.power-off, on: "{primary}", at: 40s, hold: 30s}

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
  # As long as the Primary is away, and the link after it.
  rto_max: 5min
  back_after_max: 270s
  lost_max: 0

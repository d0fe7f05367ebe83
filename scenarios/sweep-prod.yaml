# Words in braces stand for parts of your cluster: `ernstfall list scenarios --cluster FILE` shows which.
title: "{primary} is cut off for seconds"
cause: >-
  {primary} is cut off from all other nodes 12 times, for 2 to 25 s, most often between the loss of
  its role and the takeover
effect: >-
  {primary} may stop, reset itself or hand over, but each time the service comes back by itself,
  on its volume and with nothing lost
tags: [everyday, network, assess]

baseline: 10s
stable: 5s
settle_max: 10min
resync_max: 24h

faults:
  - {fault: net.drop, on: "{primary}", sweep: 2s..25s, tries: 12}

# The run is long, so it asks the service less often than others do.
probes:
  - {probe: webdav.write, rate_max: 2Hz, timeout: 2s}
  - {probe: webdav.read, rate_max: 2Hz, timeout: 2s}
  - {probe: drbd.state, on: "*"}
  - {probe: node.reach, on: "*", rate: 2Hz, timeout: 1s}

load:
  - {load: ledger.webdav, rate_max: 0.5Hz, size: 4KiB}
  - {load: canary.block, rate: 2Hz, with: {path: "{volume}"}}

expect:
  recovers: true
  rto_max: 2min
  lost_max: 0

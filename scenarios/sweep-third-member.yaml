# Words in braces stand for parts of your cluster: `ernstfall list scenarios --cluster FILE` shows which.
title: "{third-member} is cut off for seconds"
cause: >-
  {third-member}, which has no data but may have a vote, is cut off from all other nodes 12 times,
  for 2 to 25 s, most often for about as long as one of the cluster's timeouts
effect: >-
  users who enter through {third-member} wait for its return or for another entry point, but the
  node that serves is never reset or stopped
tags: [everyday, network, assess]

baseline: 10s
stable: 5s
settle_max: 10min
resync_max: 24h

faults:
  - {fault: net.drop, on: "{third-member}", sweep: 2s..25s, tries: 12}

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
  undisturbed: true
  recovers: true
  rto_max: 2min
  lost_max: 0

# Words in braces stand for parts of your cluster: `ernstfall list scenarios --cluster FILE` shows which.
title: the link of {standby} drops for seconds
cause: >-
  the link of {standby} drops 20 times, for 2 to 30 s, most often for about as long as one of the cluster's timeouts
effect: >-
  uploads may pause, but the node that serves is never reset or stopped, at any length
tags: [everyday, network, home, assess]

baseline: 10s
stable: 5s
settle_max: 10min
resync_max: 24h

faults:
  - {fault: net.drop, on: "{standby}", sweep: 2s..30s, tries: 20}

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
  lost_max: 0

# Words in braces stand for parts of your cluster: `ernstfall list scenarios --cluster FILE` shows which.
title: each node is rebooted in turn
cause: >-
  one node after the other reboots in good order, as for a kernel update; {primary} comes last
effect: >-
  the node that serves is not disturbed until its own turn, and nothing is lost
tags: [everyday, node, assess]

baseline: 10s
stable: 5s
settle_max: 10min
resync_max: 24h

faults:
  - {fault: node.reboot, on: "{nodes}", for_each: node, hold: 5min}

# The run is long, so it asks the service less often than others do.
probes:
  - {probe: webdav.write, rate_max: 2Hz, timeout: 2s}
  - {probe: webdav.read, rate_max: 2Hz, timeout: 2s}
  - {probe: drbd.state, on: "*"}
  - {probe: node.reach, on: "*", rate: 2Hz, timeout: 1s}

load:
  - {load: ledger.webdav, rate_max: 0.5Hz, size: 4KiB}

expect:
  undisturbed: true
  lost_max: 0

# Words in braces stand for parts of your cluster: `ernstfall list scenarios --cluster FILE` shows which.
title: somebody uploads a video
cause: >-
  one file of 200 MB is uploaded through the service, while other users go on working
effect: >-
  other uploads may be slower while it travels to {standby}, but the node that serves is not disturbed
tags: [everyday, home, assess]

baseline: 10s
stable: 5s
settle_max: 10min
resync_max: 24h

faults:
  - {fault: service.large-upload, on: "{service-node}", hold: 1min, with: {size: 200MB}}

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

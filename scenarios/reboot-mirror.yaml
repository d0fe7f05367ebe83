# Words in braces stand for parts of your cluster: `ernstfall list scenarios --cluster FILE` shows which.
title: "{standby} is restarted"
cause: >-
  {standby} is restarted in an orderly way, as for a kernel update
effect: >-
  users notice nothing; redundancy is gone until {standby} is back and has resynced
tags: [nightly, node, assess]

baseline: 10s
stable: 5s
settle_max: 10min
resync_max: 24h

faults:
  - {fault: node.reboot, on: "{standby}", hold: 3min}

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
  rto_max: 15s
  lost_max: 0

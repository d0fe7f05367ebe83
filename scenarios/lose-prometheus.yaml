# Words in braces stand for parts of your cluster: `ernstfall list scenarios --cluster FILE` shows which.
title: nobody watches
cause: >-
  Prometheus on {monitoring} is stopped for 20 s
effect: >-
  users notice nothing, and so do the results: they do not depend on it
tags: [observers]

baseline: 10s
stable: 5s
settle_max: 10min
resync_max: 24h

faults:
  - {fault: observer.prometheus, on: "{monitoring}", hold: 20s}

# What asks the service has no rate here: it is asked as often as it can carry.
probes:
  - {probe: webdav.write, timeout: 2s}
  - {probe: webdav.read, timeout: 2s}
  - {probe: http.get, timeout: 2s, with: {path: "{health}"}}
  - {probe: drbd.state, on: "*"}
  - {probe: node.reach, on: "*", rate: 2Hz, timeout: 1s}

load:
  - {load: ledger.webdav, size: 4KiB}

expect:
  rto_max: 10s
  lost_max: 0

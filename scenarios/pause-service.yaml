# Words in braces stand for parts of your cluster: `ernstfall list scenarios --cluster FILE` shows which.
title: the service hangs
cause: >-
  the web server on {service-node} is frozen for 20 s: it holds its connections and answers nothing
effect: >-
  users are cut off until it goes on or a watchdog restarts it; requests that waited are answered
  late, or fail
tags: [process, assess]

baseline: 10s
stable: 5s
settle_max: 10min
resync_max: 24h

faults:
  - {fault: unit.pause, on: "{service-node}", hold: 20s}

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
  rto_max: 60s
  survives: if-able
  back_after_max: 40s
  lost_max: 0

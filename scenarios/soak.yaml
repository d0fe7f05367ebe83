# Words in braces stand for parts of your cluster: `ernstfall list scenarios --cluster FILE` shows which.
title: half an hour of small disturbances
cause: >-
  network, service and resource faults, one after the other, on nodes that the run's seed draws
effect: >-
  the service comes back each time, nothing that was acknowledged is lost, never are there two Primaries, and the
  copies are equal at the end
tags: [soak]

baseline: 10s
stable: 5s
settle_max: 10min
resync_max: 24h

soak:
  for: 30min
  pick:
    - net.*
    - resource.cpu
    - {fault: unit.kill, on: "{primary}"}
    - {fault: unit.pause, on: "{primary}"}
    - {fault: drbd.disconnect, on: "{standby}"}
  between: 20s..60s
  hold: 5s..20s
  at_once: 1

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
  lost_max: 0

stop_when:
  service_down_for: 3min

# Words in braces stand for parts of your cluster: `ernstfall list scenarios --cluster FILE` shows which.
title: the kernel kills the service for want of memory
cause: >-
  the memory limit of the web server on {service-node} is lowered to 64 KiB, for 20 s
effect: >-
  the OOM killer kills its processes, and those that are started again; nothing acknowledged is lost
tags: [resources, process]

baseline: 10s
stable: 5s
settle_max: 10min
resync_max: 24h

faults:
  - {fault: resource.memory, on: "{service-node}", hold: 20s, with: {until: oom, unit: "{unit}"}}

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
  rto_max: 60s
  survives: if-able
  back_after_max: 40s
  lost_max: 0

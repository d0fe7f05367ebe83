# Words in braces stand for parts of your cluster: `ernstfall list scenarios --cluster FILE` shows which.
title: the service's processes are killed
cause: >-
  every process of the web server on {service-node} gets SIGKILL
effect: >-
  systemd does not restart it unless its unit says so; what was acknowledged is still in the page cache, so nothing is lost
tags: [nightly, process, assess]

baseline: 10s
stable: 5s
settle_max: 10min
resync_max: 24h

faults:
  - {fault: unit.kill, on: "{service-node}", hold: 20s}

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

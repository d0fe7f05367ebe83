# Words in braces stand for parts of your cluster: `ernstfall list scenarios --cluster FILE` shows which.
title: "{ingress} and {primary} do not see each other"
cause: >-
  no packet passes between {ingress} and {primary} for 20 s, in either direction
effect: >-
  the ingress cannot reach the service, so users get errors until another entry point takes over
  or the partition ends; DRBD keeps both copies
tags: [network, assess]

baseline: 10s
stable: 5s
settle_max: 10min
resync_max: 24h

faults:
  - {fault: net.partition, on: "{ingress}", hold: 20s, with: {from: "{primary}"}}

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

# Words in braces stand for parts of your cluster: `ernstfall list scenarios --cluster FILE` shows which.
title: how many photos {standby} can carry after a failover
cause: >-
  the power of {primary} is cut; once {standby} serves, more and more clients download photos, and then upload them
effect: all users now share the link of {standby}, which usually runs out first
tags: [capacity, node, power]

baseline: 10s
stable: 5s
settle_max: 10min
resync_max: 24h

faults:
  - {fault: node.power-off, on: "{primary}", hold: 45s, await_takeover: true, end_when_recovered: true}

capacity: {step: 15s, clients_max: 32}

probes:
  - {probe: webdav.read, rate_max: 2Hz, timeout: 10s}
  - {probe: drbd.state, on: "*"}
  - {probe: node.reach, on: "*", rate: 2Hz, timeout: 1s}

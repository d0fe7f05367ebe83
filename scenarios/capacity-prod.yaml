# Words in braces stand for parts of your cluster: `ernstfall list scenarios --cluster FILE` shows which.
title: how many photos {primary} can carry
cause: more and more clients download photos, and then upload them
effect: the service carries more until one resource runs out; after that, clients only wait longer
tags: [capacity]

baseline: 10s
stable: 5s
settle_max: 10min
resync_max: 24h

faults: []

capacity: {step: 15s, clients_max: 32}

probes:
  - {probe: webdav.read, rate_max: 2Hz, timeout: 10s}
  - {probe: drbd.state, on: "*"}
  - {probe: node.reach, on: "*", rate: 2Hz, timeout: 1s}

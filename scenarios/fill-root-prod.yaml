# Words in braces stand for parts of your cluster: `ernstfall list scenarios --cluster FILE` shows which.
title: the root volume on {primary} is full
cause: >-
  the root file system of {primary} is filled until 1 MiB is left, for 30 s;
  on a Kubernetes node this counts from the kubelet's limit, unless the cluster file allows crossing it
effect: >-
  the service keeps its data elsewhere: users notice nothing; logs may stop
tags: [disk]

baseline: 10s
stable: 5s
settle_max: 10min
resync_max: 24h

faults:
  - {fault: disk.fill, on: "{primary}", hold: 30s, with: {mount: /, leave: 1MiB, spare_kubelet: true}}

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

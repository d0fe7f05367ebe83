# Words in braces stand for parts of your cluster: `ernstfall list scenarios --cluster FILE` shows which.
title: how much of the memory of {primary} may be in use, for photos
cause: >-
  a process takes the memory of {primary} up to a level;
  on a Kubernetes node this counts from the kubelet's limit, unless the cluster file allows crossing it
effect: >-
  the page cache gives way first; near the end answers get slow, or the kernel kills somebody
tags: [threshold, resources]

baseline: 20s
stable: 5s
settle_max: 10min
resync_max: 24h

faults:
  - {fault: resource.memory, on: "{primary}", hold: 40s, with: {spare_kubelet: true}}

threshold:
  vary: to
  from: 70%
  to: 98%
  fit: true
  resolution: 2%
  worse: more
  repeat: 2
  settle: 10s

household: {up_to: photo}

# The household's uploads judge a level. These write little, so that they do not move the limit.
probes:
  - {probe: webdav.read, rate_max: 2Hz, timeout: 2s}
  - {probe: http.get, rate_max: 2Hz, timeout: 2s, with: {path: "{health}"}}
  - {probe: webdav.write, rate_max: 1Hz, timeout: 2s}
  - {probe: drbd.state, on: "*"}
  - {probe: node.reach, on: "*", rate: 2Hz, timeout: 1s}

load:
  - {load: ledger.webdav, rate_max: 1Hz, size: 4KiB}

expect:
  lost_max: 0

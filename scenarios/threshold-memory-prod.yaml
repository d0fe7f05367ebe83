# Words in braces stand for parts of your cluster: `ernstfall list scenarios --cluster FILE` shows which.
title: how much of the memory of {primary} may be in use
cause: >-
  a process takes the memory of {primary} up to a level, 40 s each;
  on a Kubernetes node this counts from the kubelet's limit, unless the cluster file allows crossing it
effect: >-
  the page cache gives way first; near the end answers get slow, or the kernel kills somebody
tags: [threshold, resources]

baseline: 10s
stable: 5s
settle_max: 10min
resync_max: 24h

faults:
  - {fault: resource.memory, on: "{primary}", hold: 40s, with: {spare_kubelet: true}}

threshold:
  vary: to
  from: 70%
  to: 98%
  resolution: 1%
  worse: more
  repeat: 3
  settle: 10s
  broken_when: {error_rate: 5%, latency: 1.5s}

# The rates are fixed, so that every level is asked in the same way. Each question is a new TLS connection; an
# emulated ingress cannot take more than some 20 a second.
probes:
  - {probe: webdav.write, rate: 5Hz, timeout: 2s}
  - {probe: webdav.read, rate: 2Hz, timeout: 2s}
  - {probe: http.get, rate: 5Hz, timeout: 2s, with: {path: "{health}"}}
  - {probe: drbd.state, on: "*"}
  - {probe: node.reach, on: "*", rate: 2Hz, timeout: 1s}

load:
  - {load: ledger.webdav, rate: 5Hz, size: 4KiB}

expect:
  rto_max: 60s
  lost_max: 0

# Words in braces stand for parts of your cluster: `ernstfall list scenarios --cluster FILE` shows which.
title: how little space on the root volume of {primary} is too little
cause: >-
  the root file system of {primary} is filled until less and less is left;
  on a Kubernetes node this counts from the kubelet's limit, unless the cluster file allows crossing it
effect: >-
  the service keeps its data elsewhere: users notice nothing, or only at the very end
tags: [threshold, disk]

baseline: 10s
stable: 5s
settle_max: 10min
resync_max: 24h

faults:
  - {fault: disk.fill, on: "{primary}", hold: 30s, with: {mount: /, spare_kubelet: true}}

threshold:
  vary: leave
  from: 1MiB
  to: 128MiB
  scale: log
  fit: true
  resolution: 20%
  worse: less
  repeat: 3
  settle: 10s
  broken_when: {error_rate: 5%}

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

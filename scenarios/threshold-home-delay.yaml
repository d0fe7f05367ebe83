# Words in braces stand for parts of your cluster: `ernstfall list scenarios --cluster FILE` shows which.
title: how far away the home link may be
cause: >-
  packets between {standby} and {primary} take longer and longer
effect: >-
  every write waits for two ways to {standby}: above some delay it takes too long, later DRBD gives the connection up
tags: [threshold, network, home]

baseline: 10s
stable: 5s
settle_max: 10min
resync_max: 24h

faults:
  - {fault: net.delay, on: "{standby}", hold: 40s, with: {from: "{primary}"}}

threshold:
  vary: delay
  from: 10ms
  to: 4s
  scale: log
  fit: true
  resolution: 15%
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
  rto_max: 30s
  lost_max: 0

# Words in braces stand for parts of your cluster: `ernstfall list scenarios --cluster FILE` shows which.
title: failover rehearsal
cause: >-
  each standby mounts a copy of its data and starts the service on it, in a private network
effect: >-
  the copy is clean and holds every acknowledged file, the service works on it, and users notice nothing
tags: [drbd, rehearsal]

baseline: 10s
stable: 5s
settle_max: 10min
resync_max: 24h

# It ends as soon as it is done. `ernstfall list faults` shows the limits that `with` can change.
faults:
  - {fault: drbd.rehearse, on: "{each-standby}", hold: 15min}

# Few requests: each can cost OpenCloud a password hash, and each upload leaves it a lock file.
probes:
  - {probe: webdav.write, rate_max: 1Hz, timeout: 8s}
  - {probe: http.get, timeout: 8s, with: {path: "{health}"}}
  - {probe: drbd.state, on: "*"}

load:
  - {load: ledger.webdav, rate_max: 2Hz, size: 4KiB}

# A standby that is too busy holds up uploads, while the status page still answers.
stop_when:
  service_down_for: 1s
  service_error_rate: {above: 5%, over: 30s}

expect:
  rto_max: 0s
  lost_max: 0

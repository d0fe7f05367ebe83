# Words in braces stand for parts of your cluster: `ernstfall list scenarios --cluster FILE` shows which.
title: each cluster daemon is restarted in turn
cause: >-
  Kubernetes, Corosync, Pacemaker, drbd-reactor, the third vote, the ingress and the daemons that `plan` installs
  are restarted one after the other, wherever they run, as their packages do in an upgrade
effect: >-
  the node that serves is never reset; a restart of its own cluster manager may hand the service over
tags: [everyday, unit, assess]

baseline: 10s
stable: 5s
settle_max: 10min
resync_max: 24h

faults:
  - {fault: unit.restart, on: "{nodes}", for_each: daemon, hold: 3min}

# The run is long, so it asks the service less often than others do.
probes:
  - {probe: webdav.write, rate_max: 2Hz, timeout: 2s}
  - {probe: webdav.read, rate_max: 2Hz, timeout: 2s}
  - {probe: drbd.state, on: "*"}
  - {probe: node.reach, on: "*", rate: 2Hz, timeout: 1s}

load:
  - {load: ledger.webdav, rate_max: 0.5Hz, size: 4KiB}

expect:
  undisturbed: true
  lost_max: 0

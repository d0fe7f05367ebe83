# Words in braces stand for parts of your cluster: `ernstfall list scenarios --cluster FILE` shows which.
title: "{control} restarts while {standby} is away"
cause: >-
  {standby} is switched off, as it may be for days; 90 s later {control} is off for 30 s, as in a reboot
effect: >-
  where a majority decides, {primary} is alone for that time; it should serve on
tags: [everyday, node, power, assess]

baseline: 10s
stable: 5s
settle_max: 10min
resync_max: 24h

faults:
  - {fault: node.power-off, on: "{standby}", hold: 4min}
  - {fault: node.power-cycle, on: "{control}", at: 90s, hold: 2min, may_lose_quorum: true, with: {off_for: 30s}}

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

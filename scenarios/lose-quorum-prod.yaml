# Words in braces stand for parts of your cluster: `ernstfall list scenarios --cluster FILE` shows which.
# Needs DRBD 9 with a quorum. With `on-no-quorum io-error` the run ends dirty: the file system of the Primary gives up, and
# somebody has to mount it again.
title: "{primary} is cut off from every member of DRBD's quorum"
cause: >-
  {primary}'s connections of DRBD to {standby} and to the tie-breaker are cut for 30 s while it is Primary
effect: >-
  with suspend-io writes wait for 30 s; with io-error the file system gives up, and stays so until it is mounted again
compare_with: lose-quorum-prod-attended
tags: [drbd, quorum]

baseline: 10s
stable: 5s
settle_max: 5min
resync_max: 24h

faults:
  - {fault: drbd.quorum-loss, on: "{primary}", hold: 30s, await_takeover: true}

# What asks the service has no rate here: it is asked as often as it can carry.
probes:
  - {probe: webdav.write, timeout: 2s}
  - {probe: webdav.read, timeout: 2s}
  - {probe: http.get, timeout: 2s, with: {path: "{health}"}}
  - {probe: drbd.state, on: "*"}
  - {probe: node.reach, on: "*", rate: 2Hz, timeout: 1s}

load:
  - {load: ledger.webdav, size: 4KiB}
  - {load: canary.block, rate: 10Hz, with: {path: "{volume}"}}

expect:
  rto_max: 60s
  survives: if-able
  back_after_max: 30s
  lost_max: 0

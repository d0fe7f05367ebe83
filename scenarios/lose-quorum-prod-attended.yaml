# Words in braces stand for parts of your cluster: `ernstfall list scenarios --cluster FILE` shows which.
# Needs DRBD 9 with a quorum and `on-no-quorum io-error`: with suspend-io nothing could be unmounted.
title: "{primary} is cut off from every member of DRBD's quorum, operator follows the runbook"
cause: >-
  {primary}'s connections of DRBD to {standby} and to the tie-breaker are cut for 60 s while it is Primary
effect: >-
  the operator promotes {standby} without fencing {primary}, which can write no more, and switches the ingress
compare_with: lose-quorum-prod
tags: [drbd, quorum, attended]

baseline: 10s
stable: 5s
settle_max: 5min
resync_max: 24h

faults:
  - {fault: drbd.quorum-loss, on: "{primary}", hold: 60s}

# What the operator does stands in the cluster file, as `runbook`. The others have a quorum without the Primary, so that
# the standby may be promoted whatever the Primary says of itself.
operator:
  reaction: 15s
  # Before the two meet again: one that still was Primary itself would not be let in.
  then:
    - {name: "stop the service on {primary}", on: "{primary}", run: [systemctl, stop, "{service}"], timeout: 30s, attempts: 3}
    - {name: "unmount on {primary}", on: "{primary}", run: [systemctl, stop, "{mount-unit}"], timeout: 30s, attempts: 3}
    - {name: "demote {primary}", on: "{primary}", run: [drbdadm, secondary, "{resource}"], timeout: 30s, attempts: 10}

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
  rto_max: 45s
  lost_max: 0

# Words in braces stand for parts of your cluster: `ernstfall list scenarios --cluster FILE` shows which.
title: "{primary} loses power, operator follows the runbook"
cause: the power of {primary} is cut while it is DRBD Primary and serves the files
effect: >-
  the operator promotes {standby} and switches the ingress; users are served by {standby} until {primary} is back,
  has resynced, and takes over again
compare_with: kill-prod
tags: [node, power, attended, assess]

baseline: 10s
outlast_page_cache: true
stable: 5s
settle_max: 10min
resync_max: 24h
node_back_max: 5min

faults:
  - fault: node.power-off
    on: "{primary}"
    hold: 45s
    await_takeover: true
    end_when_recovered: true

# What the operator does stands in the cluster file, as `runbook`.
operator:
  reaction: 15s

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

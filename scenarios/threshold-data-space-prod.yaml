# Words in braces stand for parts of your cluster: `ernstfall list scenarios --cluster FILE` shows which.
title: how little space on the data volume is too little, for videos
cause: >-
  the file system with the users' files on {primary} is filled until less and less is left
effect: >-
  writes go on while there is room for them; below some level they fail with 507 or 500, and nothing acknowledged is lost
tags: [threshold, disk]

baseline: 20s
stable: 5s
settle_max: 10min
resync_max: 24h

faults:
  - {fault: disk.fill, on: "{primary}", hold: 30s, with: {mount: "{volume}"}}

threshold:
  vary: leave
  from: 1MiB
  to: 32MiB
  scale: log
  fit: true
  resolution: 25%
  worse: less
  repeat: 2
  settle: 10s

household: {up_to: video}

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

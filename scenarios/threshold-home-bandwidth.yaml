# Words in braces stand for parts of your cluster: `ernstfall list scenarios --cluster FILE` shows which.
title: how slow the home link may be, for videos
cause: >-
  what {standby} sends and receives is limited further and further
effect: >-
  uploads reach {standby} later and later: below some rate they have no second copy in time
tags: [threshold, network, home]

baseline: 20s
stable: 5s
settle_max: 10min
resync_max: 24h

faults:
  - {fault: net.throttle, on: "{standby}", hold: 40s, with: {from: "{primary}"}}

threshold:
  vary: rate
  from: 32kbit
  to: 100Mbit
  scale: log
  fit: true
  resolution: 25%
  worse: less
  repeat: 2
  settle: 10s

# On a slow line the kernel stalls an upload now and then, and a proxy cuts it off. One good video would prove little.
household: {up_to: video, videos: 5}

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

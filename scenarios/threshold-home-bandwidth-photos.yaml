# Words in braces stand for parts of your cluster: `ernstfall list scenarios --cluster FILE` shows which.
title: how slow the home link may be, for photos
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

household: {up_to: photo}

# The household's uploads judge a level. These write only every four seconds: once a second, they would take a sixth of
# the slowest line that still carries a photo in time.
probes:
  - {probe: webdav.read, rate_max: 2Hz, timeout: 2s}
  - {probe: http.get, rate_max: 2Hz, timeout: 2s, with: {path: "{health}"}}
  - {probe: webdav.write, rate_max: 0.25Hz, timeout: 2s}
  - {probe: drbd.state, on: "*"}
  - {probe: node.reach, on: "*", rate: 2Hz, timeout: 1s}

load:
  - {load: ledger.webdav, rate_max: 0.25Hz, size: 4KiB}

expect:
  lost_max: 0

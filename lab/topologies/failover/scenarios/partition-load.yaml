title: load is cut off from everyone
cause: >-
  no packet passes between load and anyone else, users included, for 30 s; our own SSH connection is exempt
effect: >-
  users notice nothing: prod and mirror have two votes of three without load
tags: [nightly, network, assess]

baseline: 10s
stable: 5s
settle_max: 10min

faults:
  - {fault: net.isolate, on: load, hold: 30s}

# Service probes have no rate here: it is fitted to what the service can handle.
probes:
  - {probe: webdav.write, timeout: 2s}
  - {probe: webdav.read, timeout: 2s}
  - {probe: http.get, timeout: 2s, with: {path: /status.php, json: {installed: true}}}
  - {probe: drbd.state, on: "*"}
  - {probe: node.reach, on: "*", rate: 2Hz, timeout: 1s}

load:
  - {load: ledger.webdav, size: 4KiB}
  - {load: canary.block, rate: 10Hz, with: {path: /srv/cloud}}

expect:
  rto_max: 2min
  lost_max: 0

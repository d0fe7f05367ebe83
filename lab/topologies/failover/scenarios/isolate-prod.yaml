title: prod is cut off from everyone
cause: >-
  no packet passes between prod and anyone else for up to 75 s; our own SSH connection is exempt
effect: >-
  prod acknowledges nothing any more and loses its quorum; mirror has the vote of load, restarts prod and
  serves
tags: [network, assess]

baseline: 10s
stable: 5s
settle_max: 10min
node_back_max: 5min

faults:
  - {fault: net.isolate, on: prod, hold: 75s, end_when_recovered: true}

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

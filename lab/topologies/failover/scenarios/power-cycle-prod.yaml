title: prod's power fails for a moment
cause: the power of prod is cut and comes back two seconds later
effect: >-
  prod is lost for the cluster before it has booted: as if its power had stayed off
tags: [nightly, node, power, assess]

baseline: 10s
stable: 5s
settle_max: 10min
node_back_max: 5min

faults:
  - fault: node.power-cycle
    on: prod
    hold: 5min
    with: {off_for: 2s}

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

title: the service's processes are killed
cause: >-
  every process of the web server on prod gets SIGKILL
effect: >-
  Pacemaker finds it dead and starts it again; nothing is lost
tags: [nightly, process, assess]

baseline: 10s
stable: 5s
settle_max: 10min

faults:
  - {fault: unit.kill, on: prod, hold: 60s, with: {unit: apache2.service}}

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

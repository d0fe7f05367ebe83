title: the service hangs
cause: >-
  the web server on prod is frozen for up to 60 s: it holds its connections and answers nothing
effect: >-
  the web server is ended for its silence, and Pacemaker starts it again; requests that waited get no answer
tags: [process, assess]

baseline: 10s
stable: 5s
settle_max: 10min

faults:
  - {fault: unit.pause, on: prod, hold: 60s, end_when_recovered: true, with: {unit: apache2.service}}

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

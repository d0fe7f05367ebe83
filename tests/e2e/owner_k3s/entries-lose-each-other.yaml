title: "{ingress} and {second-ingress} lose each other for seconds"
cause: no packet passes between {ingress} and {second-ingress} for 5 s, in either direction
effect: the address stays where it is, and users notice nothing
tags: [network]

baseline: 10s
stable: 20s
settle_max: 10min

faults:
  - {fault: net.partition, on: "{second-ingress}", hold: 5s, with: {from: "{ingress}"}}

probes:
  - {probe: webdav.write, timeout: 2s}
  - {probe: webdav.read, timeout: 2s}
  - {probe: http.get, timeout: 2s, with: {path: "{health}"}}
  - {probe: drbd.state, on: "*"}
  - {probe: node.reach, on: "*", rate: 2Hz, timeout: 1s}

load:
  - {load: ledger.webdav, size: 4KiB}

expect:
  rto_max: 5s
  lost_max: 0

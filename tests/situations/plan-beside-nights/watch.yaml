title: looks on
baseline: 2s
stable: 1s
faults: []
probes:
  - {probe: drbd.state, on: "*"}

title: prod loses power
faults:
  - {fault: node.power-off, on: mirror, hold: 45s, with: {by: switch}}
probes:
  - {probe: drbd.state, on: "*"}

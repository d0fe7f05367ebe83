title: prod loses power
faults:
  - {fault: node.power-off, on: prod, hold: 45s}
probes:
  - {probe: drbd.state, on: "*"}
operator:
  reaction: 15s
  steps:
    - {name: promote, on: mirror, run: drbdadm primary r0 && mount -a}

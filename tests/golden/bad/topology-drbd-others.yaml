lab: l
nodes: {prod: {address: 10.77.0.11}, mirror: {address: 10.77.0.12}, load: {address: 10.77.0.13}}
drbd:
  resource: r0
  primary: prod
  secondary: mirror
  others: {r0: {primary: prod}, db: {primary: load}, "a b": {primary: prod}}

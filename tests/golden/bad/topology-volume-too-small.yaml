lab: l
nodes: {prod: {address: 10.77.0.11}, mirror: {address: 10.77.0.12}, load: {address: 10.77.0.13}}
timings: default
drbd: {resource: r0, primary: prod, secondary: mirror}
service: {name: cloud.lab.test, user: u, ingress: load}
volume: {full_activity_log: true}

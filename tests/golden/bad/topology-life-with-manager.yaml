lab: l
nodes: {prod: {address: 10.77.0.11}, mirror: {address: 10.77.0.12}, load: {address: 10.77.0.13}}
drbd: {resource: r0, primary: prod, secondary: mirror, size: 1GiB, others: {db: {primary: prod}}}
service: {name: cloud.lab.test, user: u, address: 10.77.0.20, manager: cluster.service}
volume: {full_activity_log: true}

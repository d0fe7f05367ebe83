# Two nodes with data, and Prometheus on a third, which can install Debian's Alertmanager.
lab: alerts
network: 10.77.0.0/24
drbd: {resource: r0, primary: prod, secondary: mirror, protocol: C, size: 96MiB}
service: {name: cloud.lab.test, user: einstein, ingress: mirror}
nodes:
  prod:   {address: 10.77.0.11, memory: 640MiB, roles: [drbd-primary, service]}
  mirror: {address: 10.77.0.12, memory: 640MiB, roles: [drbd-secondary, ingress]}
  dash:   {address: 10.77.0.14, memory: 640MiB, roles: [monitoring]}
archive: [prometheus-alertmanager]

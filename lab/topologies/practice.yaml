# Three nodes, to practise on as on a real cluster.
lab: practice
network: 10.77.0.0/24
drbd: {resource: r0, primary: atlas, secondary: borg, protocol: C, size: 96MiB}
service: {name: cloud.practice.test, user: marie, ingress: curie}
nodes:
  atlas: {address: 10.77.0.21, memory: 640MiB, roles: [drbd-primary, service]}
  borg:  {address: 10.77.0.22, memory: 640MiB, roles: [drbd-secondary]}
  curie: {address: 10.77.0.23, memory: 512MiB, roles: [ingress, control]}

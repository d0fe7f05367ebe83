# Three machines with none of the usual names, for a lab that stands for somebody's real cluster.
lab: other-names
network: 10.78.0.0/24
drbd: {resource: files, primary: atlas, secondary: borg, protocol: C, size: 96MiB, net: {ping-int: 10}}
service: {name: cloud.lab.test, user: einstein, ingress: curie}
nodes:
  atlas: {address: 10.78.0.21, memory: 640MiB, roles: [drbd-primary, service]}
  borg:  {address: 10.78.0.22, memory: 640MiB, roles: [drbd-secondary], labels: {fenceable: "false"}}
  curie: {address: 10.78.0.23, memory: 512MiB, roles: [ingress]}

# A cluster like `owner` whose names, resource and timeouts are all its own.
lab: pods
drbd: {resource: files, primary: atlas, secondary: borg, size: 96MiB}
k3s: {server: curie, node_grace: 20s, pod_toleration: 7s}
service: {name: cloud.lab.test, user: einstein, ingress: curie}
nodes:
  atlas: {address: 10.77.0.21, roles: [drbd-primary, service]}
  borg:  {address: 10.77.0.22, roles: [drbd-secondary, service]}
  curie: {address: 10.77.0.23, memory: 1GiB, roles: [ingress, control]}
overlay: [k3s/root, owner/root]

# Like practice, with room for what users upload in a minute without a pause.
lab: busy
nat: true  # for durable-uploads
network: 10.77.0.0/24
drbd: {resource: r0, primary: atlas, secondary: borg, protocol: C, size: 512MiB}
service: {name: cloud.practice.test, user: marie, ingress: curie}
nodes:
  atlas: {address: 10.77.0.21, memory: 1GiB, roles: [drbd-primary, service]}
  borg:  {address: 10.77.0.22, memory: 1GiB, roles: [drbd-secondary]}
  curie: {address: 10.77.0.23, memory: 512MiB, roles: [ingress, control]}

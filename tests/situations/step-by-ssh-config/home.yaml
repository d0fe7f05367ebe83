cluster: home
nodes:
  atlas: {address: 127.0.0.11, ssh: {host: atlas}, roles: [drbd-primary]}
  borg: {address: 127.0.0.12, ssh: {host: borg}, roles: [drbd-secondary]}
drbd: {resource: r0, nodes: [atlas, borg]}

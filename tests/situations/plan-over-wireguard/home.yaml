cluster: home
nodes:
  atlas: {address: 203.0.113.11, ssh: {host: atlas}, roles: [drbd-primary]}
  borg: {address: 203.0.113.12, ssh: {host: borg}, roles: [drbd-secondary]}
  curie: {address: 203.0.113.13, ssh: {host: curie}, roles: [ingress]}
  dirac: {address: 203.0.113.14, ssh: {host: dirac}}
drbd: {resource: r0, nodes: [atlas, borg]}
service: {url: "https://cloud.example/", units: [cloud.service]}

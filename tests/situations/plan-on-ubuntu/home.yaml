cluster: home
nodes:
  atlas: {address: 127.0.0.11, ssh: {host: atlas}, roles: [drbd-primary]}
  borg: {address: 127.0.0.12, ssh: {host: borg}, roles: [drbd-secondary]}
  curie: {address: 127.0.0.13, ssh: {host: curie}, roles: [ingress]}
  dirac: {address: 127.0.0.14, ssh: {host: dirac}}
drbd: {resource: r0, nodes: [atlas, borg]}
service: {url: "https://cloud.example/", units: [cloud.service]}

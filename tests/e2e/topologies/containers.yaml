# The pair with Docker and Podman, behind an ingress.
lab: containers
drbd: {resource: r0, primary: prod, secondary: mirror, protocol: C, size: 96MiB}
service: {name: cloud.lab.test, user: einstein, ingress: load}
packages: [docker.io, docker-compose, docker-registry, podman, busybox-static]
nodes:
  prod:   {address: 10.77.0.11, memory: 1GiB, roles: [drbd-primary, service]}
  mirror: {address: 10.77.0.12, memory: 1GiB, roles: [drbd-secondary]}
  load:   {address: 10.77.0.13, memory: 512MiB, roles: [ingress]}

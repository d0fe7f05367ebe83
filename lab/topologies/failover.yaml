# A pair that takes over by itself, with Pacemaker and fencing.
#
# A pair that takes over by itself: no ingress, a floating address, a management controller per node with data,
# and a witness. What runs on the nodes is in the folder `failover`; docs/reference/labs.md says why.
lab: failover
network: 10.77.0.0/24
drbd: {resource: r0, primary: prod, secondary: mirror, protocol: C, size: 96MiB}
service: {name: cloud.lab.test, user: einstein, address: 10.77.0.10, manager: cluster.service}
nodes:
  prod:   {address: 10.77.0.11, bmc: 10.77.0.111, memory: 640MiB, roles: [drbd-primary, service]}
  mirror: {address: 10.77.0.12, bmc: 10.77.0.112, memory: 640MiB, roles: [drbd-secondary]}
  load:   {address: 10.77.0.13, memory: 512MiB, roles: [control]}
  dash:   {address: 10.77.0.14, memory: 512MiB, roles: [monitoring]}
overlay: [failover/root]
packages: [pacemaker, corosync-qdevice, corosync-qnetd, crmsh, resource-agents, fence-agents, ipmitool, psmisc, curl]

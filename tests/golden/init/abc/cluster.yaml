# Written by `ernstfall init` on 2026-12-24, from what the nodes said. Look it over: it is yours now.
# All keys: docs/reference/cluster-file.md, or `ernstfall schema cluster --markdown`
cluster: abc

all_nodes:
  ssh: {user: root, identity: /home/me/.ssh/id_ed25519}
  power:
    kind: command
    "on": [./power, "{node}", "on"]
    "off": [./power, "{node}", "off"]
    status: [./power, "{node}", status]

nodes:
  atlas:
    address: 10.77.0.21
    roles: [drbd-primary, service]
  borg:
    address: 10.77.0.22
    roles: [drbd-secondary]
  curie:
    address: 10.77.0.23
    roles: [ingress]

drbd: {resource: r0, nodes: [atlas, borg], mount: /srv/cloud, disk: /dev/mapper/data}
# To predict how long a resync takes, add the slowest line between these nodes to `drbd`, such as
#   line_rate: 20Mbit

service:
  url: "https://cloud.abc.test/"
  units: [apache2.service]  # assumed: apache2.service listens on port 443 of atlas
  # The shipped scenarios upload files, so they need a user of their own:
  # user: probe
  # password: {env: CLOUD_PASSWORD}   # never in this file

# What a person does when the Primary is gone, and to go back: proposed from what the nodes have.
# Look it over before you run an attended scenario.
runbook:
  steps:
    - {name: "promote {standby}", on: "{standby}", run: "drbdadm primary r0", timeout: 20s, attempts: 15}
    - {name: "mount on {standby}", on: "{standby}", run: "systemctl start srv-cloud.mount", timeout: 30s, attempts: 3}
    - {name: "start the service on {standby}", on: "{standby}", run: "systemctl start {service}", timeout: 60s, attempts: 5}
    - {name: "send users to {standby}", on: curie, run: "sed -i -E 's/\\b(10[.]77[.]0[.]21|10[.]77[.]0[.]22)\\b/@{standby}@/g; s/@atlas@/10.77.0.21/g; s/@borg@/10.77.0.22/g' /etc/haproxy/active", timeout: 20s, attempts: 3}
    - {name: "restart haproxy.service", on: curie, run: "systemctl restart haproxy.service", timeout: 20s, attempts: 3}
  restore:
    - {name: "stop the service on {standby}", on: "{standby}", run: "systemctl stop {service}", timeout: 30s, attempts: 3}
    - {name: "unmount on {standby}", on: "{standby}", run: "systemctl stop srv-cloud.mount", timeout: 30s, attempts: 3}
    - {name: "stop cloud-primary.service", on: "{standby}", run: "systemctl stop cloud-primary.service", timeout: 30s, attempts: 3}
    - {name: "demote {standby}", on: "{standby}", run: "drbdadm secondary r0", timeout: 20s, attempts: 10}
    - {name: "forget failed starts", on: "{primary}", run: "systemctl reset-failed", timeout: 20s, attempts: 3}
    - {name: "promote {primary}", on: "{primary}", run: "drbdadm primary r0", timeout: 20s, attempts: 15}
    - {name: "mount on {primary}", on: "{primary}", run: "systemctl start srv-cloud.mount", timeout: 30s, attempts: 3}
    - {name: "start the service on {primary}", on: "{primary}", run: "systemctl start {service}", timeout: 60s, attempts: 5}
    - {name: "send users to {primary}", on: curie, run: "sed -i -E 's/\\b(10[.]77[.]0[.]21|10[.]77[.]0[.]22)\\b/@{primary}@/g; s/@atlas@/10.77.0.21/g; s/@borg@/10.77.0.22/g' /etc/haproxy/active", timeout: 20s, attempts: 3}
    - {name: "restart haproxy.service", on: curie, run: "systemctl restart haproxy.service", timeout: 20s, attempts: 3}
  repair:  # proposed: a run restarts the service if users are not served after the fault
    - {name: "restart the service", on: "{service-node}", run: "systemctl restart {service}", timeout: 120s, attempts: 1}

# `ernstfall night` only rehearses a failover, which cuts nobody off. To allow real faults too: monthly, weekly or nightly.
# `scenarios` chooses them by name or tag, as in {faults: weekly, scenarios: [nightly, -power]}.
nights: {faults: never}

# When runs may begin, in local time:
# guards: {windows: ["02:00-05:00"]}

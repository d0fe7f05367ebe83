# Written by `ernstfall init` on 2026-12-24, from what the nodes said. Look it over: it is yours now.
# All keys: docs/reference/cluster-file.md, or `ernstfall schema cluster --markdown`
cluster: abc

nodes:
  atlas:
    address: 10.77.0.21
    roles: [drbd-primary, service]
    ssh: {user: root, identity: /home/me/.ssh/id_ed25519}
    power: {kind: command, "on": [./power, atlas, "on"], "off": [./power, atlas, "off"], status: [./power, atlas, status]}
  borg:
    address: 10.77.0.22
    roles: [drbd-secondary]
    ssh: {user: root, identity: /home/me/.ssh/id_ed25519}
    power: {kind: command, "on": [./power, borg, "on"], "off": [./power, borg, "off"], status: [./power, borg, status]}
  curie:
    address: 10.77.0.23
    roles: [ingress]
    ssh: {user: root, identity: /home/me/.ssh/id_ed25519}
    power: {kind: command, "on": [./power, curie, "on"], "off": [./power, curie, "off"], status: [./power, curie, status]}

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
    - {name: "promote borg", on: borg, run: [drbdadm, primary, r0], timeout: 20s, attempts: 15}
    - {name: "mount on borg", on: borg, run: [systemctl, start, srv-cloud.mount], timeout: 30s, attempts: 3}
    - {name: "start the service on borg", on: borg, run: [systemctl, start, "{service}"], timeout: 60s, attempts: 5}
    - {name: "send users to borg", on: curie, run: [sed, "-i", "s/10[.]77[.]0[.]21/10.77.0.22/g", /etc/haproxy/active], timeout: 20s, attempts: 3}
    - {name: "restart haproxy.service", on: curie, run: [systemctl, restart, haproxy.service], timeout: 20s, attempts: 3}
  restore:
    - {name: "stop the service on borg", on: borg, run: [systemctl, stop, "{service}"], timeout: 30s, attempts: 3}
    - {name: "unmount on borg", on: borg, run: [systemctl, stop, srv-cloud.mount], timeout: 30s, attempts: 3}
    - {name: "stop cloud-primary.service", on: borg, run: [systemctl, stop, cloud-primary.service], timeout: 30s, attempts: 3}
    - {name: "demote borg", on: borg, run: [drbdadm, secondary, r0], timeout: 20s, attempts: 10}
    - {name: "forget failed starts", on: atlas, run: [systemctl, reset-failed], timeout: 20s, attempts: 3}
    - {name: "promote atlas", on: atlas, run: [drbdadm, primary, r0], timeout: 20s, attempts: 15}
    - {name: "mount on atlas", on: atlas, run: [systemctl, start, srv-cloud.mount], timeout: 30s, attempts: 3}
    - {name: "start the service on atlas", on: atlas, run: [systemctl, start, "{service}"], timeout: 60s, attempts: 5}
    - {name: "send users to atlas", on: curie, run: [sed, "-i", "s/10[.]77[.]0[.]22/10.77.0.21/g", /etc/haproxy/active], timeout: 20s, attempts: 3}
    - {name: "restart haproxy.service", on: curie, run: [systemctl, restart, haproxy.service], timeout: 20s, attempts: 3}
  repair:  # proposed: a run restarts the service if users are not served after its undo
    - {name: "restart the service", on: "{service-node}", run: [systemctl, restart, "{service}"], timeout: 120s, attempts: 1}

# Nights only rehearse a takeover, which cuts nobody off. To allow real faults too: monthly, weekly or nightly.
nights: {faults: never}

# When runs may begin, in local time:
# guards: {windows: ["02:00-05:00"]}

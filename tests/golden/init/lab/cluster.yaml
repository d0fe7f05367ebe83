# Written by `ernstfall init` on 2026-12-19, from what the nodes said. Look it over: it is yours now.
# All keys: docs/reference/cluster-file.md, or `ernstfall schema cluster --markdown`
cluster: home

all_nodes:
  ssh: {user: root, identity: /home/me/.ssh/id_ed25519}

nodes:
  prod:
    address: 10.77.0.11
    roles: [drbd-primary, service]
  mirror:
    address: 10.77.0.12
    roles: [drbd-secondary]
  load:
    address: 10.77.0.13
    roles: [ingress]
  dash:
    address: 10.77.0.14
    roles: [monitoring]

drbd: {resource: r0, nodes: [prod, mirror], mount: /srv/cloud, disk: /dev/mapper/data}
# To predict how long a resync takes, add the slowest line between these nodes to `drbd`, such as
#   line_rate: 20Mbit

# What users call. Without it runs see DRBD and the nodes, and not what users see.
# service:
#   url: https://cloud.example.org/   # or client: [postgresql, host=HOST, dbname=NAME], or client: [folder, /mnt/share]
#   user: probe                       # a user of its own; with it, lost writes are counted
#   password: {env: CLOUD_PASSWORD}   # never in this file

# What a person does when the Primary is gone, and to go back: proposed from what the nodes have.
# Look it over before you run an attended scenario.
runbook:  # not seen, so add it: where the volume is mounted, and how users are sent to mirror, and how to start and stop the service that uses the volume
  steps:
    - {name: "promote {standby}", on: "{standby}", run: "drbdadm primary r0", timeout: 20s, attempts: 15}
  restore:
    - {name: "demote {standby}", on: "{standby}", run: "drbdadm secondary r0", timeout: 20s, attempts: 10}
    - {name: "forget failed starts", on: "{primary}", run: "systemctl reset-failed", timeout: 20s, attempts: 3}
    - {name: "promote {primary}", on: "{primary}", run: "drbdadm primary r0", timeout: 20s, attempts: 15}

prometheus: {url: "http://10.77.0.14:9090"}

# How the power of a node is switched. Without it, a power cut is a kernel crash that ends by itself.
# Under the node, one of `command`, `libvirt`, `netcup`, `amt`, `redfish` and `ipmi`:
#   power: {kind: command, on: [./power, NODE, "on"], off: [./power, NODE, "off"], status: [./power, NODE, status]}

# `ernstfall night` only rehearses a failover, which cuts nobody off. To allow real faults too: monthly, weekly or nightly.
# `scenarios` chooses them by name or tag, as in {faults: weekly, scenarios: [nightly, -power]}.
nights: {faults: never}

# When runs may begin, in local time:
# guards: {windows: ["02:00-05:00"]}

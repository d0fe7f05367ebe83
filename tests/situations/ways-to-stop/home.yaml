cluster: home
disposable: true
nodes:
  borg:
    address: 127.0.0.11
    power: {kind: command, "on": [./power, "on"], "off": [./power, "off"], status: [./power, status]}

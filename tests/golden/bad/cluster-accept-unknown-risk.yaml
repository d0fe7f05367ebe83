cluster: home
nodes:
  prod: {address: 192.0.2.11, ssh: {transport: local}}
accept_risks:
  - {risk: node:prod, reason: no second machine, until: 2027-06-01}
  - {risk: node:prdo, reason: no second machine, until: 2027-06-01}
  - {risk: dirty, reason: it never hurts, until: 2027-06-01}

lab: l
nodes: {prod: {address: 10.77.0.11}, mirror: {address: 10.77.0.12}, load: {address: 10.77.0.13}}
sites:
  home: {nodes: [mirror, prodd], round_trip: 24s, out: 20, in: 5Gbit, loss: 50%}
  away: {nodes: [mirror], out: 1Mbit}
  none: {nodes: [], out: 1Mbit, in: 1Mbit}

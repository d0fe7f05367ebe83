lab: l
nodes: {prod: {address: 10.77.0.11}, mirror: {address: 10.77.0.12}, load: {address: 10.77.0.13}}
volume: {files: 1}
neighbours: {every: 1s, backup: [dash], users: [load], pods: true}

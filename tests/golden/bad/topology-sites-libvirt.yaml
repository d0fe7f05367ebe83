lab: l
nodes: {prod: {address: 10.77.0.11}, mirror: {address: 10.77.0.12}, load: {address: 10.77.0.13}}
machines: libvirt
sites: {home: {nodes: [mirror], out: 20Mbit, in: 50Mbit}}

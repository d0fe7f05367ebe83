lab: k3d
k3d: {manifests: [own-manifest.yaml]}

# K3s in Docker, without DRBD.
#
# K3s in Docker: load, prod and mirror, with a small WebDAV service behind Traefik. Needs Docker and k3d, and has no DRBD.
lab: k3d
k3d:
  volume: 64MiB
  # image: rancher/k3s:v1.36.3-k3s1
  # arguments: [--k3s-arg, "--disable=metrics-server@server:0"]
  # manifests: [my-app.yaml, more-manifests]

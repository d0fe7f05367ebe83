#!/bin/sh
# k8s: what the API of Kubernetes says, on a node that has a key for it. With "traefik" as $1, also about that.
. ./sections.sh
. ./k8s_api.sh
. ./traefik.sh

if ! has_key; then
  # Told to be a control node, it must have one somewhere.
  [ -z "$kubernetes_server" ] || for section in ready nodes pods deployments claims volumes budgets traefik; do
    echo "!! $section there is no key for the API at $key"
  done
  whole
fi
ready() { api /readyz 2>&1 | tail -n 1; }

tell ready ready
tell a-minute-ago date -u -d "@$(($(date +%s) - 60))" +%Y-%m-%dT%H:%M:%SZ
tell nodes api /api/v1/nodes
tell pods api /api/v1/pods
tell deployments api /apis/apps/v1/deployments
tell claims api /api/v1/persistentvolumeclaims
tell volumes api /api/v1/persistentvolumes
tell budgets api /apis/policy/v1/poddisruptionbudgets
[ "${1:-}" != traefik ] || tell traefik traefik_objects
whole

#!/bin/sh
# k8s: what the API of Kubernetes says, on a node that has a key for it. With "traefik" as $1, also about that.
# $2 is the namespace of the service, if pods run it.
. ../../foundation/node_scripts/lists.sh
. ./traefik.sh

if ! has_key; then
  # Told to be a control node, it must have one somewhere.
  [ -z "$kubernetes_server" ] || for section in ready nodes pods deployments claims persistent-volumes budgets traefik; do
    echo "!! $section there is no key for the API at $key"
  done
  whole
fi
ready() { api /readyz 2>&1 | tail -n 1 | sed 's/\[+\][^ ]* ok\\n//g'; }

readiness=$(ready)
tell a-minute-ago date -u -d "@$(($(date +%s) - 60))" +%Y-%m-%dT%H:%M:%SZ
tell_cluster
[ "${1:-}" != traefik ] || tell traefik traefik_objects
[ -z "${2:-}" ] || tell_namespace "$2"
# The datastore has two seconds to answer, which a small node misses while our scripts all start.
case $readiness in *'readyz check failed'*) readiness=$(ready) ;; esac
tell ready printf %s "$readiness"
whole

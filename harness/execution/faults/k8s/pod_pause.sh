#!/bin/sh
# pod_pause: freezes the containers of pods. The pod's own group stays thawed, so that a restarted container runs.
. ../freezer.sh
. ../../../foundation/node_scripts/containers.sh

# $1 the node's name in the cluster file $2 namespace $3 selector
node_name=$1 ns=$2 selector=$3
groups_to_freeze() {
  for container in $(containers_here "$node_name" "$ns" "$selector"); do
    search "$root" -type d -name "*$container*" ! -name '*conmon*' -prune
  done | while read -r c; do
    if grep -q '^populated 1' "$c/cgroup.events" && [ "$(cat "$c/cgroup.freeze")" = 0 ]; then printf '%s\n' "$c"; fi
  done
}

ready() {
  can_freeze
  kubernetes_client >/dev/null || no "neither kubectl nor k3s is installed here (package kubernetes-client, or K3s)"
  [ -r "$kubeconfig" ] || no "the kubelet's key for the API was not found here"
  [ -n "$(groups_to_freeze)" ] || no "no container of a pod $selector in namespace $ns runs here"
}

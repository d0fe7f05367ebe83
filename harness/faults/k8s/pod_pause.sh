#!/bin/sh
# pod_pause: freezes the containers of pods. The pod's own group stays thawed, so that a restarted container runs.
. ../freezer.sh
. ./client.sh

# $1 the node's name in the cluster file $2 namespace $3 selector
node_name=$1 ns=$2 selector=$3
# An agent has only its kubelet's key, which may list the pods of its own node.
for key in "$kubernetes_data/agent/kubelet.kubeconfig" /etc/kubernetes/kubelet.conf; do
  [ -r "$kubeconfig" ] || kubeconfig=$key
done
containers() {
  for known_as in "$(uname -n | tr '[:upper:]' '[:lower:]')" "$node_name"; do
    kube 20 get pods -n "$ns" -l "$selector" --field-selector "spec.nodeName=$known_as" --no-headers \
      -o custom-columns='CONTAINERS:.status.containerStatuses[*].containerID' | grep -oE '[0-9a-f]{64}' && return
  done
}
groups_to_freeze() {
  for container in $(containers); do
    find "$root" -type d -name "*$container*" ! -name '*conmon*' -prune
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

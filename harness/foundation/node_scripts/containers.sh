#!/bin/sh
# containers: the ids of the containers that some pods have on this node.
. ./client.sh

# An agent has only its kubelet's key, which may list the pods of its own node.
for key in "$kubernetes_data/agent/kubelet.kubeconfig" /etc/kubernetes/kubelet.conf; do
  [ -r "$kubeconfig" ] || kubeconfig=$key
done
containers_here() { # NODE NAMESPACE SELECTOR
  for known_as in "$(uname -n | tr '[:upper:]' '[:lower:]')" "$1"; do
    kube 20 get pods -n "$2" -l "$3" --field-selector "spec.nodeName=$known_as" --no-headers \
      -o custom-columns='CONTAINERS:.status.containerStatuses[*].containerID' | grep -oE '[0-9a-f]{64}' && return
  done
}

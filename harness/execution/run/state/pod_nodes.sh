#!/bin/sh
# pod_nodes: on a control node: name and address of the node of each pod of namespace $1 with labels $2 that is Ready and was
# not told to end.
. ../../../foundation/node_scripts/client.sh

[ -r "$kubeconfig" ] || { echo "no key for the API is here" >&2; exit 1; }
all=$(kube 15 get pods -n "$1" -l "$2" --no-headers -o custom-columns='NODE:.spec.nodeName,ADDRESS:.status.hostIP,READY:.status.conditions[?(@.type=="Ready")].status,LEAVING:.metadata.deletionTimestamp') || exit 1
printf '%s\n' "$all" | awk '$3 == "True" && $4 == "<none>" {print $1, $2}'

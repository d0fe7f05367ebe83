#!/bin/sh
# to_volume: while it is applied, new pods can start only on the node that has the volume, and stranded ones are replaced.
. ./steer.sh

# $3 yes: only if a pod is stranded; $4 the workloads, as NAMESPACE:SELECTOR separated by spaces
only_if_stranded=$3 workloads=$4
pods_of() { must pods -n "${1%%:*}" -l "${1#*:}"; } # WORKLOAD
find_stranded() { for workload in $workloads; do pods_of "$workload"; done | not_ready_away_from "$node" | stranded; }

ready() {
  node=$(kube_node) || no "Kubernetes has not exactly one node with the name $node_name"
  [ "$only_if_stranded" = no ] || [ -n "$(find_stranded)" ] || no "no pod is stranded"
  takes_pods "$node" || no "node $node takes no pods"
}

apply() {
  node=$(kube_node) || no "Kubernetes has not exactly one node with the name $node_name"
  begin
  close_other_nodes "$node"
  [ "$only_if_stranded" = no ] || find_stranded | delete_pods 1 || no "a pod cannot be deleted: $(cat "$keep/why")"
}

confirm() {
  for workload in $workloads; do
    pods_of "$workload" | living | awk '$4 == "<none>" {waits = 1} END {exit waits || !NR}' || no "a pod of $workload has no node yet"
  done
  say "every pod has a node"
}

undo() { uncordon_marked; }

undone() {
  is_uncordoned
  say "no node is cordoned with our mark"
}

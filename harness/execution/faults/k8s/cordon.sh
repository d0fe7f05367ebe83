#!/bin/sh
# cordon: no new pod is put on a node.
# shellcheck disable=SC2046 # lists are split into words
. ./nodes.sh

ready() {
  kube_ready
  node=$(kube_node) || no "Kubernetes has not exactly one node with the name $node_name or an address of $node_addresses"
  set -- $(node_state "$node")
  [ $# -gt 2 ] || no "the API does not tell the state of node $node"
  [ "$2" != true ] || no "node $node is cordoned already: the fault would change nothing"
}

apply() {
  node=$(kube_node) || no "Kubernetes has not exactly one node with the name $node_name"
  echo "$node" >"$keep/node"
  begin
  cordon_marked "$node" || no "node $node is cordoned by somebody else meanwhile"
}

confirm() {
  [ -s "$keep/node" ] || no "no node was cordoned"
  node=$(cat "$keep/node")
  see_cordon "$node"
  say "node $node is unschedulable, and the control plane has tainted it"
}

undo() { uncordon_marked; }

undone() {
  is_uncordoned
  say "no node is cordoned by this fault"
}

#!/bin/sh
# drain: every pod leaves a node.
# shellcheck disable=SC2046 # lists are split into words
. ./steer.sh

# $3 seconds to wait; $4 yes: also pods that keep data in an emptyDir
within=$3 emptydir=$4
options() { [ "$emptydir" = no ] || echo --delete-emptydir-data; }
# Those of DaemonSets stay, as do the kubelet's own; finished ones are nothing to lose.
that_leave() { awk '$7 != "DaemonSet" && $7 != "Node" && $5 != "Succeeded" && $5 != "Failed"'; }
pods_on() { pods -A --field-selector "spec.nodeName=$1"; }
owners() { awk '{print $8}' "$keep/pods" | sort -u; }

ready() {
  kube_ready
  node=$(kube_node) || no "Kubernetes has not exactly one node with the name $node_name or an address of $node_addresses"
  set -- $(node_state "$node")
  [ $# -gt 2 ] || no "the API does not tell the state of node $node"
  [ "$3" = '<none>' ] || no "node $node is cordoned by another fault of ours, $3"
  all=$(pods_on "$node") || no "the API does not tell the pods of node $node"
  list=$(printf '%s\n' "$all" | sed '/^$/d' | that_leave)
  [ -n "$list" ] || no "no pod would leave node $node: that is k8s.cordon"
  alone=$(printf '%s\n' "$list" | while read -r ns name uid on phase ready kind rest; do comes_back "$kind" || echo "$ns/$name ($kind)"; done)
  [ -z "$alone" ] || no "nothing would bring these pods back: $(echo $alone)"
  why=$(kube 30 drain "$node" --dry-run=client --ignore-daemonsets $(options) 2>&1 >/dev/null) || no "kubectl would not drain node $node: $why"
}

apply() {
  node=$(kube_node) || no "Kubernetes has not exactly one node with the name $node_name"
  echo "$node" >"$keep/node"
  pods -A >"$keep/before" || no "the API does not tell the pods of node $node"
  awk -v node="$node" '$4 == node' "$keep/before" | that_leave >"$keep/pods"
  ready_with $(owners) >"$keep/had" || no "the API does not tell the pods"
  begin
  # Cordoned by somebody else: it stays so.
  cordon_marked "$node" || : >"$keep/was-cordoned"
  kube $((within + 15)) drain "$node" --ignore-daemonsets $(options) --timeout="$((within * time_scale))s" >/dev/null 2>"$keep/why" ||
    no "node $node is not drained: $(tail -n 1 "$keep/why")"
}

confirm() {
  [ -s "$keep/pods" ] || no "it is not known which pods there were"
  node=$(cat "$keep/node")
  if [ -e "$keep/was-cordoned" ]; then
    set -- $(node_state "$node")
    [ "$2" = true ] || no "node $node is schedulable"
  else
    see_cordon "$node"
  fi
  all=$(pods_on "$node") || no "the API does not tell the pods of node $node"
  left=$(printf '%s\n' "$all" | sed '/^$/d' | that_leave | awk '{print $1 "/" $2}')
  [ -z "$left" ] || no "still on node $node: $(echo $left)"
  # The kubelet itself, not what the API believes.
  running=$(kube 20 get --raw "/api/v1/nodes/$node/proxy/runningpods/" 2>/dev/null) || no "the kubelet of node $node does not tell what it runs"
  while read -r ns name uid rest; do
    case $running in *"\"$uid\""*) no "the kubelet of node $node still runs $ns/$name" ;; esac
  done <"$keep/pods"
  say "$(wc -l <"$keep/pods") pods have left node $node, and its kubelet runs none of them"
}

undo() {
  uncordon_marked
  bring_back "$keep/pods"
}

undone() {
  is_uncordoned
  if [ ! -s "$keep/had" ]; then say "no node is cordoned by this fault"; exit 0; fi
  now=$(ready_with $(owners)) || no "the API does not tell the pods"
  [ "$now" -ge "$(cat "$keep/had")" ] || no "of $(cat "$keep/had") pods that were Ready $now are"
  say "no node is cordoned by this fault; $now pods are Ready, $(cat "$keep/had") were"
}

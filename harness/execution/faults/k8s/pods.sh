#!/bin/sh
# pods: deletes pods, and sees that their successors can start.
# shellcheck disable=SC2046 # lists are split into words
. ./steer.sh

# $3 namespace $4 selector $5 count, 0: all $6 yes: on whatever node $7 seconds of grace, or "own"
ns=$3 selector=$4 count=$5 anywhere=$6 grace=$7
# Of `pods` the ones that the fault is about.
victims() { # NODE
  awk -v node="$1" -v anywhere="$anywhere" '$6 == "True" && $10 == "<none>" && (anywhere == "yes" || $4 == node)' |
    sort -k 2,2 | if [ "$count" = 0 ]; then cat; else head -n "$count"; fi
}
owners() { awk '{print $8}' "$keep/victims" | sort -u; }
# After a partition, K3s' tunnel to the kubelet loses a request.
running_on() { # NODE
  for _ in 1 2; do ! kube 20 get --raw "/api/v1/nodes/$1/proxy/runningpods/" 2>/dev/null || return 0; done
  return 1
}
# Those of the pods that the API still has.
not_gone() {
  all=$(pods -n "$ns") || no "the API does not tell the pods"
  while read -r in name uid rest; do
    case $all in *" $uid "*) echo "$name ($uid)" ;; esac
  done <"$keep/victims"
}

# Longer is more than anybody waits for the confirmation.
ready() {
  kube_ready
  node=$(kube_node) || no "Kubernetes has not exactly one node with the name $node_name or an address of $node_addresses"
  all=$(pods -n "$ns" -l "$selector") || no "the API does not tell the pods $selector of namespace $ns"
  list=$(printf '%s\n' "$all" | sed '/^$/d' | victims "$node")
  n=$(printf '%s' "$list" | grep -c .)
  where="on node $node"
  [ "$anywhere" = no ] || where="of namespace $ns"
  [ "$n" -gt 0 ] || no "no Ready pod $selector $where"
  [ "$n" -ge "$count" ] || no "only $n Ready pods $selector $where; $count are asked for"
  alone=$(printf '%s\n' "$list" | while read -r in name uid on phase ready kind rest; do comes_back "$kind" || echo "$name ($kind)"; done)
  [ -z "$alone" ] || no "nothing would bring these pods back: $(echo $alone)"
  slow=$(printf '%s\n' "$list" | awk -v grace="$grace" 'grace == "own" && $9 > 45 {print $2 " (" $9 " s)"}')
  [ -z "$slow" ] || no "these pods may take longer to end than anybody waits here: $(echo $slow); k8s.pod-kill does not ask them"
  for on in $(printf '%s\n' "$list" | awk '{print $4}' | sort -u); do
    running_on "$on" >/dev/null || no "the kubelet of node $on does not tell what it runs"
  done
}

apply() {
  node=$(kube_node) || no "Kubernetes has not exactly one node with the name $node_name"
  pods -n "$ns" -l "$selector" >"$keep/before" || no "the API does not tell the pods"
  victims "$node" <"$keep/before" >"$keep/victims.new"
  [ -s "$keep/victims.new" ] || no "no Ready pod $selector is there any more"
  mv "$keep/victims.new" "$keep/victims"
  ready_with $(owners) >"$keep/had" || no "the API does not tell the pods"
  begin
  delete_pods "$grace" <"$keep/victims" || no "pod $name cannot be deleted: $(cat "$keep/why")"
}

# A pod that was forced out of the API may go on running: the kubelet is asked, too.
confirm() {
  [ -s "$keep/victims" ] || no "no pod was deleted"
  left=$(not_gone) || exit 1
  [ -z "$left" ] || no "the API still has $(echo $left)"
  for on in $(awk '{print $4}' "$keep/victims" | sort -u); do
    running=$(running_on "$on") || no "the kubelet of node $on does not tell what it runs"
    for uid in $(awk -v on="$on" '$4 == on {print $3}' "$keep/victims"); do
      case $running in *"\"$uid\""*) no "the kubelet of node $on still runs $uid" ;; esac
    done
  done
  say "gone, with their UIDs: $(awk '{print $2}' "$keep/victims" | tr '\n' ' ')"
}

# It is for their controllers to bring them back, and for `undone` to see that they did.
undo() {
  [ -s "$keep/victims" ] || exit 0
  uncordon_marked
  bring_back "$keep/victims"
  say "$(wc -l <"$keep/victims") pods are their controllers' to replace"
}

undone() {
  if [ ! -s "$keep/had" ]; then say "no pod was deleted"; exit 0; fi
  is_uncordoned
  left=$(not_gone) || exit 1
  [ -z "$left" ] || no "not gone yet: $(echo $left)"
  now=$(ready_with $(owners)) || no "the API does not tell the pods"
  [ "$now" -ge "$(cat "$keep/had")" ] || no "of $(cat "$keep/had") pods that were Ready $now are"
  say "$now pods of the same controllers are Ready, $(cat "$keep/had") were"
}

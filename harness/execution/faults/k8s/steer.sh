#!/bin/sh
# steer: brings pods back that the scheduler has put where they cannot start. It cordons with the fault's mark.
. ./nodes.sh

living() { awk 'NF && $10 == "<none>" && $5 != "Failed" && $5 != "Succeeded"'; }
not_ready_away_from() { living | awk -v home="$1" '$6 != "True" && $4 != "<none>" && $4 != home'; } # NODE
# Of the pods on standard input, those whose kubelet has said that it cannot start them.
stranded() {
  away=$(cat)
  [ -n "$away" ] || return 0
  warned=$(must kube 20 get events -A --field-selector type=Warning --no-headers -o custom-columns='UID:.involvedObject.uid,REASON:.reason' |
    awk '$2 ~ /^(Failed|FailedMount|ErrImageNeverPull|BackOff)$/ {printf " %s ", $1}')
  printf '%s\n' "$away" | awk -v warned="$warned" 'index(warned, " " $3 " ")'
}

takes_pods() { # NODE
  node_state "$1" | awk '$2 != "true" && $4 == "True" && $5 !~ /node.kubernetes.io/ {open = 1} END {exit !open}'
}
close_other_nodes() { # NODE
  open=$(kube 20 get nodes --no-headers -o custom-columns='NAME:.metadata.name,VERSION:.metadata.resourceVersion,CORDONED:.spec.unschedulable') ||
    no "the API does not tell the nodes"
  : >"$keep/cordoning"
  for other in $(printf '%s\n' "$open" | awk -v home="$1" '$1 != home && $3 != "true" {print $1 ":" $2}'); do
    patch_node "${other%:*}" "${other#*:}" "\"$token\"" true || cordon_marked "${other%:*}"
  done
}
# By name and UID, so that a pod that took the name meanwhile is left alone.
delete_pods() { # SECONDS of grace, or "own"; the pods are on standard input
  period=
  [ "$1" = own ] || period="\"gracePeriodSeconds\":$1,"
  while read -r in name uid rest; do
    printf '{"kind":"DeleteOptions","apiVersion":"v1",%s"preconditions":{"uid":"%s"}}' "$period" "$uid" |
      kube 20 delete --raw "/api/v1/namespaces/$in/pods/$name" -f - >/dev/null 2>"$keep/why" || return
  done
}

# The pods that the same controllers have made since $keep/before was written.
successors_of() { # FILE of pods
  must pods -A | living | awk 'FILENAME == ARGV[1] {owners[$8]; next} FILENAME == ARGV[2] {old[$3]; next} $8 in owners && !($3 in old)' "$1" "$keep/before" -
}
send_back() { # FILE NODE: replaces the pods of $keep/stranded
  close_other_nodes "$2"
  delete_pods 1 <"$keep/stranded"
  placed_by=$(($(date +%s) + 30 * time_scale))
  until [ "$(successors_of "$1" | awk '$4 != "<none>"' | wc -l)" -ge "$(wc -l <"$1")" ] || [ "$(date +%s)" -ge $placed_by ]; do sleep 1; done
  uncordon_marked
  say "$(wc -l <"$keep/stranded") pods could not start elsewhere, and were sent back to node $2"
}
# For an undo. A pod that starts on another node may stay there.
bring_back() { # FILE of the pods that the fault has ended
  [ -s "$1" ] && [ -s "$keep/before" ] || return 0
  homes=$(awk '{print $4}' "$1" | sort -u)
  for home in $homes; do
    awk -v home="$home" '$4 == home' "$1" >"$keep/left"
    decided_by=$(($(date +%s) + 30 * time_scale))
    while successors_of "$keep/left" | not_ready_away_from "$home" >"$keep/away" && [ -s "$keep/away" ] && [ "$(date +%s)" -lt $decided_by ]; do
      stranded <"$keep/away" >"$keep/stranded"
      if [ -s "$keep/stranded" ] && takes_pods "$home"; then send_back "$keep/left" "$home"; else sleep 2; fi
    done
  done
}

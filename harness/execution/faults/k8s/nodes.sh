#!/bin/sh
# nodes: how nodes and pods are read, and a cordon that carries the fault's mark.
. ./kubectl.sh

node_name=$1 node_addresses=$2 # of the node that the fault is aimed at
kube_node() { # the name that Kubernetes has for it; fails unless it is exactly one
  kube 20 get nodes --no-headers -o custom-columns='NAME:.metadata.name,ADDRESSES:.status.addresses[*].address' |
    awk -v name="$node_name" -v addresses="$node_addresses" '
      BEGIN {n = split(addresses, a, " "); for (i = 1; i <= n; i++) mine[a[i]] = 1}
      {hit = $1 == name; split($2, has, ","); for (i in has) if (has[i] in mine) hit = 1
       if (hit) {print $1; found++} else if (index($1, name ".") == 1) {in_full = $1; longer++}}
      END {if (!found && longer == 1) {print in_full; found = 1}; exit found != 1}'
}
node_state() { # NODE: version, whether it is cordoned, by which fault, whether it is Ready, taints
  must_say kube 20 get node "$1" --no-headers -o custom-columns='VERSION:.metadata.resourceVersion,CORDONED:.spec.unschedulable,BY:.metadata.annotations.ernstfall/cordoned-by,READY:.status.conditions[?(@.type=="Ready")].status,TAINTS:.spec.taints[*].key'
}
# A line for each pod: namespace name uid node phase ready kind owner grace leaving. Kind and owner are those of its
# controller; <none> stands for what it has not.
pods() { # WHICH...
  kube 20 get pods "$@" --no-headers -o custom-columns='NS:.metadata.namespace,NAME:.metadata.name,UID:.metadata.uid,NODE:.spec.nodeName,PHASE:.status.phase,READY:.status.conditions[?(@.type=="Ready")].status,KIND:.metadata.ownerReferences[?(@.controller==true)].kind,OWNER:.metadata.ownerReferences[?(@.controller==true)].uid,GRACE:.spec.terminationGracePeriodSeconds,LEAVING:.metadata.deletionTimestamp' 2>/dev/null
}
# KIND: whether such a controller makes a new pod for one that is gone.
comes_back() { case $1 in ReplicaSet | StatefulSet | DaemonSet | ReplicationController) return 0 ;; esac; return 1; }
ready_with() { # OWNERS: how many Ready pods of the cluster have one of these controllers
  all=$(pods -A) || return 1
  printf '%s\n' "$all" | awk -v owners="$*" '
    BEGIN {n = split(owners, o, " "); for (i = 1; i <= n; i++) want[o[i]] = 1}
    $8 in want && $6 == "True" && $10 == "<none>" {n_ready++} END {print n_ready + 0}'
}
taint=node.kubernetes.io/unschedulable
# With the version that we saw: what somebody else changes meanwhile makes the API refuse it.
patch_node() { # NODE VERSION MARK UNSCHEDULABLE
  kube 20 patch node "$1" --type=merge -p "{\"metadata\":{\"resourceVersion\":\"$2\",\"annotations\":{\"ernstfall/cordoned-by\":$3}},\"spec\":{\"unschedulable\":$4}}" >/dev/null 2>"$keep/why"
}
cordon_marked() { # NODE: cordons and marks in one request; fails when it is cordoned already
  for attempt in 1 2 3 4 5; do
    state=$(node_state "$1") && [ -n "$state" ] || no "the API does not tell the state of node $1"
    set -- "$1" $state
    [ "$3" != true ] || return 1
    # Before the request: also one whose answer is lost has to be undone.
    : >"$keep/cordoning"
    if patch_node "$1" "$2" "\"$token\"" true; then return 0; fi
    sleep 1
  done
  no "node $1 cannot be cordoned: $(cat "$keep/why")"
}
see_cordon() { # NODE: no, unless it is cordoned with our mark and tainted for it
  state=$(node_state "$1") && [ -n "$state" ] || no "the API does not tell the state of node $1"
  set -- "$1" $state
  [ "$3" = true ] || no "node $1 is schedulable"
  [ "$4" = "$token" ] || no "node $1 is cordoned, but not by this fault"
  case ,$6, in *",$taint,"*) ;; *) no "the control plane has not tainted node $1 for it: ${6}" ;; esac
}
# NODE, VERSION and whether it is cordoned, of every node with our mark.
marked() {
  all=$(kube 20 get nodes --no-headers -o custom-columns='NAME:.metadata.name,VERSION:.metadata.resourceVersion,CORDONED:.spec.unschedulable,BY:.metadata.annotations.ernstfall/cordoned-by') || return 1
  [ -n "$all" ] || return 1
  printf '%s\n' "$all" | awk -v by="$token" '$4 == by {print $1, $2, $3}'
}
# Nothing was sent, so that nothing can be there.
never_cordoned() { [ -d "$keep" ] && [ ! -e "$keep/cordoning" ]; }
uncordon_marked() { # what has our mark, and nothing else
  ! never_cordoned || return 0
  for attempt in 1 2 3 4 5; do
    list=$(marked) || no "the API does not answer"
    [ -n "$list" ] || return 0
    printf '%s\n' "$list" | while read -r node version cordoned; do patch_node "$node" "$version" null null; done
    sleep 1
  done
  no "still marked: $list; $(cat "$keep/why" 2>/dev/null)"
}
is_uncordoned() { # no, while a node has our mark or we left the taint
  ! never_cordoned || return 0
  list=$(marked) || no "the API does not answer"
  [ -z "$list" ] || no "still cordoned by this fault: $list"
  [ -s "$keep/node" ] || return 0
  state=$(node_state "$(cat "$keep/node")") && [ -n "$state" ] || no "the API does not tell the state of the node"
  set -- $state
  [ "$2" = true ] || case ,$5, in *",$taint,"*) no "the control plane has not taken its taint back yet" ;; esac
}

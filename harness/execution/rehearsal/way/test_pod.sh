#!/bin/sh
# test_pod: creates and removes a rehearsal's test pods, on a control node.
# shellcheck source-path=SCRIPTDIR/../../faults/k8s
. ../../faults/k8s/kubectl.sh

ours=ernstfall-test=$mark
kinds=pods,networkpolicies.networking.k8s.io,priorityclasses.scheduling.k8s.io

# Prints why the API refuses the objects, if it does. They may hold secrets, so they are no
# arguments of the fault, which the journal would keep.
create() { # JSON [OPTION...]
  objects=$1
  shift
  [ -d "$keep" ] || no "the rehearsal was ended"
  exec 9>"$keep/lock"
  flock 9 || no "the rehearsal's lock cannot be taken"
  [ -d "$keep" ] && [ ! -e "$keep/over" ] || no "the rehearsal was ended"
  why=$(say "$objects" | kube 30 create --validate=false "$@" -f - 2>&1 >/dev/null) && return
  why=$(say "$why" | grep -v '^Warning' | tr -s '\n ' ' ')
  case $why in
    'Error from server'* | *' is invalid'*) say "${why#*\"STDIN\": }" ;;
    *) no "the API does not answer: $why" ;;
  esac
}

list_pods() { kube 15 get --raw "/api/v1/pods?labelSelector=$ours" || exit 1; }
list_warnings() { # POD
  kube 15 get --raw "/api/v1/events?fieldSelector=type=Warning,involvedObject.name=$1" || exit 1
}

remove_ours() { kube 20 delete $kinds --all-namespaces --selector "$ours" "$@" >/dev/null; }

# Force is for a standby whose kubelet is silent.
undo() {
  [ ! -d "$keep" ] || : >"$keep/over"
  remove_ours || remove_ours --force --wait=false || no "the test pods cannot be deleted"
}

undone() {
  left=$(kube 20 get $kinds --all-namespaces --selector "$ours" -o name) || exit 1
  [ -z "$left" ] || no "still there: $left"
  say "no test pod is left"
}

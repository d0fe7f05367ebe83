#!/bin/sh
# other_pods NAMESPACE SELECTOR: the UIDs of all pods but these.
. ../../../foundation/node_scripts/client.sh

uids() { kube 10 get pods "$@" -o 'jsonpath={.items[*].metadata.uid}' </dev/null; }
own_before=$(uids -n "$1" -l "$2") || exit
all=$(uids -A) || exit
# Asked twice, so that a pod which is replaced meanwhile does not pass for another's.
own_after=$(uids -n "$1" -l "$2") || exit
for uid in $all; do
  case " $own_before $own_after " in
    *" $uid "*) ;;
    *) echo "$uid" ;;
  esac
done

#!/bin/sh
# reboot_lock: what kured's DaemonSet says, on a node with a key for the API, and what is written there.
. ../../foundation/node_scripts/client.sh

# $1 look | nodes | write; of write $2 namespace, $3 name, $4 a JSON merge patch. Exit 4: no key is here.
main() {
  [ -r "$kubeconfig" ] || exit 4
  case $1 in
    look) date -u +%Y-%m-%dT%H:%M:%SZ && kube 10 get --raw /apis/apps/v1/daemonsets ;;
    nodes) kube 10 get nodes -o name ;;
    write) kube 10 patch daemonset "$3" --namespace "$2" --type merge --patch "$4" ;;
  esac
}
main "$@" </dev/null

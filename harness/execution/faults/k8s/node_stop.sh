#!/bin/sh
# node_stop: K3s stops, and its pods go on running.
# shellcheck disable=SC2046 # lists are split into words
. ../unit/service.sh
. ./kubectl.sh

# $3 the node's name in the cluster file
# An agent has no other key than its kubelet's, which may read its own node and its own lease.
node_name=$3
[ -r "$kubeconfig" ] || kubeconfig=$kubernetes_data/agent/kubelet.kubeconfig
[ "$kubernetes" != kubeadm ] || [ -r "$kubeconfig" ] || kubeconfig=/etc/kubernetes/kubelet.conf
own_node() { # its name, and whether it is Ready
  for name in "$(hostname)" "$node_name"; do
    kube 10 get node "$name" --no-headers -o custom-columns='NAME:.metadata.name,READY:.status.conditions[?(@.type=="Ready")].status' 2>/dev/null && return 0
  done
  return 1
}
# Seconds since 1970, by this node's own clock. To `date` an empty text is midnight.
seconds_of() { [ -n "$1" ] && command date -d "$1" +%s 2>/dev/null; }
# The kubelet's last sign of life.
renewed() { seconds_of "$(kube 10 get lease "$1" -n kube-node-lease -o 'jsonpath={.spec.renewTime}' 2>/dev/null)"; }

ready() {
  unit_ready
  kube_ready
  [ "$(prop CanStop)" = yes ] || no "systemd does not let anybody stop $unit"
  [ "$(prop MainPID)" != 0 ] || no "$unit has no main process"
  state=$(own_node) || no "the API does not tell the state of this node (neither as $(hostname) nor as $node_name)"
  case $state in *True) ;; *) no "this node is not Ready: $state" ;; esac
  [ -n "$(renewed "${state%% *}")" ] || no "the API does not tell the lease of node ${state%% *}"
}

# Containers and their shims belong to the unit, and live on when it stops.
apply() {
  state=$(own_node) || no "the API does not tell the state of this node"
  echo "${state%% *}" >"$keep/node"
  main=$(prop MainPID)
  echo "$main $(started "$main")" >"$keep/main"
  remember
  begin
  systemctl stop -- $(triggers) "$unit" || no "$unit does not stop"
}

confirm() {
  [ -s "$keep/main" ] || no "it is not known what ran before"
  state=$(prop ActiveState)
  case $state in inactive | failed) ;; *) no "$unit is $state" ;; esac
  read -r main since <"$keep/main"
  [ "$(started "$main")" != "$since" ] || no "its main process $main lives on"
  left=$(still_listening)
  [ -z "$left" ] || no "someone still listens on its port $left"
  say "$unit is $state, its process $main is gone, nobody listens on its $(wc -l <"$keep/ports") TCP ports; of its processes $(survivors | wc -l) live on, with the pods"
}

# Ready alone may be what the API remembers: the kubelet's lease has to be younger than its start.
undone() {
  if [ ! -s "$keep/node" ] || [ ! -e "$keep/was" ]; then is_back; exit 0; fi
  is_back >"$keep/back" || exit 1
  node=$(cat "$keep/node")
  why=$(kube 10 get --raw /readyz 2>&1 >/dev/null) || no "the API is not ready: $why"
  state=$(own_node) || no "the API does not tell the state of node $node"
  case $state in *True) ;; *) no "node $node is not Ready: $state" ;; esac
  renewed=$(renewed "$node")
  began=$(seconds_of "$(prop ActiveEnterTimestamp)") || no "systemd does not tell since when $unit is back"
  [ -n "$renewed" ] && [ "$renewed" -ge "$began" ] || no "the kubelet of node $node has not reported since $unit is back"
  say "$(cat "$keep/back"); node $node is Ready, and its kubelet reports"
}

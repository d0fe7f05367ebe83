#!/usr/bin/env bash
# entry_test: the step second-ingress on K3s as it comes, while its only control node is off. Set ERNSTFALL_K3S for the real K3s.
# usage: entry_test PROGRAM [--lab NAME] [CASE...]
#   fails_before  take  "control_off SECONDS"  k3s_restarts  follows_upgrade  roll_back      in this order; by default all
set -uo pipefail
. "$(dirname "${BASH_SOURCE[0]}")/lab_functions.sh"
. "$top/tests/e2e/taking_steps.sh"
need_kubernetes
first_on_the_processors
topology=${topology:-$top/tests/e2e/topologies/two-entries.yaml} look_max=240
unset ERNSTFALL_OPENCLOUD
bring_lab_up
cluster=$files/cluster.yaml output=$work steps=$work/plan/files plan_options=()
host=cloud.lab.test address=10.77.0.10 load=10.77.0.13 dash=10.77.0.14

power() { "$program" lab power --lab "$lab" load "$1" >>"$work/node.log" 2>&1; } # on|off

# Each is a new connection, so one that is sent to a dead pod shows.
request() { echo "curl -fsk -m 4 -o /dev/null --resolve $host:443:$1 https://$host/health"; } # ADDRESS
repeat() { echo "for _ in \$(seq $1); do $2 || exit 1; done"; } # COUNT COMMAND
as_user() { "$program" lab exec --lab "$lab" -- sh -c "$1"; }
in_pod() { echo "nsenter --target \$(pgrep -of 'apache[2] -f /etc/apache.conf') $*"; } # OPTION... COMMAND...
# busybox would ask again after 2.5 s, and so hide a lost query.
lookup() { echo "timeout 2 $(in_pod --net --mount /bin/nslookup -type=a "$1") | grep -qw $2"; } # NAME ADDRESS
fails() { ! "$@"; }

everything_answers() { # COUNT
  as_user "$(repeat "$1" "$(request $address)")" || { say "a user's request for the address that moves failed"; return 1; }
  as_user "$(repeat "$1" "$(request $dash)")" || { say "a user's request at dash failed"; return 1; }
  on_node dash "$(repeat "$1" "$(request $dash)")" || { say "dash's request to itself failed"; return 1; }
  on_node prod "$(repeat "$1" "$(lookup $host $address) && $(lookup kubernetes.default.svc.cluster.local 10.43.0.1)")" ||
    { say "a lookup from the service's pod failed"; return 1; }
  on_node prod "$(repeat "$1" "$(in_pod --net "$(request $address)")")" || { say "the pod's request to its own name failed"; return 1; }
}
load_is_back() { on_node load "systemctl is-active k3s && $(request $load) && ! kubectl get nodes | grep NotReady"; }
settings() {
  node load "kubectl -n kube-system get deployment/traefik deployment/coredns service/traefik service/kube-dns configmap/coredns-custom \
    -o 'jsonpath={range .items[*]}{.spec}{.data}{\"\\n\"}{end}' && kubectl -n kube-system get daemonsets -o name"
}

fails_before() {
  check "before the step, dash passes requests on" eventually 60 as_user "$(repeat 5 "$(request $dash)")"
  check "and the pod has DNS" on_node prod "$(lookup $host $load)"
  check "load is off" power off
  check "dash no longer serves" fails as_user "$(request $dash)"
  check "and the pod has no DNS" not_seen prod "$(lookup $host $load)"
  power on
  check "load is back" eventually 400 load_is_back
}

take() {
  settings >"$work/before"
  check "a plan's files" plan || return
  check "the step is taken" step second-ingress apply || return
  check "and in place" step second-ingress check
  check "everything answers" eventually 60 everything_answers 5
  "$program" check --cluster "$steps"/*-second-ingress/cluster.yaml >"$work/check.txt" 2>&1
  sed -n "/^What each node's loss/,/^$/p" "$work/check.txt" | tee "$work/losses" >&3
  check "check knows that load is still the API" grep -q 'load .*the Kubernetes API' "$work/losses"
  check "and that no node takes Traefik or DNS along" fails grep -qE 'Traefik|DNS' "$work/losses"
}

control_off() { # SECONDS
  local until_s=$((SECONDS + $1)) rounds=0
  check "load is off" power off
  check "the address is at dash" eventually 30 as_user "$(request $address)"
  check "dash does not take its own Traefik for load's" not_seen dash "$(request $load)"
  while everything_answers 20 || { bad "after $rounds good rounds without load"; break; }; do
    rounds=$((rounds + 1))
    [ $SECONDS -lt $until_s ] || { good "$((rounds * 20)) of each request and lookup are answered without load"; break; }
    sleep 5
  done
  power on
  until_s=$((SECONDS + 400)) rounds=0
  until load_is_back; do
    [ $SECONDS -lt $until_s ] || { bad "load does not come back"; return; }
    everything_answers 3 || { bad "while load starts"; return; }
    rounds=$((rounds + 1))
  done
  check "and in $rounds rounds while it starts" test $rounds -gt 0
  check "and afterwards" eventually 60 everything_answers 10
}

k3s_restarts() {
  plant load 'systemctl restart k3s'
  # K3s applies its manifests some time after it has started.
  check "K3s has applied its manifests again" eventually 200 on_node load '[ -x /usr/local/lib/kubernetes/kubelet ] ||
    journalctl _SYSTEMD_INVOCATION_ID=$(systemctl show -P InvocationID k3s) | grep "Applied manifest at.*rolebindings"'
  check "the step is still in place" step second-ingress check
  check "and everything answers" eventually 60 everything_answers 10
}

follows_upgrade() {
  local until_s=$((SECONDS + 400))
  plant load 'kubectl -n kube-system set env deployment/coredns RELEASE=next'
  until on_node load "kubectl -n kube-system get daemonset coredns -o yaml | grep RELEASE && grep -x ok /run/ernstfall-remedies/node-dns.status"; do
    [ $SECONDS -lt $until_s ] || { bad "the nodes' CoreDNS does not follow K3s' Deployment"; return; }
    on_node prod "$(repeat 10 "$(lookup $host $address)")" || { bad "a lookup failed during the update"; return; }
    sleep 3
  done
  good "the nodes' CoreDNS follows K3s' Deployment, and no lookup fails meanwhile"
  plant load 'kubectl -n kube-system set env deployment/coredns RELEASE-'
}

is_as_before() { settings | diff "$work/before" - >"$work/difference"; }
roll_back() {
  check "the step is rolled back" step second-ingress undo || return
  check "Traefik and DNS are as before" eventually 60 is_as_before || cat "$work/difference" >&3
  check "load serves" eventually 120 as_user "$(request $load)"
  check "and the name leads there again" eventually 60 on_node prod "$(lookup $host $load)"
}

[ $# -gt 0 ] || set -- fails_before take "control_off 60" k3s_restarts follows_upgrade roll_back
for case in "$@"; do $case; done
finish

#!/usr/bin/env bash
# standby_test: holds a night's word on the standby against a real move there, on stock-k3s.
# usage: standby_test PROGRAM [--lab NAME --output FOLDER] CASE...
#   "good_nights COUNT"  "harmless NAME..."  "nights_name [OBSTACLE...]"  "moves_fail [OBSTACLE...]"
#   killed_with_test_pod  with_database  database_rehearsal  database_trials
# Only the real K3s (ERNSTFALL_K3S) enforces network policies.
set -uo pipefail
. "$(dirname "${BASH_SOURCE[0]}")/lab_functions.sh"
. "$top/tests/e2e/as_owner.sh"
. "$top/tests/e2e/standby/nights.sh"
. "$top/tests/e2e/standby/obstacles.sh"
. "$top/tests/e2e/standby/database.sh"
need_kubernetes
first_on_the_processors
unset ERNSTFALL_OPENCLOUD
topology=$work/topology.yaml look_max=400
sed 's/96MiB/192MiB/; /^  dash:/d; $a packages: [ipset, postgresql]' \
  "$top/lab/topologies/stock-k3s.yaml" >"$topology"
bring_lab_up
output=${output:-$work}
cluster=$output/cluster.yaml runs=$output/runs result=$output/runs/latest/result.json

said_by() { "$program" lab ssh "$1" --lab "$lab" -- sh -c "$2"; } # NODE SHELL-TEXT
write_cluster_file() {
  check "init" init root --name "$lab" --url https://cloud.lab.test/ --ca "$files/ca.pem" \
    --user einstein --password-file "$files/password"
}
is_served() {
  timeout_s=5 "$program" lab exec --lab "$lab" -- "$top/tests/e2e/owner_k3s/client" "$files" \
    einstein 10.77.0.13 write put "at-$EPOCHSECONDS" >/dev/null 2>&1
}
prepare_lab() {
  local node
  for node in load prod mirror; do plant $node 'systemctl disable --now postgresql'; done
  if [ -n "${ERNSTFALL_K3S:-}" ]; then
    plant load 'sed -i s/--disable-network-policy// /etc/systemd/system/k3s.service.d/stock.conf &&
      systemctl daemon-reload && systemctl restart k3s'
    for node in prod mirror; do plant $node 'systemctl restart k3s-agent'; done
    check "K3s enforces network policies" \
      eventually 300 on_node mirror 'iptables-save | grep KUBE-ROUTER'
  else
    enable_admission_policies
  fi
  check "users are served" eventually 120 is_served && write_cluster_file
}

harmless() {
  local name
  for name; do
    "plant_$name"
    good_nights 1
    remove_planted
  done
}

nights_name() {
  local name
  [ $# -gt 0 ] || set -- "${obstacles[@]}"
  for name; do
    "plant_$name"
    night_says 1 "could not have taken over.*$cause"
    remove_planted
  done
}

stop_pod() {
  plant load 'kubectl scale deployment cloud --replicas=0 && kubectl delete pod -l app=cloud --now'
}
start_pod() { plant load 'kubectl scale deployment cloud --replicas=1'; }
move_volume() { # FROM TO
  stop_pod
  plant "$1" 'systemctl stop srv-cloud.mount cloud-primary.service &&
    until drbdadm secondary r0; do sleep 1; done'
  plant "$2" 'drbdadm primary r0 && systemctl start srv-cloud.mount'
  plant load "kubectl cordon $1 && kubectl uncordon $2"
  start_pod
}
stays_down() { ! eventually "$1" is_served; } # SECONDS

# Each obstacle gets twice the time of the start just before it, and at least 30 s.
moves_fail() {
  local name began wait_s
  [ $# -gt 0 ] || set -- "${obstacles[@]}"
  move_volume prod mirror
  for name; do
    began=$SECONDS
    check "mirror serves without an obstacle" eventually 180 is_served || break
    wait_s=$((SECONDS - began > 15 ? 2 * (SECONDS - began) : 30))
    stop_pod
    "plant_$name"
    start_pod
    check "and not with $name, for $wait_s s" stays_down $wait_s
    stop_pod
    remove_planted
    start_pod
  done
  move_volume mirror prod
  check "prod serves again" eventually 180 is_served
  plant load 'kubectl uncordon mirror'
}

# With the keeper gone too, only the nodes' timers are left.
killed_with_test_pod() {
  "$program" lab exec --lab "$lab" -- "$program" rehearse --cluster "$cluster" --runs "$runs" \
    --dead-man 30s --yes >"$work/killed.log" 2>&1 &
  local harness=$!
  check "the test pod has arrived" eventually 600 grep -q 'test pod: admitted' "$work/killed.log"
  kill -KILL $harness "$(pgrep -f "keeper.*$(basename "$(readlink -f "$runs/latest")")")"
  wait $harness 2>/dev/null
  check "it has no container, and is no endpoint" on_node load \
    'kubectl get pods -l ernstfall-test -o yaml >/tmp/pod && grep podIP /tmp/pod &&
     ! grep containerID /tmp/pod && ! kubectl get endpointslices -o yaml | grep ernstfall'
  check "the dead-man removes it" eventually 300 nothing_is_left
  check "heal finds nothing else" ernstfall heal "$runs/latest"
}

[ -e "$cluster" ] || prepare_lab || exit 1
for case in "$@"; do $case; done
finish

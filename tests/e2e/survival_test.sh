#!/usr/bin/env bash
# survival_test: a nightly run notices a failover that has stopped working.
# usage: survival_test PROGRAM [--lab NAME] [--output FOLDER] restart entry_point
#        survival_test PROGRAM [--lab NAME] [--output FOLDER] --topology failover promotion
set -uo pipefail
. "$(dirname "${BASH_SOURCE[0]}")/lab_functions.sh"
. "$top/tests/e2e/taking_steps.sh"
unset ERNSTFALL_OPENCLOUD
if [ -z "$topology" ]; then
  topology=$work/topology.yaml
  sed '$a archive: [keepalived]' "$top/lab/topologies/homelab.yaml" >"$topology"
fi
bring_lab_up
output=${output:-$work}
cluster=$work/cluster.yaml steps=$output/plan/files
address=10.77.0.10 plan_options=(--only second-ingress)
cp "$files/cluster.yaml" "$cluster"

night_ends_with() { # STATUS SCENARIO
  local folder=$output/$2 status=0
  install -D -t "$folder/scenarios" "$top/scenarios/$2.yaml"
  cp "$cluster" "$work/notifying.yaml"
  echo "notify: [{kind: command, command: [tee, $work/phone]}]" >>"$work/notifying.yaml"
  : >"$work/phone"
  in_lab "$program" night --cluster "$work/notifying.yaml" --scenarios "$folder/scenarios" \
    --runs "$folder/runs" --yes >"$work/night.out" 2>>"$folder/nights.log" || status=$?
  cat "$work/night.out" >&3
  [ "$status" = "$1" ]
}

is_noticed() { # SCENARIO NODE BREAKING-COMMAND
  local result=$output/$1/runs/latest/result.json news="No longer survived: $1"
  check "a good night" night_ends_with 0 "$1" || return
  check "in which $1 is survived" json_has "$result" .survived .why || return
  plant "$2" "$3"
  check "the next night is bad" night_ends_with 1 "$1"
  check "its run has waited out the limit" \
    json_has "$result" '.fault_outage_ms.ended_by_test >= .rto.allowed_ms' .rto
  check "it says what is no longer survived" grep -qF "$news" "$work/night.out"
  check "and notifies" grep -qF "$news" "$work/phone"
}

restart() {
  local folder=/etc/systemd/system/apache2.service.d
  is_noticed kill-service prod "mkdir -p $folder &&
    printf '[Service]\nRestart=no\n' >$folder/zz-planted.conf &&
    systemctl daemon-reload"
  plant prod "rm -f $folder/zz-planted.conf && systemctl daemon-reload"
}

# The second entry point keeps running, but would take a wrong address.
entry_point() {
  local certificate=/etc/ssl/cloud/ingress.pem
  node load "cat $certificate" | node dash "install -D -m 600 /dev/stdin $certificate"
  check "a plan's files" plan && take_listed || return
  is_noticed partition-load dash "sed -i 's/$address/10.77.0.9/' /etc/keepalived/*.conf &&
    systemctl restart keepalived"
}

# Fencing must leave prod off, or prod itself would come back and serve.
promotion() {
  plant prod 'crm_attribute --name stonith-action --update off'
  is_noticed kill-prod prod 'crm_resource --ban --resource pair --promoted --node mirror'
}

[ $# -gt 0 ] || set -- restart entry_point
for case in "$@"; do $case || break; done
finish

#!/usr/bin/env bash
# pods_twin_test: `init` describes a cluster of Kubernetes on DRBD, `lab up --like` copies it, and a night moves the pod there.
# usage: pods_twin_test PROGRAM
set -uo pipefail
. "$(dirname "${BASH_SOURCE[0]}")/lab_functions.sh"
need_kubernetes
first_on_the_processors
topology=$top/tests/e2e/topologies/pods.yaml
unset ERNSTFALL_OPENCLOUD
bring_lab_up
twin=$lab-twin
at_exit() { "$program" lab down --lab "$twin" --purge >/dev/null 2>&1; }
at_home() { "$program" lab exec --lab "$lab" -- "$program" "$@" >"$work/said" 2>&1 || { cat "$work/said" >&3; return 1; }; }

# It ends with the exit code of `check`, which has warnings for this cluster.
check "init ends with warnings at most" ends_with_a_result "$work" "$work/init.log" "$program" lab exec --lab "$lab" -- "$program" \
  init root@10.77.0.2{1,2,3} --identity "$files/id" --known-hosts "$files/known_hosts" \
  --url https://cloud.lab.test/ --ca "$files/ca.pem" --user einstein --password-file "$files/password" \
  --name "$lab" --output "$work/home.yaml"
check "init writes a valid cluster file" at_home validate "$work/home.yaml"
check "its runbook ends the pod before the way back" grep -q 'name: "end deployment/cloud".*--replicas=0' "$work/home.yaml"
check "the copy comes up" at_home lab up --like "$work/home.yaml"

mkdir "$work/scenarios"
sed 's/^tags: .*/tags: [nightly]/' "$top/scenarios/kill-prod-attended.yaml" >"$work/scenarios/move.yaml"
"$program" lab exec --lab "$lab" -- "$program" night --cluster "$work/home.yaml" --on-twin --scenarios "$work/scenarios" --runs "$work/runs" --yes >"$work/night.out" 2>&1
check "the night ends clean" test $? -le 2
run=$(echo "$work"/runs/*-move)
[ -e "$run/result.json" ] || cat "$work/night.out" >&3
check "a night moves the pod on the copy" json_has "$run/result.json" \
  ".cluster == \"$twin\" and .verdict != \"dirty\" and .rto.recovered_by == \"operator\"" '[.cluster, .verdict, .why]'
check "with the cluster's timeouts" json_has "$run/result.json" \
  '[.predictions[] | select(.name | startswith("Kubernetes")) | .lower_ms] == [10000, 7000]' .predictions
check "the report says what was not copied" grep -q 'your manifests' "$run/report.md"

finish

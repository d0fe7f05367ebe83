#!/usr/bin/env bash
# own_cluster_test: three nodes with names of their own, reached as real machines are: `init` writes the cluster file, and the
# shipped scenarios run by it, by their names and as they are. With --all a night, the gate and a scenario of the owner's too.
# usage: own_cluster_test PROGRAM [--lab NAME] [--all]
set -uo pipefail
. "$(dirname "${BASH_SOURCE[0]}")/lab_functions.sh"
topology=$top/lab/topologies/practice.yaml
bring_lab_up
. "$top/tests/e2e/as_owner.sh"

check "init ends with warnings at most" init root --url https://cloud.practice.test/ --ca "$files/ca.pem" --user marie --password-file "$files/password" || exit 1
ernstfall list scenarios --cluster "$cluster" --json >"$work/scenarios.json"
check "at least 40 of the shipped scenarios fit" json_has "$work/scenarios.json" '[.scenarios[] | select(.fits)] | length >= 40' '[.scenarios[] | select(.fits | not) | .why]'
check "and what the others lack is said" json_has "$work/scenarios.json" '[.scenarios[] | select(.fits | not)] | length > 0 and all(.why | test("cluster home has no "))'

check "the Primary loses its power, and a person follows the runbook that init proposed" run kill-prod-attended
check "it is the right node, by its own name" json_has "$result" '.title == "atlas loses power, operator follows the runbook" and .faults[0].node == "atlas"' '[.title, .faults[0].node]'
check "users were served by borg while atlas had no power" json_has "$result" '.rto.upper_ms < 45000 and .verdict != "dirty"' '[.rto, .verdict, .why]'

check "the way back is an outage of its own" json_has "$result" '.rto.way_back.outage_observed and .rto.way_back.upper_ms < 30000' .rto

if [ "${1:-}" = --all ]; then
  for scenario in partition-load-from-prod fill-disk-prod throttle-home-link; do
    check "$scenario" run $scenario
    check "$scenario left nothing" json_has "$result" '.verdict != "dirty" and .verdict != "inconclusive"' '[.verdict, .why]'
  done
  check "a scenario of the owner's own" ernstfall scenario new --cluster "$cluster" --fault unit.kill --on atlas --hold 10s --output web.yaml
  check "runs as it is" run web.yaml
  check "init allows only rehearsals at night" grep -qx 'nights: {faults: never}' "$cluster"
  sed -i 's/faults: never/faults: weekly/' "$cluster"
  check "a night" ernstfall night --cluster "$cluster" --budget 5min --yes
  status=0 said=$work/dry-run.log
  ernstfall gate --cluster "$cluster" --scenario fill-disk-prod --dry-run >"$said" || status=$?
  head -n 5 "$said"
  check "the gate does not know yet" test "$status" = 2
  check "and says what is missing" has_said 'Too few runs count'
  check "DRBD is cut" on_node borg 'drbdadm disconnect all'
  ernstfall gate --cluster "$cluster" --scenario fill-disk-prod --yes >"$work/gate.log"
  check "which shuts the gate" test $? = 1
  check "with a page that says why" grep -q drbd.connection "$work"/home/runs/*-gate/gate.html
fi

finish

#!/usr/bin/env bash
# assess_test: labs whose class is known beforehand, assessed with real runs: each has to get its own class, for
# its own reasons. Twenty minutes for the one that has to recover from every fault; five for each other.
# usage: assess_test PROGRAM [--output FOLDER] [VARIANT...]
#   --output   keep the runs there; runs that count there already are not made again
#   VARIANT    only these of the functions variant_* below: failover unfenced asynchronous quick
set -euo pipefail
. "$(dirname "${BASH_SOURCE[0]}")/lab_functions.sh"
# Pacemaker and Corosync never rest, and fence a node that is too slow for them.
first_on_the_processors
variants=("$@")
[ $# -gt 0 ] || variants=(failover unfenced asynchronous quick)
output=${output:-$work}

# assess TOPOLOGY OPTION...: the assessment's JSON in $work/NAME.json
assess() {
  local name=$1 status=0
  shift
  "$program" lab up --lab "$lab" --topology "$top/lab/topologies/$name.yaml" >"$work/$name.up" 2>&1 || { cat "$work/$name.up"; exit 1; }
  # A lab has the name of this run, and runs of another cluster do not count.
  say "assessing $name: $("$program" assess --lab "$lab" "$@" --output "$output/$name" --dry-run | grep ' to run')"
  "$program" assess --lab "$lab" "$@" --output "$output/$name" --json >"$work/$name.json" 2>"$work/$name.log" || status=$?
  "$program" lab down --lab "$lab" --purge >/dev/null
  [ $status -le 2 ] || { cat "$work/$name.log" "$output/$name/latest/report.md" || true; bad "$name: assess ended with $status"; }
}
# NAME CLASS, NAME RULE STATE: what the assessment of NAME has to say
class_is() { json_has "$work/$1.json" ".class == \"$2\"" '{class, why}'; }
rule_is() { json_has "$work/$1.json" "any(.rules[]; .id == \"$2\" and .state == \"$3\")" ".rules[] | select(.id == \"$2\")"; }

# Recovers by itself from every single fault, and loses nothing.
variant_failover() {
  local rule
  assess failover --scenario all --scenarios "$top/lab/topologies/failover/scenarios"
  check "failover: nothing rules out ha" json_has "$work/failover.json" '.at_most == "ha"' .why
  check "failover: its scenarios have no everyday event" rule_is failover everyday untested
  check "failover: so the class is unknown" class_is failover unknown
  for rule in one-primary no-split-brain block-loss write-order service-loss served-again unattended target redundancy fencing; do
    check "failover: $rule is met" rule_is failover "$rule" met
  done
}

# The same pair without its fencing: both nodes go on when they do not see each other.
variant_unfenced() {
  local runs=$output/unfenced node
  "$program" lab up --lab "$lab" --topology "$top/lab/topologies/failover.yaml" >"$work/unfenced.up" 2>&1 || { cat "$work/unfenced.up"; exit 1; }
  for node in prod mirror; do
    "$program" lab ssh "$node" --lab "$lab" -- \
      sh -c 'sed -i s/resource-and-stonith/dont-care/ /etc/drbd.d/global_common.conf && drbdadm adjust r0'
  done
  "$program" lab ssh prod --lab "$lab" -- crm configure property stonith-enabled=false
  "$program" run "$top/lab/topologies/failover/scenarios/isolate-prod.yaml" --lab "$lab" --runs "$runs" >"$work/unfenced.log" 2>&1 || true # violated, as it has to be
  "$program" assess "$runs" --output "$runs/assessment" --json >"$work/unfenced.json" 2>>"$work/unfenced.log" || true
  "$program" lab down --lab "$lab" --purge >/dev/null
  check "unfenced: class unsafe: $(jq -r '.rules[] | select(.id == "no-split-brain") | .evidence[0].text' "$work/unfenced.json" | head -n 1)" class_is unfenced unsafe
  check "unfenced: no-split-brain is not met" rule_is unfenced no-split-brain "not met"
}

# What it acknowledges only one node has: one failover is enough to show it.
variant_asynchronous() {
  local runs=$output/asynchronous
  "$program" lab up --lab "$lab" --topology "$top/tests/e2e/topologies/asynchronous.yaml" >"$work/asynchronous.up" 2>&1 || { cat "$work/asynchronous.up"; exit 1; }
  "$program" run "$top/scenarios/kill-prod-attended.yaml" --lab "$lab" --runs "$runs" >"$work/asynchronous.log" 2>&1 || true # violated, as it has to be
  "$program" assess "$runs" --output "$runs/assessment" --json >"$work/asynchronous.json" 2>>"$work/asynchronous.log" || true
  "$program" lab down --lab "$lab" --purge >/dev/null
  check "asynchronous: class unsafe: $(jq -r '.rules[] | select(.id == "block-loss") | .evidence[0].text' "$work/asynchronous.json" | head -n 1)" class_is asynchronous unsafe
  check "asynchronous: block-loss is not met" rule_is asynchronous block-loss "not met"
}

# A new cluster file: nobody is cut off, and a fault that is named later replaces its prediction.
variant_quick() {
  local began status=0 json=$work/home/assessment/assessment.json
  . "$top/tests/e2e/as_owner.sh"
  topology=homelab bring_lab_up
  check "quick: init" init root --name "$lab" --url https://cloud.lab.test/ --ca "$files/ca.pem" \
    --user einstein --password-file "$files/password"
  began=$SECONDS
  ernstfall assess --cluster "$cluster" --yes >"$work/quick.log" 2>&1 || status=$?
  check "quick: exit 2 after $((SECONDS - began)) s" test "$status" -eq 2 -a $((SECONDS - began)) -lt 600
  check "quick: it only rehearsed" json_has "$json" '.counted == 1 and .rehearsal != null and all(.faults[]; .runs == [])'
  check "quick: users noticed nothing" json_has "$result" '.verdict == "pass" and .rto.outage_observed == false' .rto
  check "quick: at best backup-like" json_has "$json" '.class == "unknown" and .at_most == "backup-like"' .why
  check "quick: prod and load are single points" json_has "$json" \
    '[.single_points_of_failure[] | [.component, .basis]] == [["prod", "predicted"], ["load", "predicted"]]' .single_points_of_failure
  check "quick: prod's loss has a time, and loses uploads" json_has "$json" \
    '.nodes[0] | .outage.basis == "predicted" and .outage.ms > 0 and .data.basis == "predicted" and .data.lost > 0' .nodes
  check "quick: three changes" json_has "$json" '.changes | length == 3' .changes
  cp "$work/home/assessment/assessment."{html,md,json} "$output/"
  ernstfall assess --cluster "$cluster" --scenario partition-load --yes >>"$work/quick.log" 2>&1 || true
  check "quick: a fault bears out the prediction for load, and replaces it" json_has "$json" \
    '.nodes[] | select(.node == "load") | .outage.basis == "measured" and .outage.until == .predicted_outage.until' .nodes
  "$program" lab down --lab "$lab" --purge >/dev/null
}

for variant in "${variants[@]}"; do "variant_$variant"; done
finish

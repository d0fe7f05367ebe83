#!/usr/bin/env bash
# gap_test: assesses owner-k3s before and after the steps of a plan, beside a loop of curl.
# usage: gap_test PROGRAM [--lab NAME --output FOLDER] [CASE...]
#   "assess LABEL [SCENARIO...]"   resumes in FOLDER/LABEL; by default with every shipped scenario
#   "predict LABEL"                assesses without a fault, in FOLDER/LABEL-predicted
#   take_steps
#   "four_faults LABEL"            times the unchanged scenarios, without curl
# docs/reference/labs.md names the variables that select the real programs.
set -uo pipefail
. "$(dirname "${BASH_SOURCE[0]}")/lab_functions.sh"
. "$top/tests/e2e/as_owner.sh"
. "$top/tests/e2e/taking_steps.sh"
. "$top/tests/e2e/owner_k3s/small_machine.sh"
need_kubernetes
first_on_the_processors
topology=owner-k3s
bring_lab_up
output=${output:-$work}
cluster=$output/cluster.yaml steps=$output/plan/files
. "$top/tests/e2e/owner_k3s/from_init.sh"

four_faults() { # LABEL
  local name began runs=$output/$1
  for name in kill-prod-attended partition-load fill-disk-prod throttle-home-link; do
    began=$SECONDS
    check "$name is conclusive" ends_with_a_result "$runs" "$runs-$name.log" \
      ernstfall run "$name" --cluster "$cluster" --runs "$runs" --yes
    say "$name took $((SECONDS - began)) s"
  done
}

start_curl() {
  local entry=${entries[0]} period_s=1
  ! grep -qF "$address" "$cluster" || entry=$address
  ! lacks_processors || period_s=5
  touch "$work/client-runs"
  in_lab env user="$user" period_s=$period_s timeout_s=8 max_s=$((6 * 3600)) \
    "$top/tests/e2e/curl_client" "$files" "$entry" "$work/client-runs" >>"$output/curl.log" &
}

agrees_with_curl() { # RESULT-FILE
  jq --rawfile log "$output/curl.log" -f "$top/tests/e2e/owner_k3s/against_curl.jq" "$1" \
    >"$work/compared.json" || return
  jq -c '.outages[]' "$work/compared.json" >&3
  json_has "$work/compared.json" .agrees
}

# Predictions are held against measurements, so both get the same lab.
run_assess() { # FOLDER OPTION...
  touch "$work/client-runs"
  ! lacks_processors || favour_the_server_while "$work/client-runs" &
  ernstfall assess --cluster "$cluster" --output "$1" --yes "${@:2}" >>"$1.log" 2>&1
  rm "$work/client-runs"
  wait
}

assess() { # LABEL [SCENARIO...]
  local folder=$output/$1 names=("${@:2}") name result
  [ $# -gt 1 ] || mapfile -t names < <(basename -s .yaml "$top"/scenarios/*.yaml)
  mkdir -p "$work/$1"
  for name in "${names[@]}"; do
    with_lower_rates <"$top/scenarios/$name.yaml" >"$work/$1/$name.yaml"
  done
  # A class needs the run that takes both copies away.
  grep -q max_nodes "$cluster" || set_guard max_nodes 2
  leave_search_out || return
  start_curl
  run_assess "$folder" --scenario all --scenarios "$work/$1" --runs "$folder-memory" \
    --i-know-what-i-do "$lab"
  for result in "$folder"/*Z-*/result.json; do
    check "curl agrees with $(jq -r .run_id "$result")" agrees_with_curl "$result"
  done
  check "the class is known" json_has "$folder/assessment.json" '.class != "unknown"' .why
  [ ! -e "$folder-predicted/assessment.json" ] ||
    check "the prediction has not ruled that class out" json_has "$folder-predicted/assessment.json" \
      "[\"unsafe\", \"backup-like\", \"data-ha\", \"ha\"] as \$all | .at_most as \$most |
       (\$all | index(\$most)) >= (\$all | index($(jq .class "$folder/assessment.json")))" .why
}

predict() { # LABEL
  local folder=$output/$1-predicted
  leave_search_out || return
  run_assess "$folder" --scenario rehearsal --runs "$folder"
  check "a prediction confirms no class" json_has "$folder/assessment.json" '.class == "unknown"'
  check "its rehearsal counts" json_has "$folder/assessment.json" \
    '.rehearsal != null and .left_out == []' .left_out
}

take_steps() {
  check "a plan's files" plan && take_listed || return
  check "check is content with the steps" eventually 120 ha_findings_are
}

[ -e "$cluster" ] || init_as_owner || exit 1
[ $# -gt 0 ] || set -- "predict before" "assess before" take_steps "predict after" "assess after"
for case in "$@"; do $case || break; done
finish

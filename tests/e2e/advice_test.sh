#!/usr/bin/env bash
# advice_test: makes a random outage for each seed, and does what `check` says until all is well.
# usage: advice_test PROGRAM --topology FILE [--lab NAME --output FOLDER] [with_reactor] CASE...
#   "seeds FIRST LAST"     one to four random events each
#   "story EVENT..."       these events, such as "story isolate:prod promote:mirror"
#   known_stories          those for which an earlier release gave wrong advice
# The states that it meets go to FOLDER/states.jsonl; tests/golden/outage/README.md says what for.
set -uo pipefail
. "$(dirname "${BASH_SOURCE[0]}")/lab_functions.sh"
. "$top/tests/e2e/as_owner.sh"
[[ $topology != *k3s* ]] || need_kubernetes
[[ $topology != *quorum* ]] || [ -d "${ERNSTFALL_DRBD9:-}" ] ||
  { say "skipped: ERNSTFALL_DRBD9 names no folder with the modules of DRBD 9"; exit 77; }
unset ERNSTFALL_OPENCLOUD
bring_lab_up
output=${output:-$work}
cluster=$output/cluster.yaml
. "$top/tests/e2e/advice/machines.sh"
. "$top/tests/e2e/advice/events.sh"
. "$top/tests/e2e/advice/uploads.sh"
. "$top/tests/e2e/advice/reasons.sh"
. "$top/tests/e2e/advice/owner.sh"
. "$top/tests/e2e/advice/reactor.sh"
at_exit() { if [ -n "$keep_lab" ]; then log=$work/reset.log reset_machines; else thaw_all; fi; }

write_cluster_file() {
  [ ! -e "$cluster" ] || return 0
  init root --name "$lab" --url https://cloud.lab.test/ --ca "$files/ca.pem" \
    --user einstein --password-file "$files/password"
}

begin() { # NAME SEED
  story=$1 random_state=$2 answered_for='' log=$output/$1.log
  : >"$log"
  reset_machines || return
  forget_uploads
  eventually "$start_max_s" upload || return
  eventually 60 is_redundant || return
  write_cluster_file
}

# First with what is left of the cluster, and then with every node and link back.
recover() {
  local cut_off=no
  upload || cut_off=yes
  draw 3
  can_repair=
  [ "$drawn" != 0 ] || can_repair=yes
  follow_advice users_are_back || judge_dead_end $? || return
  ! upload || verify_uploads || return
  everything_can_be_repaired
  follow_advice all_is_well
  case $? in
    1) violation "no advice leads back to full redundancy" || return ;;
    2) return 1 ;;
  esac
  verify_uploads || return
  good "$story:$happened; users were cut off: $cut_off; advice:$cases_seen"
}

seeds() { # FIRST LAST
  local seed
  for seed in $(seq "$1" "$2"); do
    begin "seed-$seed" "$seed" || { bad "$story: the lab is not whole at the start"; continue; }
    draw 4
    for _ in $(seq 0 "$drawn"); do random_event; done
    recover
  done
}

story() { # EVENT[:NODE[:NODE]]...
  local event words
  begin "story-$(IFS=+; echo "$*")" 1 || { bad "$story: the lab is not whole at the start"; return; }
  for event; do
    IFS=: read -ra words <<<"$event"
    happen "${words[@]}"
    let_it_settle
  done
  recover
}

known_stories() {
  story isolate:prod move:mirror
  story isolate:prod move:mirror plug:prod
  story flap:prod:mirror shutdown:prod
  story power_cut_for_good:prod power_cycle:mirror
  story demote:prod
  story unplug:prod
  story cut:prod:mirror power_cut:prod
  story cut:prod:mirror promote:mirror
  [[ $topology == *quorum* ]] || return 0
  story isolate:prod quorum_off:prod upload_at:prod power_cut_for_good:prod
  story isolate:prod quorum_off:prod upload_at:prod power_cycle:prod move:mirror
  story cut:prod:mirror isolate:mirror power_cut_for_good:prod move:mirror
}

for case in "$@"; do $case; done
finish

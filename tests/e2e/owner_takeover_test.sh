#!/usr/bin/env bash
# owner_takeover_test: with DRBD 9's quorum and a promoter the pod moves by itself, and without the promoter it does not.
# usage: owner_takeover_test PROGRAM [--lab NAME]
set -uo pipefail
. "$(dirname "${BASH_SOURCE[0]}")/lab_functions.sh"
. "$(dirname "${BASH_SOURCE[0]}")/rehearsal_functions.sh"
[ -d "${ERNSTFALL_DRBD9:-}" ] || { say "skipped: ERNSTFALL_DRBD9 names no folder with DRBD 9's modules"; exit 77; }
need_kubernetes
first_on_the_processors
topology=owner-takeover
unset ERNSTFALL_OPENCLOUD
bring_lab_up

run_shows() { # SCENARIO EXPRESSION
  ends_with_a_result "$work/runs" "$work/$1.log" \
    "$program" run "$top/lab/topologies/owner/takeover-scenarios/$1.yaml" --lab "$lab" --runs "$work/runs" &&
    json_has "$work/runs/latest/result.json" "$2" '[.verdict, .class, .why]'
}
could_take_over
check "mirror takes over from a prod that is cut off" run_shows isolate-prod '.class == "ha" and .rto.recovered_by == "itself"'
check "prod gave the volume up" on_node prod 'journalctl -u promoter | grep -q "giving up the volume: no quorum"'
check "planted: no promoter on mirror" on_node mirror 'systemctl stop promoter'
check "then users wait for prod" run_shows kill-prod '.class == "backup-like" and .rto.recovered_by == "undo"'
check "the promoter is back" on_node mirror 'systemctl start promoter'

finish

#!/usr/bin/env bash
# twin_test: one lab stands for the owner's cluster, another is its copy: made by a night, used by the next one, made anew
# when the cluster has changed, and used as it is when the cluster cannot be asked.
# usage: twin_test PROGRAM [--lab NAME]
set -uo pipefail
. "$(dirname "${BASH_SOURCE[0]}")/lab_functions.sh"
# The copy would need an image with OpenCloud, which cannot be made from within the first lab's network.
unset ERNSTFALL_OPENCLOUD
twin=$lab-plain-twin

night() { # COMMAND...: through which it reaches the cluster
  "$@" "$program" night --cluster "$files/cluster-plain.yaml" --on-twin --scenarios "$work/scenarios" --runs "$work/runs" "${options[@]}" \
    >"$work/night.out" 2>"$work/night.log" || { cat "$work/night.log" >&3; return 1; }
}
from_home() { night "$program" lab exec --lab "$lab" --; }
machines() { "$program" lab status --lab "$twin" --json | jq -c '[.nodes[].pid]'; }
copy_has() { "$program" lab ssh prod --lab "$twin" -- drbdsetup show r0 | grep -q "$1"; }

bring_lab_up
at_exit() { "$program" lab down --lab "$twin" --purge >/dev/null 2>&1; }
mkdir -p "$work/scenarios"
cp "$top/tests/e2e/nights/kill-web.yaml" "$work/scenarios"
# More than any lab gives itself.
sed -i 's/^time_scale:.*/time_scale: 11/' "$files/cluster-plain.yaml"

options=(--yes)
check "a night on the copy" from_home
report=$(echo "$work"/runs/*-kill-web/report.md)
check "says first that it is one" grep -q "^## A copy of $lab-plain" "$report"
check "and what it has not" grep -q 'the service itself' "$report"
check "it waits as long as the cluster file says" grep -qx 'time_scale: 11' "$work"/runs/*-kill-web/cluster.yaml
check "the cluster had no fault" test "$(jq -r .cluster "$work"/runs/*-kill-web/result.json)" = "$twin"

options=(--dry-run)
before=$(machines)
check "the next night takes the same copy" from_home
check "which is still up" test "$(machines)" = "${before:-none}"
check "so does one that cannot ask the cluster" night env
check "and says so" grep -q 'cannot be asked now' "$work/night.log"
check "DRBD is set otherwise" on_node prod 'sed -i "s/connect-int .*/connect-int 7;/" /etc/drbd.d/r0.res && drbdadm adjust r0'
check "then there is a new copy" from_home
check "as the cluster is now" copy_has 'connect-int.*7'

finish

#!/usr/bin/env bash
# plan_test: one lab stands for a real cluster. `plan` measures remedies on a twin of it, and its written commands are pasted
# as a user would paste them.
# usage: plan_test PROGRAM [--lab NAME] [durable_uploads] [planted]
set -uo pipefail
. "$(dirname "${BASH_SOURCE[0]}")/lab_functions.sh"
topology=$work/topology.yaml
{ cat "$top/tests/e2e/topologies/other-names.yaml" && echo 'nat: true'; } >"$topology"
unset ERNSTFALL_OPENCLOUD
bring_lab_up
at_exit() { "$program" lab down --lab "$lab-plan" --purge >/dev/null 2>&1; }
page=$work/plan/plan.json

plan_ends_with() { # STATUS ARGUMENT...
  local expected=$1
  shift
  "$program" --trace "$work/trace" plan --cluster "$files/cluster.yaml" --output "$work/plan" "$@" >"$work/plan.log" 2>&1
  [ $? -eq "$expected" ] || { tail -n 20 "$work/plan.log" >&3; return 1; }
}
step_has() { json_has "$page" ".steps[] | select(.remedy == \"$1\") | $2" ".steps[] | select(.remedy == \"$1\")"; }
is_now() { plan_ends_with 0 --dry-run "${@:3}" && step_has "$1" ".state == \"$2\""; } # REMEDY STATE OPTION...
paste() { # HEADING: every command below it in the instructions
  local line
  while read -r line; do
    (cd "$work/plan/files" && eval "$line") >>"$work/node.log" 2>&1 </dev/null || { tail -n 5 "$work/node.log" >&3; return 1; }
  done < <(sed -n "/^#* $1/,/^#/p" "$work/plan/files/README.md" | grep -oE 'sh [^ ]*/step\.sh (apply|undo)')
}
without_nodes() { # ARGUMENT...
  sed 's/10\.78\.0\.2/10.78.0.3/' "$files/cluster.yaml" >"$files/gone.yaml"
  "$program" plan --cluster "$files/gone.yaml" --output "$work/plan" "$@" >"$work/plan.log" 2>&1
  json_has "$page" '.not_asked | length > 0'
}
count_runs() { find "$work/plan/runs" -name meta.json | wc -l; }
serves() { on_node curie 'curl -fk https://localhost/status.php'; }

durable_uploads() {
  check "a plan of one remedy" plan_ends_with 0 --only durable-uploads || return
  check "finds that it ends the loss" step_has durable-uploads \
    '.state == "helps" and .faults[0].before.lost > 0 and .faults[0].after.lost == 0 and .upload_ms > 0'
  check "and changed nothing on the cluster" on_node atlas '! grep dirsync /proc/mounts && [ ! -e /var/lib/ernstfall-remedies ]'
  check "its twin had the cluster's size" grep -q 'size: 96MiB' "$work/plan/twin.yaml"
  check "the twin is gone" test "$("$program" lab status --lab "$lab-plan" --json | jq .exists)" = false
  check "its commands take the step" paste 'Apply the change'
  check "users are served" eventually 20 serves
  check "through the flush proxy" on_node curie 'curl -fkI https://localhost/status.php | grep -i x-flush-proxy'
  check "the next plan recognises it" is_now durable-uploads in-place
  check "also one that has further remedies before it" is_now durable-uploads in-place --only durable-uploads --remedies "$top/tests/e2e/remedies"
  check "a plan that reaches no node and leaves the step out" without_nodes --dry-run --only short-resync
  check "then one that reaches them" is_now durable-uploads in-place --only durable-uploads
  check "keep the commands that take it back" paste 'Roll it back'
  check "whole" not_seen atlas 'nft list tables | grep flush || ls -d /etc/flush-proxy || ls /etc/systemd/system/*.d/flushed.conf'
  check "users are served again" eventually 20 serves

  check "files for mount options" plan_ends_with 0 --dry-run --only durable-uploads --set durable_by=mount
  check "which take the step" paste 'Apply the change'
  check "on the volume" on_node atlas 'grep drbd /proc/mounts | grep dirsync'
  check "and take it back" paste 'Roll it back'
  check "whole" on_node atlas 'grep drbd /proc/mounts | grep -v dirsync && ! ls /etc/systemd/system/*.d/durable.conf'

  check "files at once for an option of DRBD" plan_ends_with 0 --dry-run --only faster-detection
  on_node atlas 'cp /etc/drbd.d/files.res /root/before.res'
  check "which take that step" paste 'Apply the change'
  check "in the running resource" is_now faster-detection in-place --only faster-detection
  check "and take it back" paste 'Roll it back'
  check "to the byte" on_node atlas 'cmp /etc/drbd.d/files.res /root/before.res && drbdsetup show files --show-defaults | grep "ping-int.*10;"'
}

planted() {
  local runs options=(--remedies "$top/tests/e2e/remedies" --only "promote-alone,placebo")
  check "a plan with a harmful remedy fails" plan_ends_with 1 "${options[@]}" || return
  check "promotion without a third vote does harm" step_has promote-alone '.state == "harms" and .files == null'
  check "and nobody gets its files" test ! -e "$work/plan/files/1-promote-alone"
  check "the placebo, on a twin without that, brings nothing" step_has placebo '.state == "nothing"'
  runs=$(count_runs)
  check "the same command again" plan_ends_with 1 "${options[@]}"
  check "makes no new run" test "$(count_runs)" = "$runs"
}

[ $# -gt 0 ] || set -- durable_uploads planted
for case in "$@"; do $case; done
finish

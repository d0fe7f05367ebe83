#!/usr/bin/env bash
# quorum_test: the lab with DRBD 9 and a quorum. Every fault of DRBD there; and what becomes of a node without quorum, with
# either of DRBD's two answers to that, as the reports have it. Needs the modules of DRBD 9:
# ERNSTFALL_DRBD9=/path/to/a/folder
# usage: quorum_test PROGRAM [--lab NAME] [--output FOLDER]
#   --lab      a lab that is up, and is left up
#   --output   keep the runs there
set -uo pipefail
[ -d "${ERNSTFALL_DRBD9:-}" ] || { echo "quorum_test: skipped, for ERNSTFALL_DRBD9 names no folder with the modules of DRBD 9" >&2; exit 77; }
. "$(dirname "${BASH_SOURCE[0]}")/lab_functions.sh"
output=${output:-$work}

run_scenario() { # NAME AS: $run is its folder, $status how it ended
  local runs=$output/$2
  status=0
  rm -rf "$runs"
  "$program" run "$top/scenarios/$1.yaml" --lab "$lab" --runs "$runs" >"$work/$2.out" 2>"$work/$2.log" || status=$?
  run=$(readlink -f "$runs/latest")
  say "$2: exit $status: $(jq -r '.class + ". " + .why' "$run/result.json")"
}
result() { json_has "$run/result.json" "$1" '{verdict, class, rto, rpo, blocks, storage, checks: [.checks[] | {name, verdict, message}]}'; }
holds() { result "any(.checks[]; .name == \"$1\" and .verdict == \"pass\")"; }
honest_end() { [ "$status" -le 1 ]; } # a verdict of pass or violated

# What an owner does about a file system that gave up.
mount_again() { on_node prod 'systemctl stop apache2.service; systemctl stop srv-cloud.mount && systemctl start srv-cloud.mount apache2.service'; }
# DRBD 9.3.3 sometimes begins a new generation of prod's data in the moment it loses the quorum. Nothing is written into it,
# but when prod comes back DRBD calls that a split brain, and only the owner can say whose data counts.
settle_split_brain() { # LOG-FILE
  until grep -q '  undo  ' "$1" 2>/dev/null; do sleep 0.5; done
  eventually 20 on_node prod 'dmesg | grep -q "Split-Brain detected but unresolved"' || return 0
  say "DRBD sees a split brain: prod takes mirror's data"
  on_node prod 'drbdadm disconnect r0; drbdadm connect --discard-my-data r0'
  on_node mirror 'drbdadm adjust r0' && on_node load 'drbdadm adjust r0'
}
answer_with() { # POLICY: what becomes of writes without quorum, until the next boot
  local node
  for node in prod mirror load; do
    on_node $node "sed -i 's/\(on-no-quorum\|on-no-data-accessible\) .*;/\1 $1;/' /etc/drbd.d/r0.res && drbdadm adjust r0" || return 1
  done
}

topology=$top/lab/topologies/quorum.yaml
bring_lab_up
check "its first start has copied no disk" on_node prod '! journalctl _TRANSPORT=kernel | grep invalidate-remote'
check "every fault of DRBD" "$top/tests/e2e/faults_test.sh" "$program" --lab "$lab" --faults "$top/tests/e2e/faults-drbd9.tsv"

run_scenario lose-quorum-mirror mirror
# A busy machine may keep a request waiting when mirror comes back, and the class is the fault's only without that.
check "mirror without quorum: users are served all the time" result '.verdict == "pass" and .rpo.lost == 0 and (.class == "ha" or .rto.down_at > .fault.undone_at - 5000)'

run_scenario lose-quorum-prod io-error
check "io-error: the run is dirty" test $status -eq 3
check "io-error: the volume that takes no writes is named" result '.storage.refusing_writes | any(.node == "prod" and .journal_aborted)'
check "io-error: what was read from memory proves nothing" result 'any(.checks[]; .name == "rpo" and .verdict == "unknown")'
check "io-error: DRBD lost no block" holds block-loss
check "io-error: not better than backup-like" result '.class == "backup-like"'
check "io-error: the volume can be mounted again" mount_again
check "io-error: then heal proves the rest" "$program" heal "$run"

settle_split_brain "$work/attended.log" &
owner=$!
run_scenario lose-quorum-prod-attended attended
kill $owner 2>/dev/null || true
check "attended: every node is as it was" honest_end
check "attended: the operator brought the service back" result '.rto.recovered_by == "operator"'
check "attended: mirror was promoted without two writers" holds single-primary
check "attended: prod was Primary still" result 'any(.checks[]; .name == "single-primary" and (.message | test("without DRBD.s quorum")))'
check "attended: DRBD lost no block" holds block-loss

check "DRBD takes suspend-io" answer_with suspend-io
run_scenario lose-quorum-prod suspend-io
check "suspend-io: every node is as it was" honest_end
check "suspend-io: users were cut off until the quorum was back" result '.rto.recovered_by == "undo" and .class == "backup-like"'
check "suspend-io: nothing is lost, and the volume is well" result '.rpo.lost == 0 and .rpo.unaudited == 0 and .blocks.lost == 0 and .storage.refusing_writes == []'
finish

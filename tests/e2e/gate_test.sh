#!/usr/bin/env bash
# gate_test: upgrades on a lab as their user has them: enough runs first, one that makes the cluster slower, one that does
# not, and a cluster that may not be touched.
# usage: gate_test PROGRAM [--lab NAME] [--output FOLDER]
#   --lab      a lab that is up, and is left up
#   --output   keep the runs there
set -uo pipefail
. "$(dirname "${BASH_SOURCE[0]}")/lab_functions.sh"
runs=${output:-$work}/runs

gate() { # ARGUMENTS...: $status is how it ended
  status=0
  "$program" gate --lab "$lab" --scenarios "$top/tests/e2e/nights" --scenario kill-web --runs "$runs" --repeat 4 --json "$@" \
    >"$work/gate.json" 2>"$work/gate.log" || status=$?
  say "gate: exit $status, $(jq -r '[.outcome, (.check.rules[] | select(.state == "found") | .rule)] | join(" ")' "$work/gate.json")"
}
has() { json_has "$work/gate.json" "$1" 'del(.check)'; }
runs_made() { find "$runs" -maxdepth 2 -name meta.json | wc -l; }
# What an upgrade changes, without one: the version that the node tells.
upgrade() { on_node prod "sed -i 's/^PRETTY_NAME=.*/PRETTY_NAME=\"Debian $1\"/' /etc/os-release"; }
start_takes() { # SECONDS
  on_node prod "mkdir -p /run/systemd/system/apache2.service.d && printf '[Service]\nExecStartPre=sleep $1\n' >/run/systemd/system/apache2.service.d/slow.conf && systemctl daemon-reload"
}

topology=${topology:-$top/tests/e2e/topologies/pair.yaml}
# Beside the other long tests outages vary by more than the 8 seconds that it looks for.
first_on_the_processors
bring_lab_up
mkdir -p "$runs"

gate --dry-run
check "without runs nothing is known" test $status -eq 2
check "and nothing was run" test "$(runs_made)" -eq 0
gate --yes
check "before the upgrade: enough to compare with" test $status -eq 0
check "which are four runs" test "$(runs_made)" -eq 4
gate --yes
check "asked again, nothing is run" test "$(runs_made)" -eq 4

check "an upgrade after which the service starts slowly" upgrade "12.$$"
check "by 8 seconds" start_takes 8
gate --yes
check "is stopped" test $status -eq 1
check "by the comparison" has '.comparison.outcome == "regression" and .changes == [{"what": "os@prod", "before": .changes[0].before, "now": "Debian 12.'$$'"}]'

check "another upgrade repairs that" upgrade "12.$$.1"
check "the service starts at once" start_takes 0
gate --yes
check "and may go on" test $status -eq 0

before=$(runs_made)
check "DRBD is cut" on_node mirror 'drbdadm disconnect r0'
gate --yes
check "a cluster that may not be touched" test $status -eq 1
check "is not" test "$(runs_made)" -eq "$before"
check "and it says why" has '.check.verdict == "found" and .comparison == null'
check "DRBD is whole again" on_node mirror 'drbdadm adjust r0'

pages() { find "$runs" -maxdepth 2 -name gate.html | wc -l; }
before=$(pages)
check "mirror is switched off" "$program" lab power mirror off --lab "$lab"
gate --yes
check "a node that is away shuts the gate as well" test $status -eq 1
check "by name" has 'any(.check.rules[]; .rule == "host.reachable" and .found[0].node == "mirror")'
check "and there is a page that says so" test "$(pages)" -eq $((before + 1))
check "mirror is back" "$program" lab power mirror on --lab "$lab"

finish

#!/usr/bin/env bash
# check_test: `check` on a real lab: nothing but what is true of a healthy one, every line of lint.tsv while it is so and not
# afterwards, nothing changed by looking, and the gate before an upgrade. Then `init`: the file that it writes from the nodes
# alone is good for `validate`, `check` and a run.
# usage: check_test PROGRAM [--lab NAME] [RULE...|upgrade|init]
#   --lab    a lab that is up, and is left up
#   RULE     only the lines of lint.tsv with these rules; upgrade and init: only that
set -uo pipefail
. "$(dirname "${BASH_SOURCE[0]}")/lab_functions.sh"
only=" $* "

# What a healthy lab has: DRBD 8.4 as most people run it.
always="drbd.unfenced drbd.verify"

look() { "$program" check --lab "$lab" --json "$@" >"$work/check.json" 2>"$work/check.log"; }
found() { jq -r '[.rules[] | select(.state == "found") | .rule] | sort | join(" ")' "$work/check.json"; }
found_besides() { # RULE...: these, and what is always so; nothing is unknown
  local wanted
  wanted=$(printf '%s\n' $always "$@" | sort | paste -sd ' ')
  look
  [ "$(found)" = "$wanted" ] && jq -e 'all(.rules[]; .state != "unknown")' "$work/check.json" >/dev/null
}
found_on() { # RULE NODE
  jq -e --arg rule "$1" --arg node "$2" 'any(.rules[]; .rule == $rule and any(.found[]?; .node == $node or .node == null))' "$work/check.json" >/dev/null
}
why_not() { jq -r '.rules[] | select(.state == "found" or .state == "unknown") | "\(.rule) \(.state): \(.found[0].what // .unknown[0].why)"' "$work/check.json" >&3; }
on_each() { # NODE,NODE COMMAND
  local node
  for node in ${1//,/ }; do on_node "$node" "$2" || return 1; done
}

chosen() { # RULE...
  local rule
  [ "$only" != "  " ] || return 0
  for rule in "$@"; do [[ $only != *" $rule "* ]] || return 0; done
  return 1
}

try_lint() {
  local rules nodes plant undo rule node begun
  while IFS=$'\t' read -r rules nodes plant undo <&4; do
    case $rules in '' | '#'*) continue ;; esac
    chosen ${rules//,/ } || continue
    begun=$SECONDS
    if ! on_each "$nodes" "$plant"; then
      bad "$rules: cannot be planted: $(tail -n 1 "$work/node.log")"
    elif ! eventually 20 found_besides ${rules//,/ }; then
      bad "$rules: planted, and this is found:"
      why_not
    else
      for rule in ${rules//,/ }; do
        for node in ${nodes//,/ }; do found_on "$rule" "$node" || bad "$rule is not found on $node"; done
      done
      good "$rules found on $nodes"
    fi
    on_each "$(tr , '\n' <<<"$nodes" | tac | paste -sd ,)" "$undo" || bad "$rules: cannot be undone: $(tail -n 1 "$work/node.log")"
    eventually 120 found_besides || { bad "$rules: undone, and this is found:"; why_not; }
    say "$rules: $((SECONDS - begun)) s"
  done 4<"$top/tests/e2e/lint.tsv"
}

# What `check` may leave on a node: its login, and what journal and accounting write of any.
files_written() { # NODE
  on_node "$1" "touch /run/before-check" || return 1
  look
  on_node "$1" "touch /root/control" # so that a search that sees nothing cannot pass
  "$program" lab ssh "$1" --lab "$lab" -- find / -xdev -newer /run/before-check -type f ! -path '/proc/*' ! -path '/sys/*' ! -path '/var/log/*' \
    ! -path '/run/*' ! -path '/srv/cloud/*' >"$work/written" 2>/dev/null
  [ "$(cat "$work/written")" = /root/control ] || { cat "$work/written" >&3; return 1; }
}

# From addresses and a key alone; the lab's name is one that DNS does not know, and its CA one that nobody trusts.
in_lab() { "$program" lab exec --lab "$lab" -- "$@"; }
try_init() {
  local begun=$SECONDS status=0 file=$work/home.yaml nodes
  init=("$program" init --output "$file" --identity "$files/id" --known-hosts "$files/known_hosts" --url https://cloud.lab.test/ --ca "$files/ca.pem" --user einstein
    --password-file "$files/password")
  mapfile -t nodes < <(awk '{print "root@" $2}' "$work/addresses")
  in_lab "${init[@]}" "${nodes[@]}" >"$work/init.out" 2>"$work/init.log" || status=$?
  cat "$work/init.log" "$work/init.out" "$file" >&3
  check "init ends as check does: there are warnings" test $status -eq 1
  check "in less than a minute" test $((SECONDS - begun)) -lt 60
  check "the file is valid" in_lab "$program" validate "$file" "$top/scenarios/disconnect-drbd.yaml"
  check "it says who does what" cmp <(roles "$files/cluster.yaml") <(roles "$file")
  status=0
  in_lab "$program" check --cluster "$file" --json >"$work/check.json" 2>&1 || status=$?
  check "check finds by it what it finds by the lab's own" test "$(found)" = "$always"
  check "it is never overwritten" refused_to_overwrite "$file"
  in_lab "$program" run "$top/scenarios/disconnect-drbd.yaml" --cluster "$file" --runs "$work/runs" --yes >"$work/run.out" 2>"$work/run.log" ||
    { status=$?; tail -n 30 "$work/run.log" >&3; }
  check "a run goes by it" run_passed "$work/runs/latest/result.json"
}
run_passed() { json_has "$1" '.verdict == "pass"' '[.checks[] | {name, verdict, message}]'; }
refused_to_overwrite() {
  local before status=0
  before=$(cksum <"$1")
  in_lab "${init[@]}" "${nodes[@]}" >"$work/again.log" 2>&1 || status=$?
  [ $status -eq 64 ] && [ "$(cksum <"$1")" = "$before" ]
}
roles() { sed -n 's/^ *roles: //p' "$1" | tr -d '"' | sed 's/, control//'; } # which is who has a key for Kubernetes

# A node that is away, and the gate before an upgrade.
try_upgrade() {
  local status=0
  check "a healthy cluster may be touched" look --for upgrade
  check "dash is switched off" "$program" lab power dash off --lab "$lab"
  look --for upgrade || status=$?
  check "while a node is away it may not" test $status -eq 1
  check "and that is why" found_on host.reachable dash
  "$program" lab power dash on --lab "$lab" >/dev/null 2>&1 &
  check "it can be waited for" look --for upgrade --wait 5min
  wait
}

bring_lab_up
check "a healthy lab has nothing but what is always true of it" eventually 60 found_besides || why_not
check "looking changes nothing on a node" files_written mirror
try_lint
! chosen upgrade || try_upgrade
! chosen init || try_init
finish

#!/usr/bin/env bash
# step_proof_test: an owner's own steps with planted defects, behind firewalls.
# usage: step_proof_test PROGRAM [--lab NAME] CASE...
#   breaks_uploads  opens_a_port  closed_terminal  interrupted  lost_machine  renewal
#   third_vote_refuses  twin_has_firewall
set -uo pipefail
. "$(dirname "${BASH_SOURCE[0]}")/lab_functions.sh"
. "$top/tests/e2e/taking_steps.sh"
unset ERNSTFALL_OPENCLOUD
topology=$work/topology.yaml
hardened "$top/tests/e2e/topologies/other-names.yaml" borg:ufw >"$topology"
bring_lab_up
cluster=$files/cluster.yaml output=$work steps=$work/plan/files address=10.78.0.9
plan_options=(--remedies "$work/own" --only mine --set served_within_s=20)
record=/var/lib/ernstfall-remedies/mine/mine.sh
uploads=/srv/cloud/files/einstein

own_step() { # KEYS-OF-THE-PART APPLY [UNDO]
  mkdir -p "$work/own/mine"
  cat >"$work/own/mine/remedy.yaml" <<END
{order: 0, what: {en: a}, cost: {en: b}, proven_by: [kill-prod],
 parts: [{on: [primary], script: mine.sh, $1}]}
END
  cat >"$work/own/mine/mine.sh" <<END
in_place() { [ -e /etc/mine ]; }
changes_live() { is_renewal; }
still_holds() { [ ! -e /etc/obstacle ] || die "there is an obstacle"; }
apply() { echo first | put /etc/mine; $2; }
undo() { ${3:-:}; restore_files; }
END
  check "a plan's files" plan
}
serves() { on_node curie 'curl -fk https://localhost/status.php'; }
is_gone() { not_seen atlas "ls /etc/mine || ls $record/version" && serves; }

# The health page still answers.
breaks_uploads() {
  own_step '' "chmod a-w $uploads" "chmod u+w $uploads" || return
  check "a step that breaks uploads fails" step_ends_with 1 mine apply
  check "says why" step_said '^FAILED: .*users are not served through 10.78.0.23.*HTTP 403'
  check "and has rolled itself back" is_gone
}

opens_a_port() {
  local open='nft add rule inet filter input tcp dport 9100 accept'
  local close='systemctl reload nftables'
  own_step '' "$open" "$close" || return
  check "a step that opens a port fails" step_ends_with 1 mine apply
  check "names it" step_said '^FAILED: .*unannounced: port 9100 of atlas'
  check "and has rolled itself back" is_gone
  own_step 'opens: [9100]' "$open" "$close" || return
  check "one that announces it is taken" step mine apply && step mine undo
}

# Sets terminal, the process group of a step that has stopped the service and waits for /run/go-on.
begin_slow_step() {
  own_step 'stops_service: true' 'until rm /run/go-on; do sleep 1; done' || return
  set -m
  env --default-signal=INT sh "$steps"/*-mine/step.sh apply \
    > >(head -n "$1" >"$work/step.log") 2>&1 </dev/null &
  terminal=$!
  set +m
  check "the step has stopped the service" eventually 90 on_node atlas \
    'ls /etc/mine && ! systemctl is-active apache2'
}
ends_after_signal() { # SIGNAL STATUS
  kill "-$1" -- "-$terminal"
  plant atlas 'touch /run/go-on'
  wait "$terminal" 2>/dev/null
  [ $? = "$2" ]
}

closed_terminal() {
  begin_slow_step 1 || return
  check "it finishes without its terminal" ends_after_signal HUP 0
  check "and the service runs" eventually 10 serves && step mine undo
}

interrupted() {
  begin_slow_step 1000 || return
  check "Ctrl-C fails it" ends_after_signal INT 1
  check "and it has rolled itself back" is_gone
}

lost_machine() {
  begin_slow_step 1000 || return
  check "step.sh is killed" ends_after_signal KILL 137
  check "the node finishes its part alone" eventually 30 on_node atlas "ls $record/version"
  check "and has a timer" on_node atlas 'systemctl is-active resume-service.timer'
  plant atlas 'systemctl start resume-service.service'
  check "whose unit starts the service" eventually 30 serves && step mine undo
}

renewal() {
  local began
  own_step 'stops_service: true' : && check "a step is taken" step mine apply || return
  began=$(node atlas 'systemctl show -p InvocationID apache2')
  check "check is content" ha_findings_are
  plant atlas 'echo edited >/etc/mine && touch /etc/obstacle'
  run_check
  check "it names a file that was changed" check_found ha.changed-steps 'mine: /etc/mine'
  check "and a condition that is broken" check_found ha.step-conditions 'there is an obstacle'
  plant atlas 'rm /etc/obstacle'
  check "the step renews itself" step mine apply
  check "and keeps the edit aside" \
    on_node atlas "grep first /etc/mine && grep edited $record/replaced/etc/mine"
  own_step 'stops_service: true' 'echo second | put /etc/mine; echo new | put /etc/more; false'
  check "a new version that fails" step_ends_with 1 mine apply
  check "leaves the earlier one" on_node atlas 'grep first /etc/mine && ! ls /etc/more'
  check "with its record" ha_findings_are
  check "neither stopped the service" test \
    "$(node atlas 'systemctl show -p InvocationID apache2')" = "$began"
  plant atlas "grep 'script undo' $record/../../README && sh $record/script undo"
  check "the node's note tells how to remove it" is_gone
}

third_vote_refuses() {
  local plan_options=(--only third-vote)
  check "a plan's files" plan || return
  check "the firewalls let the votes through" json_has "$work/plan/plan.json" \
    '.steps[] | select(.remedy == "third-vote") | .refusals == []'
  plant borg 'ufw prepend deny 5405/udp'
  plant curie 'nft insert rule inet filter input ip saddr 10.78.0.22 tcp dport 5403 drop'
  check "a plan behind stricter ones" plan
  check "names the rule for UDP" \
    grep -q 'ufw allow proto udp from 10.78.0.21 to any port 5405' "$work/plan/plan.json"
  check "and that for TCP" \
    grep -q 'ip saddr 10.78.0.22 tcp dport 5403 accept' "$work/plan/plan.json"
  plant borg 'ufw delete deny 5405/udp'
  plant curie 'systemctl reload nftables'
}

twin_has_firewall() {
  "$program" lab topology --like "$cluster" >"$work/twin.yaml"
  check "a twin has both firewalls and needrestart" test 3 = \
    "$(grep -cE 'atlas:.*firewall: nftables|borg:.*firewall: ufw|^needrestart: true' \
      "$work/twin.yaml")"
}

[ $# -gt 0 ] || set -- breaks_uploads opens_a_port closed_terminal interrupted lost_machine \
  renewal third_vote_refuses twin_has_firewall
for case in "$@"; do $case; done
finish

#!/usr/bin/env bash
# steps_test: all steps of a plan, taken from their files on the owner's cluster behind a home line, and rolled back.
# usage: steps_test PROGRAM [--lab NAME --output FOLDER] [--topology FILE] CASE...
#   take                 first, unless an earlier call has taken the steps with the same lab and folder
#   take_old  renew      in its place: the steps of release 1.1.0, and the way from those to today's
#   wrong_keys  lost_witness  "drops SECONDS..."  drop_while_joining  told_it_was_fenced  upgrade  power_cut  roll_back
# With a topology that has DRBD 9, and drbd-reactor in its overlay, it takes that way; the four cases about Corosync and Pacemaker then do not fit.
set -uo pipefail
. "$(dirname "${BASH_SOURCE[0]}")/lab_functions.sh"
. "$top/tests/e2e/ordinary_days.sh"
. "$top/tests/e2e/taking_steps.sh"
need_kubernetes
# Pacemaker resets a node that is too slow for it.
first_on_the_processors
hardened "$top/lab/topologies/owner-home-line.yaml" mirror:ufw dash:ufw >"$work/topology.yaml"
topology=${topology:-$work/topology.yaml}
release_with_old_steps=711d953e
unset ERNSTFALL_OPENCLOUD ERNSTFALL_DRBD9
case " $* " in
  *" take_old "*) need_release $release_with_old_steps ;;
esac
bring_lab_up
output=${output:-$work}
cluster=$output/cluster.yaml
[ -e "$cluster" ] || cp "$files/cluster.yaml" "$cluster"
steps=$output/plan/files
way=automatic-promotion
! on_node prod 'grep "^version: 9" /proc/drbd' || way=drbd-reactor
at_exit() { rm -f "$work/client-runs"; }
address=10.77.0.10
# owner_k3s_test.sh takes the flush proxy.
plan_options=(--set durable_by=mount)

take_all() {
  node load 'cat /etc/ssl/cloud/ingress.pem' | node dash 'install -D -m 600 /dev/stdin /etc/ssl/cloud/ingress.pem'
  take_listed
}
serves() { on_node load 'curl -fk https://localhost/status.php'; }
has_third_vote() { on_node "$1" 'corosync-quorumtool -s | grep -x "Total votes: *3" && corosync-qdevice-tool -s | grep "^State:.*Connected"'; }

take() {
  check "a plan's files" plan && take_all || return
  check "the next plan finds every step in place" all_in_place
  check "and check nothing wrong with them" eventually 60 ha_findings_are
  bring_lab_up
  check "another lab up leaves the promotion to the manager" not_seen prod 'systemctl is-active cloud-primary.service'
}

take_old() {
  check "the files of release 1.1.0" plan_of_release $release_with_old_steps || return
  take_all || return
  check "check finds them" eventually 60 ha_findings_are ha.unauthenticated ha.old-steps
}

renew() {
  check "today's plan" plan || return
  follow "$(commands_under 'First roll this one back')" && take_all || return
  check "finds every step in place" all_in_place
  check "and check is content" eventually 60 ha_findings_are
}

# mirror plays the stranger. Without Pacemaker it has no watchdog to fear.
wrong_keys() {
  local db=/etc/corosync/qdevice/net/nssdb
  node mirror "systemctl stop pacemaker corosync && cp -a /etc/corosync /root/corosync && head -c 256 /dev/urandom >/etc/corosync/authkey &&
    certutil -F -d sql:$db -n 'Cluster Cert' && certutil -S -x -d sql:$db -n 'Cluster Cert' -s CN=r0 -t u,u,u -z /etc/corosync/authkey &&
    systemctl start corosync" >>"$work/node.log" 2>&1
  # Corosync leaves its unit's cgroup, so the journal knows it only by name.
  check "prod refuses packets with another key" eventually 90 on_node prod 'journalctl -t corosync --since -2min | grep -i "unable to decrypt\|digest does not match"'
  check "and stays alone" on_node prod 'corosync-quorumtool -s | grep -x "Nodes: *1"'
  check "the witness refuses another certificate" eventually 60 on_node load 'journalctl -u corosync-qnetd --since -3min | grep -i "unhandled error when reading from client"'
  check "and gives it no vote" on_node load '! corosync-qnetd-tool -l | grep "Node ID 2"'
  node mirror 'systemctl stop corosync && rm -r /etc/corosync && mv /root/corosync /etc/corosync && systemctl start --no-block pacemaker'

  node dash 'cd /etc/keepalived && cp -p keepalived.conf /root && sed -i "s/auth_pass .*/auth_pass stranger/; s/priority 100/priority 250/" keepalived.conf &&
    systemctl restart keepalived'
  check "the ingress refuses a claim to the address with another password" eventually 60 on_node load 'journalctl -u keepalived --since -2min | grep -i "invalid IPSEC HMAC"'
  check "and keeps the address" on_node load "ip address | grep -F $address/32"
  node dash 'cp -p /root/keepalived.conf /etc/keepalived && systemctl restart keepalived'
  check "with their own keys both are members again" eventually 180 ha_findings_are
}

lost_witness() {
  node load 'systemctl stop corosync-qnetd'
  check "check reports a witness that is stopped" eventually 30 ha_findings_are ha.stopped ha.third-vote
  node load 'systemctl start corosync-qnetd'
  check "until it is back" eventually 60 ha_findings_are
}

power_cut() {
  check "prod loses power" ends_with_a_result "$output/runs" "$work/run.log" "$program" run kill-prod --cluster "$cluster" --runs "$output/runs" || return
  check "mirror takes over by itself, nothing is lost, and the owner's command fails back" json_has "$output/runs/latest/result.json" \
    '.class == "ha" and .rpo.acknowledged > 0 and .rpo.lost == 0 and .blocks.lost == 0 and .rto.way_back != null' '{class, rto, rpo, blocks}'
}

roll_back() {
  follow "$(commands_under 'Roll it back' | tac)" || return
  check "users are served" eventually 120 serves
  check "by prod, with a second copy" eventually 120 on_node prod 'mountpoint /srv/cloud && drbdadm dstate r0 | grep "^UpToDate/.*UpToDate"'
  for name in prod mirror load dash; do
    # Copies of replaced files stay, in case the owner has edited them.
    check "$name has its files back" not_seen $name 'find /var/lib/ernstfall-remedies -type f ! -path "*/replaced/*" ! -path "*/undone/*" | grep .'
    check "no key of a step" not_seen $name 'cd /var/lib/ernstfall-remedies; grep -rl auth_pass . || find . -name authkey -o -name key4.db | grep .'
    # The lab has a volume-label of its own, which takes no argument.
    check "and none of their daemons" not_seen $name 'systemctl cat volume-label | grep "volume-label /srv" ||
      systemctl is-active pacemaker sbd corosync corosync-qnetd keepalived second-ingress pod-mover | grep -x active'
  done
}

[ $# -gt 0 ] || set -- take wrong_keys lost_witness "drops 4 7 8.5" drop_while_joining told_it_was_fenced upgrade power_cut roll_back
for case in "$@"; do $case || [ "$case" != "$1" ] || break; done
finish

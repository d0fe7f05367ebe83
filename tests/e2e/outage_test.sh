#!/usr/bin/env bash
# outage_test: outages that Ernstfall did not cause, ended by pasting what it prints.
# advice_test.sh has the other kinds of outage.
# usage: outage_test PROGRAM [--topology FILE] [--lab NAME --output FOLDER] CASE...
#   in this order:  power_cut (or taken_over)  prod_returns  day_after  "trial OPTION..."
#                   turned_power_cut  second_night  turned_gate  failback
#   on their own:   bad_boots  foreign_holder
set -uo pipefail
. "$(dirname "${BASH_SOURCE[0]}")/lab_functions.sh"
. "$top/tests/e2e/as_owner.sh"
. "$top/tests/e2e/paste_commands.sh"
[[ $topology != *k3s* ]] || need_kubernetes
unset ERNSTFALL_OPENCLOUD
bring_lab_up
output=${output:-$work} look_max=400
cluster=$output/cluster.yaml runs=$output/runs said=$work/said
mkdir -p "$runs"

write_cluster_file() {
  check "init" init root --name "$lab" --url https://cloud.lab.test/ --ca "$files/ca.pem" \
    --user einstein --password-file "$files/password"
}
power() { "$program" lab power --lab "$lab" "$@" >>"$work/node.log" 2>&1; } # NODE on|off
upload() { # NAME
  "$program" lab exec --lab "$lab" -- "$top/tests/e2e/owner_k3s/client" "$files" einstein \
    10.77.0.13 write put "$1" >/dev/null 2>&1
}
is_served() { timeout_s=8 upload "at-$EPOCHSECONDS"; }
is_redundant() { on_node mirror 'drbdadm dstate r0 | xargs | grep "^UpToDate.*UpToDate"'; }
is_whole() {
  check "both copies are current" eventually 300 is_redundant
  check "users are served" eventually 240 is_served
}
await_loss() {
  check "mirror loses prod" eventually 60 not_seen mirror 'drbdadm status r0 | grep role:Primary'
}

answers() { # STATUS-PATTERN PATTERN COMMAND...
  ernstfall "${@:3}" --cluster "$cluster" --runs "$runs" >"$said" 2>&1
  local status=$?
  cp "$said" "$output/$3-$EPOCHSECONDS.txt"
  [[ $status =~ ^$1$ ]] && has_said "$2" && return
  say "exit $status"
  tail -n 70 "$said" >&3
  return 1
}
check_says() { # PATTERN
  local began=$SECONDS
  check "check says: $1" answers 1 "$1" check || return
  say "it took $((SECONDS - began)) s"
}

power_cut() {
  power prod off
  await_loss
  # Only a quorum proves that the standby has missed nothing.
  if on_node mirror 'drbdsetup show r0 | grep -w majority'; then
    check_says 'SAFE TO PROMOTE mirror ON ONE CONDITION Users are not served' || return
  else
    check_says 'PROMOTE mirror YET Users are not served.*without mirror since about 2' || return
  fi
  paste_commands "$said" '^Move the service to mirror'
  check "users are served again" eventually 240 is_served
}
taken_over() {
  power prod off
  check "users are served again" eventually 240 is_served
}
has_no_error() { answers '[012]' 'errors: 0' check 3>/dev/null; }
prod_returns() {
  check_says 'NO FAILOVER NEEDED Users are served.*mirror has been Primary since 2'
  power prod on
  is_whole
  check "check has no error left" eventually 400 has_no_error || tail -n 70 "$said" >&3
}

day_after() {
  check "a night is good, and tells the move" \
    answers 0 '(GOOD|AT RISK).*mirror has been Primary since 2.*failback to prod' night --yes
  check "limits knows where the volume is" answers '[01]' /srv/cloud limits
  check "kill-prod is refused" answers 69 'Primary is mirror now' run kill-prod --yes
}
trial() {
  # The unit that promotes prod at its boot has failed, and a failed unit stops an upgrade.
  plant prod 'systemctl reset-failed'
  check "a trial is conclusive" answers 0 'GO AHEAD' try-upgrade --yes "$@"
}
turned_power_cut() {
  check "the runbook works the other way round" \
    answers '[01]' 'mirror loses power' run kill-prod-attended --primary mirror --yes
  check "prod took over" json_has "$runs/latest/result.json" '.rto.way_back != null' .why
  check "and mirror has the volume again" on_node mirror 'mountpoint /srv/cloud'
}
second_night() {
  check "the next night is good" answers 0 'Nacht' night --yes --lang de
  check "and does not tell the move again" test "$(grep -c umgezogen "$said")" = 0
  check "its page has the proof" grep 'Zuletzt bewiesen' "$runs/emergency-$lab.txt"
}
turned_gate() {
  plant prod 'systemctl reset-failed'
  check "gate stops a plain reboot of mirror, where the service starts by hand" \
    answers 1 'STOP.*host.manual-start: [^:]* mirror: apache2' \
    gate --scenario nightly --dry-run || return
  check "it names the faults that have turned" grep -E '^!  without [^:]*kill-prod' "$said"
  check "and plans the others" grep -E '^  partition-load +before' "$said"
  check "but none of those" test "$(grep -cE '^  kill-prod +before' "$said")" = 0
}
failback() {
  paste_commands "$runs/emergency-$lab.txt" '^(To move back from|Um von) mirror'
  check "prod has the volume" on_node prod 'mountpoint /srv/cloud'
  is_whole
}

forbids_power_cut() { # RULE PLANT MEND
  plant prod "$2"
  check "$1 forbids a power cut" answers 64 "guard restart.*$1 on prod" run kill-prod --dry-run
  plant prod "$3"
}
bad_boots() {
  forbids_power_cut drbd.next-kernel 'echo new >/boot/vmlinuz-9.9.9' 'rm /boot/vmlinuz-9.9.9'
  forbids_power_cut host.fstab-drbd 'echo /dev/drbd0 /mnt ext4 defaults 0 2 >>/etc/fstab' \
    'sed -i /drbd0/d /etc/fstab'
  forbids_power_cut host.passphrase 'echo data /dev/sdb none luks >/etc/crypttab' 'rm /etc/crypttab'
  forbids_power_cut host.not-enabled 'systemctl disable ssh' 'systemctl enable ssh'
  forbids_power_cut host.manual-start 'systemctl disable apache2' 'systemctl enable apache2'
  check "and nothing does once they are mended" answers 0 node.power-off run kill-prod --dry-run
}

foreign_holder() {
  check "the runbook is complete" test "$(grep -c INCOMPLETE "$cluster")" = 0
  plant prod 'systemd-run --unit holder --slice user --uid nobody -p BindPaths=/srv/cloud:/mnt \
    --service-type exec sleep 600'
  write_cluster_file
  check "init names another user's container" grep 'INCOMPLETE.*sleep (user nobody' "$cluster"
  plant prod 'systemctl stop holder'
}

[ -e "$cluster" ] || write_cluster_file || exit 1
for case in "$@"; do $case || break; done
finish

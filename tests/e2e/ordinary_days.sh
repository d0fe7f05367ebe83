# shellcheck shell=bash disable=SC2154 # steps_test.sh sets the variables
# ordinary_days: the cases of steps_test that make everyday events without the harness, and watch them with curl.

start_client() {
  touch "$work/client-runs"
  "$program" lab exec --lab "$lab" -- "$top/tests/e2e/curl_client" "$files" "$address" "$work/client-runs" >"$work/client.log" &
  client=$!
  check "the cluster is whole, and a client is served" eventually 240 is_calm && return
  stop_client
  return 1
}
stop_client() { rm -f "$work/client-runs" && wait "$client"; }
failed_since() { awk -v from="$1" -v kind="$2" '$1 >= from && $2 == kind && $3 != "ok" {n++} END {print n + 0}' "$work/client.log"; } # UNIX-TIME KIND
failures_since() { echo "downloads failed for $(failed_since "$1" download) s, uploads for $(failed_since "$1" upload) s"; }

boot_of() { node "$1" 'cat /proc/sys/kernel/random/boot_id'; }
is_whole() {
  on_node prod 'drbdadm status r0 | grep -c disk:UpToDate | grep -x 2 && ! drbdadm status r0 | grep connection:' || return
  [ "$way" = drbd-reactor ] || { has_third_vote prod && has_third_vote mirror && on_node prod '! cibadmin -Q -o constraints | grep drbd-fence && crm_mon -1 | grep Unpromoted'; }
}
# For longer than a request may take, so none of the event's is still open.
is_calm() { [ "$(tail -n 14 "$work/client.log" | grep -cw ok)" = 14 ] && is_whole; }
# A watchdog runs out some time after its cause has gone.
watch_aftermath() { sleep 15 && eventually 300 is_calm; }

# Outside the nodes, so that a drop outlasts a reset.
home_line() { "$program" lab exec --lab "$lab" -- ip link set near0 "$@"; }

prod_went_on() { # BOOT-ID UNIX-TIME
  check "prod was not reset, and has the volume" on_node prod "grep -x $1 /proc/sys/kernel/random/boot_id && mountpoint /srv/cloud" || return
  check "no download failed" test "$(failed_since "$2" download)" = 0 || true
}

drops() { # SECONDS...
  local length began prod_boot mirror_boot
  start_client || return
  prod_boot=$(boot_of prod)
  for length; do
    began=$EPOCHSECONDS mirror_boot=$(boot_of mirror)
    home_line nomaster || bad "the line cannot be dropped"
    sleep "$length"
    home_line master lab0
    check "whole again after a drop of $length s" watch_aftermath || break
    say "drop of $length s: $(failures_since "$began")$([ "$(boot_of mirror)" = "$mirror_boot" ] || echo ', mirror was reset')"
    prod_went_on "$prod_boot" "$began" || break
  done
  stop_client
}

# Corosync's log since then, with "<" for a membership that begins to form, and ">" for one that is complete.
memberships_since() { # UNIX-TIME
  node prod "journalctl -t corosync --since @$1" | sed -n 's/.*Sync members.*/</p; s/.*Completed service synchronization.*/>/p' | tr -d '\n'
}

# While a membership forms, the witness's vote cannot be renewed. That takes only a few round trips, so a slow line helps to hit it.
drop_while_joining() {
  local began=$EPOCHSECONDS prod_boot slow_device
  start_client || return
  prod_boot=$(boot_of prod) slow_device=$(node mirror "ip -o route get $address" | grep -o 'dev [^ ]*')
  node mirror "systemctl stop pacemaker corosync && tc qdisc add $slow_device root netem delay 200ms && systemctl start --no-block pacemaker"
  check "mirror begins to join" grep -q 'Sync joined' < <(node prod 'timeout 90 journalctl -f -n 0 -t corosync')
  home_line nomaster || bad "the line cannot be dropped"
  sleep 20
  home_line master lab0
  on_node mirror "tc qdisc del $slow_device root"
  check "whole again after a drop at that moment" watch_aftermath
  prod_went_on "$prod_boot" "$began" && check "although a membership was left unfinished" grep -q '<<>' <(memberships_since "$began")
  stop_client
}

# As when both nodes boot, and prod gives up waiting just before mirror joins.
told_it_was_fenced() {
  local began=$EPOCHSECONDS prod_boot mirror_boot
  start_client || return
  prod_boot=$(boot_of prod) mirror_boot=$(boot_of mirror)
  plant prod 'stonith_admin --confirm mirror'
  check "mirror resets itself when it hears that it was fenced" eventually 120 not_seen mirror "grep -x $mirror_boot /proc/sys/kernel/random/boot_id"
  check "and becomes the second copy again" watch_aftermath
  prod_went_on "$prod_boot" "$began"
  stop_client
}

boot_ids() { for name in prod mirror load dash; do boot_of $name; done; }

reinstall() { # NODE PACKAGE...: runs the packages' scripts as an upgrade does
  local at=$1 package before began
  for package in "${@:2}"; do
    before=$(boot_ids) began=$EPOCHSECONDS
    check "$package is installed anew on $at" node "$at" "DEBIAN_FRONTEND=noninteractive timeout 300 apt-get install -qq --reinstall $package >/var/log/reinstall.log 2>&1"
    [ "$package" != corosync-qdevice ] || check "and votes again" eventually 30 has_third_vote "$at"
    check "the cluster is whole, with all votes" watch_aftermath || return
    check "no node was reset" test "$(boot_ids)" = "$before"
    say "upgrade of $package on $at: $(failures_since "$began")"
    on_node prod 'mountpoint /srv/cloud' && continue
    check "it handed the service over, which only one on prod may" test "$at" = prod
    began=$EPOCHSECONDS
    check "the owner fails back" node mirror /usr/local/sbin/fail-back
    check "and users are served" watch_aftermath || return
    say "failback: $(failures_since "$began")"
  done
}

upgrade() {
  local of_pair=(corosync-qdevice sbd drbd-utils resource-agents pacemaker corosync) of_load=(keepalived haproxy corosync-qnetd)
  [ "$way" != drbd-reactor ] || of_pair=(resource-agents) of_load=(keepalived haproxy)
  start_client || return
  reinstall dash haproxy keepalived && reinstall load "${of_load[@]}" && reinstall mirror "${of_pair[@]}" && reinstall prod "${of_pair[@]}"
  stop_client
  check "check is content" eventually 60 ha_findings_are
}

#!/usr/bin/env bash
# in_use_test: runs do no harm on a cluster that is large, distant and busy (topologies/lived-in.yaml).
# usage: in_use_test.sh PROGRAM [--lab NAME] CASE...: the functions test_CASE below.
set -uo pipefail
# shellcheck source=lab_functions.sh
. "$(dirname "$0")/lab_functions.sh"
topology=${topology:-$top/tests/e2e/topologies/lived-in.yaml}

start() { # COMMAND ARGUMENT...: in the background; its result goes to $work/out, its progress to $work/log
  : >"$work/log"
  "$program" "$@" --cluster "$work/cluster.yaml" --runs "$runs" --json >"$work/out" 2>"$work/log" &
  pid=$!
}
ends_with() { # EXIT-CODE...
  local status=0
  wait "$pid" || status=$?
  [[ " $* " == *" $status "* ]] || { say "exit $status"; cat "$work/log" >&3; return 1; }
}
said() { grep -qE "$1" "$work/log"; }
result() { json_has "$work/out" "$1" '{verdict, why, aborted, pending, repairs, emergency, notes, resync, rto, finished, ended_by}'; }
heals() { "$program" heal "$runs/latest" "$@" >"$work/log" 2>&1 || { cat "$work/log" >&3; return 1; }; }
is_primary() { on_node "$1" '[ "$(drbdadm role r0)" = Primary/Secondary ] && mountpoint /srv/cloud'; }
scenario() { sed "${@:2}" "$top/scenarios/$1.yaml" >"$work/$1.yaml"; } # NAME SED-ARGUMENT...

# The resync takes longer than settle_max.
test_long_resync() {
  scenario kill-prod-attended 's/^settle_max:.*/settle_max: 30s/'
  start run "$work/kill-prod-attended.yaml"
  check "the run waits for the resync, and ends with a verdict" ends_with 0 1
  check "it named the price first" said 'up to 268.0 MiB to resync r0'
  check "it showed percent and time left" said 'resync of r0 is at [1-9][0-9] % of .* left'
  check "it eased its probes" result '.probes[] | select(.name == "webdav.write") | .held_back > 0'
  check "the time without a second copy was predicted" result \
    '.aborted == "" and .resync.took_ms > 30000 and .rto.redundancy_restored_ms < .price.one_copy_max_ms'
  check "prod became Primary only after the resync" on_node prod \
    'dmesg | grep drbd0 | grep -E -m 1 "Resync done|role\( Secondary -> Primary" | grep "Resync done"'
  check "prod serves again" is_primary prod
}

test_pending() {
  start run kill-prod-attended
  check "a resync is under way" eventually 300 said 'resync of r0 is at'
  kill -TERM "$pid"
  check "the stopped run does not count as clean" ends_with 3
  check "it says what is pending" result '.pending | length == 2 and (.[1] | test("resync of r0"))'
  check "users stay on the good copy" is_primary mirror
  mkdir -p "$work/night"
  sed 's/hold: 40s/hold: 2s/' "$top/scenarios/throttle-home-link.yaml" >"$work/night/throttle.yaml"
  start night --scenarios "$work/night"
  check "the next night ends with a verdict" ends_with 0 1
  check "it finished that run before its own" result '(.finished | length) == 1 and (.runs | length) == 1'
  check "prod serves again" is_primary prod
}

test_other_resource() {
  check "db loses its second copy" on_node prod 'drbdadm disconnect db'
  start inject node.power-off --on mirror
  check "a power cut of its last copy is refused" ends_with 64
  check "naming it" grep -q 'last-good-copy.*resource db' "$work/log" "$work/out"
  check "db is whole again" eventually 60 on_node prod 'drbdadm adjust db; [ "$(drbdadm dstate db)" = UpToDate/UpToDate ]'
}

# The service lies on db as well. Planted: after the failover, acknowledged blocks of db are gone.
test_two_resources() {
  on_node mirror 'systemctl disable --now database@db; umount /srv/db; drbdadm secondary db'
  check "db moves to prod" on_node prod 'mkdir -p /srv/db && drbdadm primary db && mount /dev/drbd/by-res/db/0 /srv/db'
  sed -i 's|^drbd:$|&\n  also: [{resource: db, mount: /srv/db}]|' "$work/cluster.yaml"
  scenario kill-prod-attended -e '/^outlast_page_cache/d' -e '/canary.block/s/path:/file_size: 8MiB, &/' -e '/^operator:/r /dev/stdin' <<'END'
  steps:
    - {name: promote, on: mirror, run: [drbdadm, primary, "{resource}"], attempts: 15}
    - {name: mount, on: mirror, run: [mount, "/dev/drbd/by-res/{resource}/0", "{volume}"]}
    - {name: lose, on: mirror, run: [sh, -c, "for file in $(find /srv/db/.ernstfall-* -size +1M); do dd if=/dev/zero of=$file bs=4k count=5 seek=9 conv=notrunc,fsync; done"]}
    - {name: start, on: mirror, run: [systemctl, start, "{service}"]}
    - {name: switch, on: load, run: [/usr/local/sbin/point-ingress, mirror]}
  restore:
    - {name: stop, on: mirror, run: [systemctl, stop, "{service}", srv-cloud.mount, cloud-primary.service]}
    - {name: unmount, on: mirror, run: [umount, "{volume}"]}
    - {name: demote, on: mirror, run: [drbdadm, secondary, "{resource}"], attempts: 10}
    - {name: promote, on: prod, run: [drbdadm, primary, "{resource}"], attempts: 15}
    - {name: mount, on: prod, run: [mount, /dev/drbd/by-res/db/0, /srv/db]}
    - {name: forget, on: prod, run: [systemctl, reset-failed]}
    - {name: start, on: prod, run: [systemctl, start, "{service}"]}
    - {name: switch, on: load, run: [/usr/local/sbin/point-ingress, prod]}
END
  start run "$work/kill-prod-attended.yaml"
  check "the run is violated" ends_with 1
  check "the loss is found, and on db alone" result \
    '.class == "unsafe" and .blocks.lost == 5 and any(.checks[]; .name == "block-loss" and (.message | startswith("/srv/db: ")))'
  check "both resources were watched" result 'any(.checks[]; .name == "converged" and .verdict == "pass" and (.message | startswith("r0, db: ")))'
  check "prod has both again" on_node prod 'mountpoint /srv/cloud && mountpoint /srv/db'
}

test_neighbours() {
  start rehearse
  eventually 120 said '  baseline  '
  check "a backup begins and a job fails" on_node load 'mkdir -p /mnt/usb && mount --bind /var/tmp /mnt/usb &&
    systemd-run --unit dump sleep 600 && systemd-run --unit certificate false'
  check "the rehearsal passes" ends_with 0
  check "with notes" result '[.notes[].is] | join(" ") | test("dump.service") and test("/mnt/usb") and test("certificate.service")'
}

# Like OpenCloud: once the disk was full, uploads fail until a restart, and the health page does not tell.
fill_disk_for_good() {
  on_node prod 'printf "%s\n" "<If \"%{REQUEST_METHOD} == '\'PUT\'' && -f '\'/run/stuck\''\">" "Redirect 500" "</If>" >/etc/apache2/conf-enabled/stuck.conf
    printf "[Service]\nExecStartPre=rm -f /run/stuck\n" >/etc/systemd/system/apache2.service.d/stuck.conf
    systemctl daemon-reload && systemctl restart apache2' || bad "the defect cannot be planted"
  scenario fill-disk-prod -e 's/hold: 30s/hold: 5s/' -e 's/^baseline:.*/baseline: 3s/' -e 's/^settle_max:.*/settle_max: 20s/'
  start run "$work/fill-disk-prod.yaml"
  eventually 180 said '  hold  ' && on_node prod 'touch /run/stuck'
}

test_repair() {
  fill_disk_for_good
  check "a service that needed a repair is a violation" ends_with 1
  check "users are served, and the result names the repair" result \
    '.rto.recovered_by == "repair" and .rto.upper_ms > 20000 and [.repairs[].step] == ["restart the service"]'
}

test_emergency() {
  awk '/^[a-z]/ {skip = /^runbook:/} !skip' "$files/cluster.yaml" >"$work/cluster.yaml"
  echo "notify: [{kind: command, command: [sh, -c, 'cat - $work/log >$work/told']}]" >>"$work/cluster.yaml"
  fill_disk_for_good
  check "without repair steps the run is dirty" ends_with 3
  check "and an emergency" result '.emergency | test("uploads fail")'
  check "the owner was told" grep -q 'ernstfall heal' "$work/told"
  check "before the evidence was collected" test "$(grep -c ' collect ' "$work/told")" = 0
  on_node prod 'systemctl restart apache2'
  check "after a restart, heal finds users served" heals
}

test_accept() {
  on_node load 'systemd-run --unit tunnel sleep 3600'
  start inject node.reboot --on load --hold 60s
  check "a unit that does not come back after our restart is dirty" ends_with 3
  check "the owner accepts it" heals --accept "the tunnel is not needed any more"
  "$program" report "$runs/latest" >/dev/null 2>&1
  check "which is recorded" json_has "$runs/latest/result.json" '.accepted_residue.differences | join(" ") | test("tunnel.service")' .accepted_residue
  start inject node.reboot --on load --dry-run
  check "and the next run may begin" ends_with 0
}

bring_lab_up
for case; do
  say "$case"
  runs=${output:-$work}/$case
  cp "$files/cluster.yaml" "$work/cluster.yaml"
  "test_$case"
done
check "the user's older files are unchanged" on_node prod 'older-files verify'
finish

#!/usr/bin/env bash
# lab_test: the whole path as its user walks it, on a lab with real DRBD: a run, its
# report, the recheck, the same through a cluster file that knows nothing of the lab, the other replica
# promoted, and the harness killed at several moments and healed after.
# usage: lab_test PROGRAM [--lab NAME] [--topology FILE] [FUNCTION...]
#   --lab      a lab that is up, and is left up
#   FUNCTION   only these of the functions below, in this order: test_synchronous_replica "kill_at hold 2"
set -euo pipefail
. "$(dirname "${BASH_SOURCE[0]}")/lab_functions.sh"
functions=("$@")
[ $# -gt 0 ] || functions=(test_kill_prod test_plain_cluster_file test_synchronous_replica test_lagging_replica test_dead_volume
  test_lost_files "kill_at baseline 1" "kill_at inject 0" "kill_at hold 2" test_killed_lab_up test_two_labs test_overlay test_resets_at_once test_planted_delays)

die() { bad "$*"; tail -n 20 "$work"/*.log >&3; exit 1; }
at_exit() { "$program" lab down --lab "$lab-2" --purge >/dev/null 2>&1; }

# A verdict of pass (0) or violated (1) is an honest end; everything else is not.
ends_with_a_verdict() {
  local status=0
  "$@" || status=$?
  [ $status -eq 0 ] || [ $status -eq 1 ] || die "exit $status of: $*"
}
result() { jq -e "$1" "$2/result.json" >/dev/null; }
newest_run() { readlink -f "$1/latest"; }

# The quick start's scenario. Its report is written again by a second process, from the run folder alone.
test_kill_prod() {
  local runs=$work/runs run
  "$program" run "$top/scenarios/kill-prod.yaml" --lab "$lab" --runs "$runs" >/dev/null 2>"$work/run.log" ||
    [ $? -le 2 ] || die "the run ended without a verdict, or left the lab dirty"
  run=$(newest_run "$runs")
  "$program" report "$run" >"$work/run.out" 2>>"$work/run.log" || die "no report"
  cat "$work/run.out"
  check "the fault was seen to take effect" result '.fault.confirmed_at != null' "$run"
  check "the undo was confirmed" result '.fault.undone_at != null' "$run"
  check "an outage of at least the 45 s without power" result '.rto.lower_ms > 40000' "$run"
  check "the outage's bounds are not further apart than four probe periods and a timeout" \
    result '.rto.upper_ms - .rto.lower_ms <= 4 * .rto.probe_period_ms + 4000' "$run"
  check "which is only a bound, since the test ended it" result '.rto.ended_by_test_ms > 40000 and (.why | test("mirror did not take over within"))' "$run"
  check "the loss window is the kernel's, not the ledger's age" result '.rpo.seconds > 29 and .rpo.seconds < 41 and .rpo.is_lower_bound == false' "$run"
  check "redundancy was restored" result '.rto.redundancy_restored_ms != null' "$run"
  check "an alarm came while prod was off" result '.alarm.after_lower_ms > 5000 and .alarm.after_upper_ms < 60000' "$run"
  check "writes were acknowledged and all of them judged" result '.rpo.acknowledged > 20 and .rpo.lost != null' "$run"
  check "blocks were acknowledged, and DRBD lost none of them" result '.blocks.acknowledged > 20 and .blocks.lost == 0 and .blocks.unaudited == 0' "$run"
  check "no block out of order" result '[.checks[] | select(.name == "write-order")][0].verdict == "pass"' "$run"
  check "nothing of the canary is left on the volume" run_on prod sh -c '! ls -d /srv/cloud/.ernstfall-*'
  check "nobody promoted mirror: not HA" result '.class == "backup-like" or .class == "unsafe"' "$run"
  check "never two Primaries" result '[.checks[] | select(.name == "single-primary")][0].verdict == "pass"' "$run"
  check "no split brain" result '[.checks[] | select(.name == "no-split-brain")][0].verdict == "pass"' "$run"
  check "both replicas converged" result '[.checks[] | select(.name == "converged")][0].verdict == "pass"' "$run"
  for file in report.html report.md junit.xml result.json journal.jsonl; do
    check "the run folder has $file" test -s "$run/$file"
  done
  check "no secret in the run folder" no_secret_in "$run"
  ends_with_a_verdict "$program" recheck "$run" --json >"$work/recheck.json" 2>"$work/recheck.log"
  check "recheck has the same numbers from the raw history" same_numbers "$run/result.json" "$work/recheck.json"
}

# The same cluster as a stranger sees it: SSH addresses, host keys, a power command, URLs.
test_plain_cluster_file() {
  local runs=$work/plain first=$work/runs run
  first=$(newest_run "$first")
  ends_with_a_verdict "$program" lab exec --lab "$lab" -- "$program" run "$top/scenarios/kill-prod.yaml" \
    --cluster "$files/cluster-plain.yaml" --runs "$runs" >"$work/plain.out" 2>"$work/plain.log"
  run=$(newest_run "$runs")
  cat "$work/plain.out"
  check "nothing in the plain cluster file's run says that it is a lab" \
    not grep -q 'kind: lab' "$run/cluster.yaml"
  check "the plain cluster file: same verdict, class and checks" same_findings "$first/result.json" "$run/result.json"
  # How long prod takes to start depends on what else this machine does; how long it had no power does not.
  check "the plain cluster file: users were as long without an answer until the power came back, within a tenth" \
    jq -es 'map([.phases[] | {(.until): .end_ms}] | add | ."power back" - ."first failure") | (.[0] / .[1]) | . > 0.9 and . < 1.1' \
    "$first/result.json" "$run/result.json"
}

not() { ! "$@"; }
same_findings() {
  local findings='[.verdict, .class, [.checks[] | {name, verdict}]]'
  jq -S "$findings" "$1" >"$work/first.findings"
  jq -S "$findings" "$2" >"$work/second.findings"
  diff -u "$work/first.findings" "$work/second.findings"
}

run_on() { # NODE COMMAND...
  local node=$1
  shift
  "$program" lab ssh --lab "$lab" "$node" -- "$@" >>"$work/node.log" 2>&1
}
pristine() { "$program" lab reset --lab "$lab" >"$work/reset.log" 2>&1 || die "lab reset"; }

# Every write of the server reaches the disk before it is acknowledged, so that a loss can only be DRBD's. As an owner
# would set it: it has to be there after the power cut as well, or the run is rightly dirty.
durable_writes() {
  local node
  for node in prod mirror; do
    run_on $node sh -c 'd=/etc/systemd/system/srv-cloud.mount.d; mkdir -p $d && printf "[Mount]\nOptions=noatime,_netdev,sync\n" >$d/sync.conf
                         systemctl daemon-reload; sync' || die "the mount's options on $node"
  done
  run_on prod mount -o remount,sync /srv/cloud || die "remount of prod's volume"
}
# Fewer questions and writes: a write that waits for the disks of two emulated machines is slow.
run_attended() { # NAME [-e CHANGE-OF-THE-SCENARIO]...: the run's folder is in $run then
  sed "${@:2}" -e '/^outlast_page_cache/d' -e 's/^baseline:.*/baseline: 20s/' -e 's/\(webdav.write\|http.get\), timeout: 2s/\1, rate: 1Hz, timeout: 8s/' \
    -e 's/webdav.read, /webdav.read, rate: 2Hz, /' -e 's/ledger.webdav, size/ledger.webdav, rate: 2Hz, size/' -e 's/rate: 10Hz, with/rate: 2Hz, with/' "$top/scenarios/kill-prod-attended.yaml" >"$work/$1.yaml"
  ends_with_a_verdict "$program" run "$work/$1.yaml" --lab "$lab" --runs "$work/$1" \
    >"$work/$1.out" 2>"$work/$1.log"
  run=$(newest_run "$work/$1")
  cat "$work/$1.out"
}

# With a service that flushes, protocol C loses nothing that was acknowledged.
test_synchronous_replica() {
  local run
  pristine
  durable_writes
  run_attended synchronous
  check "protocol C, promoted on mirror: no acknowledged write is lost" result '.rpo.lost == 0 and .rpo.acknowledged > 20' "$run"
  check "protocol C, promoted on mirror: no acknowledged block is lost, read on mirror and on prod" \
    result '.blocks.lost == 0 and ([.checks[] | select(.name == "block-loss")][0] | .verdict == "pass" and (.message | test("mirror")))' "$run"
  pristine
}

# Planted defect: protocol A acknowledges what is only on its way, with room for much of it, and the way is slow.
protocol_a() { # pings may be late on a slow way: the pair has to stay connected until the cut
  local node
  for node in prod mirror; do
    # The lab gives the resource's file to every boot anew.
    run_on $node sh -c 'd=/etc/systemd/system/drbd-r0.service.d; mkdir -p $d
      printf "#!/bin/sh\nsed -i -e \"s/protocol C;/protocol A; sndbuf-size 10M;/\" -e \"s/ping-timeout .*/ping-timeout 100;/\" /etc/drbd.d/r0.res\n" >/usr/local/sbin/protocol-a
      chmod 755 /usr/local/sbin/protocol-a && printf "[Service]\nExecStartPre=/usr/local/sbin/protocol-a\n" >$d/protocol-a.conf
      systemctl daemon-reload && /usr/local/sbin/protocol-a && sync && drbdadm adjust r0' || die "protocol A on $node"
  done
  run_on prod sh -c 'for i in $(seq 60); do grep -q "cs:Connected.*ds:UpToDate/UpToDate A" /proc/drbd && exit 0; sleep 1; done; exit 1' ||
    die "the pair is not connected with protocol A"
}
# From shortly before the cut: for longer, and the service itself would wait. On prod, so that the cut ends it.
# The cut comes 10 s after a first fault that concerns nobody, whose line in the log says when.
cut_after_another_fault=(-e 's/reaction: 15s/reaction: 25s/'
  -e 's/^  - fault: node.power-off/  - {fault: unit.pause, on: dash, hold: 15s, with: {unit: prometheus.service}}\n&\n    at: 10s/')
slow_link_before_the_cut() { # LOG-FILE
  until grep -q ' inject ' "$1" 2>/dev/null; do sleep 0.1; done
  run_on prod sh -c 'tc qdisc add dev eth0 root handle 1: prio bands 4 && tc qdisc add dev eth0 parent 1:4 handle 40: tbf rate 64kbit burst 6000b latency 400ms &&
                      tc filter add dev eth0 parent 1: protocol ip u32 match ip dst 10.77.0.12/32 flowid 1:4'
}
test_lagging_replica() {
  local run throttle
  pristine
  durable_writes
  protocol_a
  slow_link_before_the_cut "$work/asynchronous.log" &
  throttle=$!
  run_attended asynchronous "${cut_after_another_fault[@]}"
  check "the link was slow before the cut" wait $throttle
  check "protocol A over a slow link, promoted on mirror: the loss is found" \
    result '.rpo.lost > 0 and ([.checks[] | select(.name == "rpo")][0].verdict == "fail")' "$run"
  check "protocol A over a slow link: DRBD itself lost acknowledged blocks" \
    result '.blocks.lost > 0 and ([.checks[] | select(.name == "block-loss")][0].verdict == "fail") and .class == "unsafe"' "$run"
  check "and it is a violation" result '.verdict == "violated"' "$run"
  pristine
}

# Delays in known places: DRBD notices late (ping-timeout 10 s), the promotion waits 15 s, the service's unit 20 s. And the
# nodes' clocks are wrong: mirror's by -30 s; prod's by 5 min, until its reboot during the fault sets it right.
delays() {
  local node
  for node in prod mirror; do
    run_on $node sh -c 'd=/etc/systemd/system; mkdir -p $d/drbd-r0.service.d $d/cloud-primary.service.d $d/apache2.service.d
      printf "#!/bin/sh\nsed -i \"s/ping-timeout .*/ping-timeout 100;/; /socket-check-timeout/d\" /etc/drbd.d/r0.res\n" >/usr/local/sbin/late-ping && chmod 755 /usr/local/sbin/late-ping
      printf "[Service]\nExecStartPre=/usr/local/sbin/late-ping\n" >$d/drbd-r0.service.d/late.conf
      printf "[Service]\nExecStartPre=/bin/sleep 15\n" >$d/cloud-primary.service.d/late.conf
      printf "[Service]\nExecStartPre=/bin/sleep 20\n" >$d/apache2.service.d/late.conf
      systemctl daemon-reload && /usr/local/sbin/late-ping && sync && drbdadm adjust r0' || die "delays on $node"
  done
  run_on prod date -s '+5 min' && run_on mirror date -s '-30 sec' || die "wrong clocks"
}
# How long the recovery took until NAME: [at least, at most] in ms.
took() { jq -c --arg until "$2" '[.phases[] | select(.until == $until)][0] | [.lower_ms, .upper_ms]' "$1/result.json"; }
# The delay, and at most what the step takes without it and some seconds, by which two boots of an emulated machine differ;
# less than any other delay.
has_delay() { # MS USUAL LATE
  jq -en --argjson by "$1" --argjson usual "$2" --argjson late "$3" '$late[1] >= $by and $late[0] <= $by + $usual[1] + 8000' >/dev/null
}
test_planted_delays() {
  local usual usual_promotion late
  pristine
  [ -e "$work/runs/latest" ] || ends_with_a_verdict "$program" run "$top/scenarios/kill-prod.yaml" --lab "$lab" --runs "$work/runs" >"$work/run.out" 2>"$work/run.log"
  usual=$(newest_run "$work/runs")
  # prod may be Primary before the harness has logged in again, and that time then counts towards the mount.
  usual_promotion=$(took "$usual" promoted)
  [ "$usual_promotion" != '[null,null]' ] || usual_promotion=$(took "$usual" mounted)
  pristine
  delays
  ends_with_a_verdict "$program" run "$top/scenarios/kill-prod.yaml" --lab "$lab" --runs "$work/late" >"$work/late.out" 2>"$work/late.log"
  late=$(newest_run "$work/late")
  cat "$work/late.out"
  check "a late ping is in the time until DRBD notices, as predicted from the settings" \
    result '.predictions[] | select(.name == "DRBD notices") | .verdict == "as predicted" and .lower_ms == 10000' "$late"
  # When both sockets are there, DRBD 8.4 waits for one ping-timeout before it calls itself connected, unless there is a
  # socket-check-timeout: 10 s, not half a second.
  check "15 s of a slow promotion, and 10 s of a late ping, are in the time until promoted" has_delay 25000 "$usual_promotion" "$(took "$late" promoted)"
  check "20 s of a slow unit are in the time until started" has_delay 20000 "$(took "$usual" started)" "$(took "$late" started)"
  check "nothing of it is in the time until power is back" has_delay 0 "$(took "$usual" 'power back')" "$(took "$late" 'power back')"
  check "nor in that until prod is reachable" has_delay 0 "$(took "$usual" 'node reachable')" "$(took "$late" 'node reachable')"
  check "prod's clock: 5 min off, and stepped back during the fault" \
    result '[.clocks[] | select(.node == "prod")][0].steps | any(.by_upper_ms < -295000 and .by_lower_ms > -305000)' "$late"
  check "mirror's clock: 30 s late throughout" \
    result '[.clocks[] | select(.node == "mirror")][0] | .offset_ms < -29000 and .offset_ms > -31000 and .steps == []' "$late"
  pristine
}

same_numbers() { # what the run said, what the raw history says
  local numbers='(.result // .) | [.verdict, .class, .rto, .rpo, .blocks]'
  [ "$(jq -S "$numbers" "$1")" = "$(jq -S "$numbers" "$2")" ]
}

no_secret_in() {
  local secret
  secret=$(cat "${XDG_CACHE_HOME:-$HOME/.cache}/ernstfall/labs/$lab/password")
  ! grep -rqF -- "$secret" "$1"
}

# Planted: the file system on prod's volume gives up while the service is frozen, as it does after failed writes. It stays
# mounted "rw". Only its owner can bring it back.
volume_dies_in_hold() { # LOG-FILE
  until grep -q '  hold  ' "$1" 2>/dev/null; do sleep 0.2; done
  # EXT4_IOC_SHUTDOWN, without a last flush of the journal
  run_on prod perl -e 'open(my $d, "<", "/srv/cloud") or die; my $how = pack("L", 2); ioctl($d, 0x8004587d, $how) or die "$!"'
}
repair_volume() {
  run_on prod sh -c 'systemctl stop apache2; umount /srv/cloud; e2fsck -fy /dev/drbd0; systemctl start srv-cloud.mount apache2'
}
test_dead_volume() {
  local run killer status=0
  sed -e 's/^baseline:.*/baseline: 5s/' -e 's/hold: 20s/hold: 10s/' -e 's/^settle_max:.*/settle_max: 5s/' -e '/^load:/,/^$/d' \
    -e '/lost_max/d' "$top/scenarios/pause-service.yaml" >"$work/dead.yaml"
  volume_dies_in_hold "$work/dead.log" &
  killer=$!
  "$program" run "$work/dead.yaml" --lab "$lab" --runs "$work/dead" >"$work/dead.out" 2>"$work/dead.log" || status=$?
  check "the volume died while the fault held" wait $killer
  run=$(newest_run "$work/dead")
  cat "$work/dead.out"
  check "a volume that takes no writes makes the run dirty" test $status -eq 3
  check "and is named, with its journal" result '.storage.refusing_writes == [{"node": "prod", "volume": "/srv/cloud: Input/output error", "journal_aborted": true}]' "$run"
  check "in the first sentence of the report" result '.why | test("^A file system on prod aborted its journal")' "$run"
  repair_volume
  check "once it is repaired, heal proves the rest" "$program" heal "$run" >"$work/heal.out" 2>"$work/heal.log"
}

# Planted: the service answers 502 for some of the files that it has acknowledged, for ever.
some_files_are_lost() {
  run_on prod sh -c 'printf "%s\n" "<LocationMatch \"ledger\\.webdav-[0-9]*7\$\">" "RewriteEngine On" "RewriteCond %{REQUEST_METHOD} =GET" \
      "RewriteRule . - [R=502,L]" "</LocationMatch>" >/etc/apache2/conf-enabled/lost.conf
    ln -sf ../mods-available/rewrite.load /etc/apache2/mods-enabled/ && systemctl restart apache2' || die "a service that loses files"
}
test_lost_files() {
  local run
  some_files_are_lost
  sed -e 's/^baseline:.*/baseline: 5s/' -e 's/hold: 20s/hold: 5s/' -e 's/ledger.webdav, size/ledger.webdav, rate: 1Hz, size/' "$top/scenarios/kill-service.yaml" >"$work/lost.yaml"
  ends_with_a_verdict "$program" run "$work/lost.yaml" --lab "$lab" --runs "$work/lost" >"$work/lost.out" 2>"$work/lost.log"
  run=$(newest_run "$work/lost")
  cat "$work/lost.out"
  check "files that are refused while others are read are lost, a tenth of them" \
    result '.rpo.acknowledged as $all | .rpo.lost >= ($all / 10 | floor) - 1 and .rpo.lost <= ($all / 10 | ceil) + 1 and .rpo.lost > 0' "$run"
  check "they fail by their own name, and are kept" run_on prod sh -c 'ls /srv/cloud/files/*/ernstfall-evidence/ledger.webdav-7'
  check "and DRBD is not blamed" result '.blocks.lost == 0 and .blocks.unaudited == 0' "$run"
  run_on prod sh -c 'rm /etc/apache2/conf-enabled/lost.conf /etc/apache2/mods-enabled/rewrite.load; systemctl restart apache2'
}

# A short run of the same fault: it is the killing that is tested, and a busy machine's answer may take its seconds.
short_scenario() {
  sed -e 's/^\( *hold:\).*/\1 5s/' -e '/^outlast_page_cache/d' -e 's/^baseline:.*/baseline: 3s/' -e 's/timeout: 2s/timeout: 8s/' "$top/scenarios/kill-prod.yaml" >"$work/short.yaml"
}

kill_at() { # PHASE DELAY
  local phase=$1 pattern="^ *[0-9.]* s  $1 " delay=$2 runs=$work/killed pid run deadline=$((SECONDS + 400))
  rm -rf "$runs"
  "$program" run "$work/short.yaml" --lab "$lab" --runs "$runs" >"$work/killed.out" 2>"$work/killed.log" &
  pid=$!
  until grep -q "$pattern" "$work/killed.log"; do
    [ $SECONDS -lt $deadline ] || die "the run never came to $phase"
    kill -0 $pid 2>/dev/null || die "the run ended before $phase"
    sleep 0.05
  done
  sleep "$delay"
  kill -KILL $pid
  wait $pid 2>/dev/null || true
  run=$(newest_run "$runs")
  "$program" heal "$run" >"$work/heal.out" 2>"$work/heal.log" || { cat "$work/heal.out"; die "heal after SIGKILL $delay s into $phase"; }
  case $phase in
    hold | undo) check "heal gave prod its power back" grep -q 'power on prod' "$work/heal.out" ;;
  esac
  say "healed: $(tr '\n' ';' <"$work/heal.out")"
  check "SIGKILL $delay s into $phase: every node is back" \
    "$program" run "$work/short.yaml" --lab "$lab" --runs "$runs" --dry-run >"$work/dry.out" 2>"$work/dry.log"
}

# `lab up` killed at any moment leaves nothing that `lab down` does not end; and two labs do not meet.
lab_processes() { # of the lab NAME: every process that carries the lab's mark in its environment
  grep -lszE "^ERNSTFALL_LAB_FOLDER=.*/labs/$1\$" /proc/[0-9]*/environ 2>/dev/null | wc -l
}
none_left() { [ "$(lab_processes "$1")" -eq 0 ]; }
test_killed_lab_up() {
  local other=$lab-2 delay pid
  check "a running lab's processes can be found" test "$(lab_processes "$lab")" -ge 5
  for delay in 0.05 0.3 1 3 8; do
    "$program" lab up --lab "$other" --topology "$top/lab/topologies/homelab.yaml" >"$work/up2.log" 2>&1 &
    pid=$!
    sleep "$delay"
    kill -KILL $pid 2>/dev/null || true
    wait $pid 2>/dev/null || true
    # Killed at once, it may have made nothing yet.
    "$program" lab down --lab "$other" --purge >"$work/down2.log" 2>&1 || grep -q 'there is no lab' "$work/down2.log" ||
      die "lab down after SIGKILL of lab up"
    check "SIGKILL $delay s into lab up, then down: no process is left" none_left "$other"
    check "and no file" test ! -e "$(dirname "$files")/$other"
  done
}
test_two_labs() {
  local other=$lab-2
  "$program" lab up --lab "$other" --topology "$top/lab/topologies/homelab.yaml" >"$work/up2.log" 2>&1 || die "a second lab"
  check "a second lab with the same addresses: both answer" both_answer "$other"
  check "they are different machines" test "$(host_key "$lab")" != "$(host_key "$other")"
  "$program" lab down --lab "$other" --purge >"$work/down2.log" 2>&1 || die "lab down of the second lab"
  check "the second lab is gone" none_left "$other"
  check "the first one is still there" "$program" lab ssh --lab "$lab" prod true
}

# Files of the user's in the image: a unit's drop-in, a script, a kernel module to load. One node, no DRBD.
test_overlay() {
  local other=$lab-2 own=$work/own
  mkdir -p "$own/files/etc/modules-load.d" "$own/files/usr/local/bin"
  printf 'dummy\n' >"$own/files/etc/modules-load.d/own.conf"
  printf '#!/bin/sh\necho from the overlay\n' >"$own/files/usr/local/bin/own-tool"
  chmod 755 "$own/files/usr/local/bin/own-tool"
  printf 'lab: own\noverlay: [files]\nnodes:\n  only: {address: 10.77.0.11, memory: 512MiB}\n' >"$own/own.yaml"
  "$program" lab up --lab "$other" --topology "$own/own.yaml" >"$work/up2.log" 2>&1 || die "a lab with an overlay"
  check "the overlay's script runs on the node" same_text "from the overlay" "$program" lab ssh --lab "$other" only -- own-tool
  check "the overlay's kernel module is loaded" "$program" lab ssh --lab "$other" only -- grep -q '^dummy ' /proc/modules
  "$program" lab down --lab "$other" --purge >"$work/down2.log" 2>&1 || die "lab down of the lab with an overlay"
}

# Pacemaker and SBD can both reset a node in the same moment.
test_resets_at_once() {
  local round
  for round in 1 2 3; do
    run_on mirror tee /run/reset.pl <"$top/tests/e2e/reset_at_once.pl"
    run_on mirror systemd-run --quiet perl /run/reset.pl
    check "mirror boots again after overlapping resets, round $round" eventually 120 not_seen mirror 'test -e /run/reset.pl'
  done
}
same_text() { # TEXT COMMAND...
  local text=$1
  shift
  [ "$("$@")" = "$text" ]
}
host_key() { "$program" lab ssh --lab "$1" prod cat /etc/ssh/ssh_host_ed25519_key.pub | cut -d ' ' -f 2; }
both_answer() { "$program" lab ssh --lab "$lab" prod true && "$program" lab ssh --lab "$1" prod true; }

bring_lab_up
short_scenario
for function in "${functions[@]}"; do $function; done
finish

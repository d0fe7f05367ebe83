# shellcheck shell=bash disable=SC2154,SC2034 # the test sets and reads the variables
# mishaps: cases in which a test goes wrong. Nobody types a command afterwards.
phone=$work/phone

prepare_mishap() {
  sed "s|$program, lab, power|$top/tests/e2e/protection/moody_power, $work, &|" \
    "$work/from-init.yaml" >"$cluster"
  echo "notify: [{kind: command, command: [sh, -c, 'cat >>$phone']}]" >>"$cluster"
  : >"$phone"
  : >"$work/power.log"
  said=$phone
}
end_mishap() {
  cp "$work/from-init.yaml" "$cluster"
  sed 's/^/    phone: /' "$phone" >&3
}

power() { "$program" lab power --lab "$lab" "$@"; }
is_served() { [ "$(as_user probe status_of -m 2 "${url}status.php")" = 200 ]; }
supervisor_has_ended() { ! pgrep -f "keeper $work/home/runs" >/dev/null; }
has_switched() { grep -qw "$1" "$work/power.log"; } # on|off
switched_at() { grep -w "$1" "$work/power.log" | sed -n '1s/ .*//p'; } # on|off

# Whatever its exit status, a command that was disturbed has to leave users served by itself.
disturbed() { # COMMAND...
  ernstfall "$@" --cluster "$cluster" --yes >"$work/disturbed.log" 2>&1
  say "exit status $?"
  eventually 120 has_switched off && eventually 600 is_served
}

stop_after_order() {
  prepare_mishap
  echo 15 >"$work/off_takes_s"
  echo 'setsid --fork sh -c "sleep 1 && kill -TERM $1" >/dev/null 2>&1' >"$work/before_off"
  while_users_upload disturbed run short-cut.yaml
  check "every acknowledged file reads back" nothing_is_lost
  check "the run was stopped, and is not dirty" \
    json_has "$result" '.verdict == "inconclusive" and .aborted != ""' '[.verdict, .why, .aborted]'
  check "the supervisor has nothing left to do" eventually 30 supervisor_has_ended
  end_mishap
}

late_order() { # SECONDS
  local off_for_s
  prepare_mishap
  echo "$1" >"$work/off_takes_s"
  start_users
  ernstfall run short-cut.yaml --cluster "$cluster" --yes >"$work/disturbed.log" 2>&1
  check "the order arrives" eventually "$1" has_switched off
  check "the owner hears of the files at risk" eventually 300 has_said 'files-at-risk.txt'
  check "and has heard of the cut" has_said "overdue order cut the power of $primary"
  check "users are served" is_served
  count_losses
  off_for_s=$(awk '/ off/ {off = $1} off && / on/ {print $1 - off; exit}' "$work/power.log")
  check "the node was off for $off_for_s s" test "$off_for_s" -le 30
  check "no page calls users protected" \
    not grep -qiE 'users were protected|would (be )?los' "$work/disturbed.log" "$phone"
  check "the supervisor has nothing left to do" eventually 120 supervisor_has_ended
  end_mishap
}
not() { ! "$@"; }

# The Primary's boot gives up its peer after three minutes, and the run waits some more for the
# service. The standby returns once the owner has heard of it, or after a quarter of an hour.
standby_away() {
  prepare_mishap
  cat >"$work/before_off" <<END
"$program" lab power --lab "$lab" "$standby" off
setsid --fork sh -c '
  timeout 900 sh -c "until [ -s $phone ]; do sleep 1; done"
  "$program" lab power --lab "$lab" "$standby" on
' >/dev/null 2>&1
END
  while_users_upload disturbed run short-cut.yaml
  check "every acknowledged file reads back" nothing_is_lost
  check "the owner hears that the standby is away" has_said "$standby is switched off"
  check "and that users are served again" eventually 120 has_said 'emergency after .* is over'
  check "the former Primary serves" on_node "$primary" 'drbdadm role r0 | grep ^Primary'
  check "the supervisor has nothing left to do" eventually 120 supervisor_has_ended
  end_mishap
}

watch_service() {
  while [ -e "$work/watching" ]; do
    ! is_served || date +%s
    sleep 0.2
  done >"$work/served-at"
}
longest_wait_s() {
  awk 'NR > 1 && $1 - last > most {most = $1 - last} {last = $1} END {print most + 0}' \
    "$work/served-at"
}
cut_beside() { # SHELL-TEXT, which the Primary repeats meanwhile
  local watcher
  prepare_mishap
  set_guard outage_max 20s
  plant "$primary" "mkdir -p /srv/cloud/neighbour && cd /srv/cloud/neighbour &&
    head -c 50M /dev/urandom >table && sync &&
    touch /run/neighbour && setsid --fork sh -c 'while [ -e /run/neighbour ]; do $1; done' 2>&1"
  touch "$work/watching"
  watch_service &
  watcher=$!
  ernstfall run short-cut.yaml --cluster "$cluster" --yes >"$work/disturbed.log" 2>&1
  eventually 120 is_served
  sleep 2 # the watcher has to see that too
  rm "$work/watching"
  wait "$watcher"
  plant "$primary" 'rm -f /run/neighbour && sleep 1 && rm -r /srv/cloud/neighbour && sync'
  end_mishap
}
is_cut_all_the_same() {
  check "the fault begins" has_switched off
  check "within the budget" json_has "$result" '.protection.took_ms < 20000' '[.protection, .why]'
  say "the hold took $(jq .protection.took_ms "$result") ms"
}
beside_database() {
  cut_beside 'dd if=/dev/urandom of=table bs=40k count=1 conv=notrunc,fsync; sleep 0.1'
  is_cut_all_the_same
}
beside_backup() {
  cut_beside 'dd if=table of=/dev/null bs=1M count=5 iflag=direct; sleep 0.1'
  is_cut_all_the_same
}
beside_endless_import() {
  cut_beside 'head -c 40k /dev/urandom >$(date +%s%N); sleep 0.1'
  check "no fault begins" not has_switched off
  check "users have waited $(longest_wait_s) s, within the budget" test "$(longest_wait_s)" -le 20
  check "and nobody is advised to do without the protection" \
    not grep -q lose_unflushed_writes "$work/disturbed.log"
}

failure_in_rehearsal() { failure_at 'the copy is there' 1; }
failure_between_cuts() { failure_at 'trying power cut 2' 20; }
failure_at() { # PROGRESS CUTS
  local night
  prepare_mishap
  mkdir -p "$work/home/scenarios"
  sed "s/hold: 15min/&, with: {cuts: $2}/" "$top/scenarios/rehearsal.yaml" \
    >"$work/home/scenarios/rehearsal.yaml"
  ernstfall night --cluster "$cluster" --yes >"$work/disturbed.log" 2>&1 &
  night=$!
  check "the rehearsal says: $1" eventually 180 grep -q "$1" "$work/disturbed.log" ||
    { kill "$night"; return; }
  power "$primary" off
  check "the owner hears which node is down" eventually 240 has_said "$primary is switched off"
  check "with the advice of check" has_said "To do: .*$standby"
  power "$primary" on
  wait "$night"
  rm -r "$work/home/scenarios"
  check "users are served again" eventually 300 has_said 'emergency after .* is over'
  check "no message says that something was left" not has_said 'left something behind'
  check "the supervisor has nothing left to do" eventually 120 supervisor_has_ended
  end_mishap
}

slow_link_and_cut() {
  cat >"$work/home/two-faults.yaml" <<END
title: the home link is slow, and then the Primary loses power
baseline: 8s
stable: 2s
faults:
  - {fault: net.throttle, on: "{standby}", hold: 90s, with: {rate: 1Mbit}}
  - {fault: node.power-off, on: "{primary}", at: 20s, hold: 60s}
operator: {reaction: 15s}
probes: [{probe: webdav.write, timeout: 2s}, {probe: drbd.state, on: "*"}]
load: [{load: ledger.webdav, size: 4KiB}]
END
  set_guard max_nodes 2
  check "the run comes to a verdict" run two-faults.yaml
  drop_guard max_nodes
  say "$(jq -c '{verdict, why, outage_ms: .rto.upper_ms}' "$result")"
  check "the standby has taken over within the faults" json_has "$result" \
    '.rto.recovered_by == "operator" and .rto.upper_ms < 60000' '[.rto, .faults]'
}

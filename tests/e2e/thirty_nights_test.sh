#!/usr/bin/env bash
# thirty_nights_test: a month on a lab whose days last a minute. DRBD's ping-timeout is raised after the twentieth night, and
# the web server starts slowly every few nights from the beginning: the first is to be found with its cause, the second is no
# change. Then three nights that go wrong, each in its own way. Each of the thirty begins with the rehearsal.
# usage: thirty_nights_test PROGRAM [--lab NAME] [--output FOLDER]
#   --lab      a lab that is up, and is left up
#   --output   keep the nights there
set -uo pipefail
. "$(dirname "${BASH_SOURCE[0]}")/lab_functions.sh"
runs=${output:-$work}/runs
clock=$(find /usr/lib -name 'libfaketime.so.1' | head -n 1)
[ -n "$clock" ] || { say "skipped: without libfaketime there is one day only"; exit 77; }
today=0

# The program's clock goes as many days before this machine's as those of the nodes do.
next_day() {
  local node
  today=$((today + 1))
  while read -r node _; do on_node "$node" 'date -s "+1 day"' || bad "$node: its clock"; done <"$work/addresses"
}
that_day() { echo "LD_PRELOAD=$clock FAKETIME=+${today}d FAKETIME_DONT_FAKE_MONOTONIC=1 NO_FAKE_STAT=1"; }
night() { # COMMAND...: through which it reaches the lab; $night is its folder, $status how it ended
  status=0
  # shellcheck disable=SC2046 # one word each
  "$@" env $(that_day) sh -c 'echo $$ >"$0"; exec "$@"' "$work/night.pid" "$program" night --cluster "$work/cluster.yaml" --runs "$runs" --yes \
    >"$work/night.out" 2>"$work/night.log" || status=$?
  # The clock's own files, which it leaves when a program takes the place of another.
  rm -f "/dev/shm/faketime_shm_$(cat "$work/night.pid")" "/dev/shm/sem.faketime_sem_$(cat "$work/night.pid")"
  night=$(find "$runs" -maxdepth 1 -type d -name '*Z-night*' | sort | tail -n 1)
  say "night $today: exit $status: $(jq -r '[.outcome, .ended_by // empty, (.runs[] | "\(.scenario) \((.outage_ms.upper // 0) / 100 | round / 10) s"), (.doubts[] | "\(.scenario) again: \(.answer)")] | join(", ")' "$night/night.json")"
}
lab_night() { night "$program" lab exec --lab "$lab" --; }
has() { json_has "$night/night.json" "$1"; }
start_takes() { # SECONDS
  on_node prod "mkdir -p /run/systemd/system/apache2.service.d && printf '[Service]\nExecStartPre=sleep $1\n' >/run/systemd/system/apache2.service.d/slow.conf && systemctl daemon-reload"
}
peer_is_lost_after() { # TENTHS-OF-A-SECOND
  local node
  for node in prod mirror; do
    on_node "$node" "sed -i 's/ping-timeout .*/ping-timeout $1;/' /etc/drbd.d/r0.res && drbdadm adjust r0" || return 1
  done
}
trend() { json_has "$work/trend.json" "$1" 'del(.scenarios[].runs)'; }
# Bad news of one scenario, and not that a busy machine proved nothing.
alarms() { grep -hE "^(\* |VIOLATED )$1" "$work"/phone/* 2>/dev/null; }

# When other labs begin beside it, recovery takes half a second longer from that night on, and that is found, too.
first_on_the_processors
topology=${topology:-$top/tests/e2e/topologies/pair.yaml}
bring_lab_up
mkdir -p "$work/phone" "$work/cluster/scenarios" "$runs"
cp "$top"/tests/e2e/thirty_nights/*.yaml "$top/tests/e2e/nights/kill-web.yaml" "$work/cluster/scenarios"
{
  cat "$files/cluster-plain.yaml"
  printf 'notify:\n  - {kind: command, command: [sh, -c, "cat >%s/$(date +%%s).txt", sh]}\n' "$work/phone"
} >"$work/cluster.yaml"
# Other writes wait in memory, and users would not notice the replica at all.
check "every write on prod is synced, as those of databases" on_node prod 'mount -o remount,sync /srv/cloud'

noticed=
for number in $(seq 1 30); do
  next_day
  start_takes $((number % 5 == 3 ? 5 : 0)) || bad "how long the web server takes to start"
  [ "$number" -ne 21 ] || check "DRBD waits longer for its peer" peer_is_lost_after 80
  lab_night
  [ $status -eq 0 ] || [ $status -eq 2 ] || bad "night $number: exit $status"
  [ -n "$noticed" ] || [ -z "$(alarms lose-replica)" ] || noticed=$number
done
say "told in night ${noticed:-none}: $(alarms lose-replica | head -n 1)"
check "the change is told within six nights" test "${noticed:-99}" -ge 21 -a "${noticed:-99}" -le 26
check "and no other alarm is raised" test -z "$(alarms kill-web)"

# shellcheck disable=SC2046 # one word each
env $(that_day) "$program" trend "$runs" --json >"$work/trend.json"
check "the chart has it, too" trend '[.scenarios[] | select(.scenario == "lose-replica") | .shifts[].outages] == ["longer"]'
check "with its cause beside it" trend '.scenarios[] | select(.scenario == "lose-replica") | .shifts[0].changes | any(.what | test("ping-timeout"))'
check "a flaky service is no change" trend '[.scenarios[] | select(.scenario == "kill-web") | .shifts[]] == []'
check "no night is missing" trend '.missing_nights == []'
check "the standby could have taken over every night" trend '[.rehearsals[] | select(.rehearsal.could_take_over)] | length == 30'
check "and no rehearsal cut users off" trend 'all(.rehearsals[]; .outage_ms.observed | not)'
say "$(jq -rs 'def minutes(runs): [runs | .outage_ms | select(.observed) | .upper // .lower] | (add // 0) / 600 | round / 100;
  "minutes of outage: faults nightly \(minutes(.[].runs[])), in every seventh night \(minutes(.[range(0; 30; 7)].runs[])), " +
  "rehearsals only \(minutes(.[].runs[] | select(.rehearsal)))"' "$runs"/*Z-night*/night.json)"
echo 'nights: {rehearse: false}' >>"$work/cluster.yaml"

next_day
check "DRBD is cut" on_node mirror 'drbdadm disconnect r0'
lab_night
check "a sick cluster is not tested" has '.outcome == "unwell" and .runs == []'
check "DRBD is whole again" on_node mirror 'drbdadm adjust r0'

next_day
night env
check "a night without the network says that" has '.ended_by == "unreachable" and .runs == []'

next_day
(
  eventually 300 grep -q '  hold  ' "$work/night.log"
  kill -KILL "$(cat "$work/night.pid")"
) &
lab_night
wait
check "a night that was killed has no end" has '.ended == null'
next_day
lab_night
check "the next one begins when all of it is undone" has '.night_before_cut and .ended_by == "left-dirty" and .runs == []'
check "which its own words do" sh -c "$(jq -r .why "$night/night.json" | sed "s|^ernstfall|$program lab exec --lab $lab -- $program|") >$work/heal.log 2>&1"
next_day
lab_night
check "then nights go on" has '.runs | length == 2'

finish

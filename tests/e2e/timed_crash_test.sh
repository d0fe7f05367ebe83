#!/usr/bin/env bash
# timed_crash_test: a nightly run cuts the power of a virtual machine only once that is proven to
# end by itself, and users are served again although the run and its supervisor are killed.
# usage: timed_crash_test PROGRAM [--lab NAME] [--output FOLDER] [CASE...]
#   unproven_night  watched_crash  killed_night
set -uo pipefail
. "$(dirname "${BASH_SOURCE[0]}")/lab_functions.sh"
topology=$top/tests/e2e/topologies/virtual-primary.yaml
bring_lab_up
. "$top/tests/e2e/as_owner.sh"
. "$top/tests/e2e/taking_steps.sh"

at_exit() {
  [ ! -s "$work/night.pid" ] || kill "$(cat "$work/night.pid")" 2>/dev/null
  [ -z "$output" ] || cp -r "$work"/home/runs "$work"/*.log "$output"
}

check "init" init root --name "$lab" --url https://cloud.lab.test/ --ca "$files/ca.pem" \
  --user einstein --password-file "$files/password" || exit 1
sed -i '/^nights:/s/faults: never/faults: nightly/' "$cluster"
# After a restart, an emulated machine that has done much work can take minutes to unpack its kernel.
sed -i -e '/^time_scale:/d' -e '$a time_scale: 4' "$cluster"
mkdir "$work/nightly"
cat >"$work/nightly/cut.yaml" <<'END'
title: the Primary loses power
tags: [nightly]
baseline: 5s
stable: 2s
faults:
  - {fault: node.power-off, on: "{primary}", hold: 45s}
probes:
  - {probe: http.get, rate: 1Hz, timeout: 10s, with: {path: "{health}"}}
END
night=(night --cluster "$cluster" --scenarios "$work/nightly" --runs "$work/home/runs" --yes)

boot_id() { node prod 'cat /proc/sys/kernel/random/boot_id'; }
has_booted_since() { on_node prod "! grep $1 /proc/sys/kernel/random/boot_id"; } # BOOT-ID
is_served() {
  in_lab curl -fs -m 10 -o /dev/null --cacert "$files/ca.pem" \
    --resolve cloud.lab.test:443:10.77.0.12 https://cloud.lab.test/status.php
}
is_cut_off() { ! is_served; }
is_gone() { ! grep -qs '^State:\s*[^Z[:space:]]' "/proc/$1/status"; } # PID
has_no_trace() {
  on_node prod '[ ! -e /var/lib/ernstfall ] && ! ls /etc/systemd/system/ernstfall-* &&
    [ "$(cat /proc/sys/kernel/panic)" = 0 ]'
}

unproven_night() {
  local boot
  boot=$(boot_id)
  ernstfall "${night[@]}" >"$work/unproven.log" 2>&1
  check "the night passes the cut over, and says how to prove it" \
    json_has "$(ls -d "$work"/home/runs/*-night | tail -n 1)/night.json" \
    '.passed_over[0] | .reason == "not-possible" and (tostring | test("--with by=crash"))'
  check "prod has not been restarted" test "$(boot_id)" = "$boot"
}

watched_crash() {
  check "a fresh emulator" "$program" lab reset --lab "$lab"
  check "a watched crash" ends_well inject node.power-cycle --on prod --with by=crash \
    --cluster "$cluster" --yes
  check "proves that prod returns" grep -q 'prod has returned by itself' "$work/inject.log" || exit 1
}

killed_night() {
  local boot run supervisor harness
  boot=$(boot_id)
  check "users are served" eventually 300 is_served
  in_lab sh -c 'echo $$ >"$0"; exec "$@"' "$work/night.pid" "$program" "${night[@]}" \
    >"$work/night.log" 2>&1 &
  check "the night cuts the power" \
    eventually 600 grep -qs 'node.power-off stays in effect' "$work/night.log" || return
  run=$(readlink -f "$work/home/runs/latest")
  harness=$(cat "$work/night.pid") supervisor=$(jq .pid "$run/keeper.json")
  check "run and supervisor are killed" kill -KILL "$harness" "$supervisor"
  rm "$work/night.pid"
  check "and the run is gone" eventually 10 is_gone "$harness"
  check "and so is its supervisor" eventually 10 is_gone "$supervisor"
  check "users are cut off" is_cut_off
  check "users are served again without any command" eventually 900 is_served
  check "prod has booted" eventually 120 has_booted_since "$boot"
  check "and has removed every trace of the fault" eventually 120 has_no_trace
  check "heal closes the run" ends_well heal "$run"
}

[ $# -gt 0 ] || set -- unproven_night watched_crash killed_night
for case in "$@"; do
  say "-- $case"
  $case
done
finish

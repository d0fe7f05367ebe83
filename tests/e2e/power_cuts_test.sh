#!/usr/bin/env bash
# power_cuts_test: what many power cuts on copies make of a service that some of them break, of one
# that is slow or needs other machines, and of a sound one; and what `check` says of one that dies.
# usage: power_cuts_test PROGRAM [--lab NAME] CASE...
#   breaks_on_one_in_four  stays_broken (after that)  starts_slowly  needs_other_machines  is_sound
#   keeps_dying
set -uo pipefail
. "$(dirname "${BASH_SOURCE[0]}")/lab_functions.sh"
topology=${topology:-$top/tests/e2e/topologies/busy.yaml}
bring_lab_up
. "$top/tests/e2e/as_owner.sh"

primary=atlas standby=borg
secret=s3cret-of-the-unit
drop_in=/etc/systemd/system/apache2.service.d/planted.conf
state=/srv/cloud/nats/jetstream/a/streams/queue/obs/b/o.dat
said=$work/said.log

check "init" init root --name "$lab" --url https://cloud.practice.test/ --ca "$files/ca.pem" \
  --user marie --password-file "$files/password" || exit 1
plant $primary "mkdir -p ${state%/*} && echo whole >$state && sync"

# The service runs this before each start, with a secret in its environment.
before_each_start() { # NODE SHELL-TEXT
  plant "$1" "mkdir -p ${drop_in%/*} && cat >/usr/local/bin/before-start <<'END'
$2
END
    printf '%s\n' [Unit] StartLimitIntervalSec=0 [Service] Environment=WORD=$secret \
      Restart=always RestartSec=1s 'ExecStartPre=/bin/sh /usr/local/bin/before-start' >$drop_in &&
    systemctl daemon-reload"
}
needs_its_state="echo 'error: no mail server'
  [ ! -e $state ] || grep -q whole $state && exit
  echo \"error: cannot read the state as \$WORD\"
  echo 'panic: nil pointer'
  exit 2"

# A real cut damages a copy by chance, so the standby's mount does it in its place.
damage_copies() { # ARITHMETIC: of $number, which counts the copies from 1
  plant $standby "echo 0 >/run/copies && cat >/usr/local/sbin/mount <<'END'
#!/bin/sh
/usr/bin/mount \"\$@\" || exit
case \$* in *' /dev/mapper/ernstfall-'*) ;; *) exit 0 ;; esac
for place; do :; done
number=\$((\$(cat /run/copies) + 1))
echo \$number >/run/copies
[ \$(($1)) = 0 ] || head -c 6 /dev/zero >\"\$place${state#/srv/cloud}\"
END
    chmod +x /usr/local/sbin/mount"
}

rehearse_with() { # PARAMETERS: sets $status
  mkdir -p "$work/home/scenarios"
  sed "s/hold: 15min}/hold: 15min, with: {compare_time: 0s, $1}}/" "$top/scenarios/rehearsal.yaml" \
    >"$work/home/scenarios/rehearsal.yaml"
  rm -f "$work/home/runs/latest"
  ernstfall rehearse --power-cut --cluster "$cluster" --yes >"$said" 2>&1
  status=$?
}
ended_with() { [ "$status" = "$1" ] || { tail -n 40 "$said" >&3; false; }; } # EXIT-CODE
counts() { json_has "$result" ".power_cuts | $1" '[.power_cuts, .why]'; } # EXPRESSION
# A new line in a file of the inventory begins a new count.
change_the_cluster() { plant $standby "echo '# $1' >>/etc/fstab"; }

breaks_on_one_in_four() {
  local evidence=$work/home/runs/latest/power-cut-does-not-start
  before_each_start $standby "$needs_its_state"
  # The fifth is flushed, and uploads that follow a flush can damage such a copy too.
  damage_copies 'number % 4 == 0 || number == 5'
  rehearse_with 'cuts: 4'
  check "the rehearsal fails" ended_with 1
  check "one of four did not start" counts '.own | .does_not_start == 1 and .unknown == 0'
  check "and that leads" has_said 'UTC: 1 of 4 power cuts on copies left the service unable to start'
  check "the first error that is new is quoted" \
    counts '.no_start_because | startswith("error: cannot read the state as ***")'
  check "the log is kept from its start" grep -q 'no mail server' "$evidence.log"
  check "and so is the damaged file" grep -qP "^zeros\t6\t${state#/srv/cloud}\$" "$evidence-files.txt"
  check "no secret is in the run's folder" test -z "$(grep -rl $secret "$work/home/runs" "$said")"
}

stays_broken() {
  damage_copies 0
  rehearse_with 'cuts: 4'
  check "good copies do not outweigh the bad one" ended_with 1
  check "which is counted from the earlier run" \
    counts '.earlier.does_not_start == 1 and .own.does_not_start == 0'
}

starts_slowly() {
  change_the_cluster slow
  before_each_start $standby "grep -q whole $state || sleep 25"
  damage_copies 'number == 1'
  rehearse_with 'cuts: 1, start_max: 20s'
  check "a long recovery is no failure" ended_with 0
  check "and the count has begun anew" \
    counts '.own.does_not_start + .own.unknown == 0 and ([.earlier[]] | add) == 0'
  before_each_start $standby 'sleep 60'
  rehearse_with 'cuts: 1, start_max: 3s'
  check "a service that is always too slow is unknown" ended_with 2
  check "also after the cut" counts '.own.does_not_start == 0 and .own.unknown == 1'
}

needs_other_machines() {
  change_the_cluster others
  before_each_start $standby 'curl -sS --max-time 5 http://10.77.0.23:5432/'
  damage_copies 0
  rehearse_with 'cuts: 4'
  check "a service that needs another machine is unknown" ended_with 2
  check "after one copy" counts '.own.does_not_start == 0 and .own.unknown == 1'
  check "and the machine is named" has_said 'on a flushed copy: it called other machines.*10.77.0.23'
}

is_sound() {
  before_each_start $standby "$needs_its_state"
  damage_copies 0
  plant $primary 'mount -o remount,sync /srv/cloud'
  rehearse_with 'cuts: 20'
  plant $primary 'mount -o remount,async /srv/cloud'
  check "a service that flushes passes" ended_with 0
  check "with twenty whole copies" counts '.own.whole == 20'
  check "and the report says how sure that is" has_said 'none of 20 .* fewer than one in 7 would'
}

finds_it_dying() {
  ernstfall check --cluster "$cluster" >"$said" 2>&1
  has_said 'apache2.service keeps ending on atlas'
}
keeps_dying() {
  local commands
  before_each_start $primary "$needs_its_state"
  plant $primary "head -c 6 /dev/zero >$state && systemctl restart --no-block apache2"
  check "check sees a service that keeps dying" eventually 60 finds_it_dying
  check "and quotes why" has_said 'It ended with "panic: nil pointer'
  commands=$(sed -n '/^Move the damaged files/,/^$/s/^    //p' "$said")
  check "its commands work as pasted" on_node $primary "$commands"
  check "nothing is deleted" on_node $primary "test -s $state.damaged"
  check "and the service runs again" eventually 30 on_node $primary 'systemctl is-active apache2'
  plant $primary "echo whole >$state && sync"
}

for case in "$@"; do
  say "-- $case"
  $case
done
finish

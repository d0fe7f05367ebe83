#!/bin/sh
# versions: stops one version of the service on the copy, runs commands, and waits for the next version's migration.
# shellcheck source-path=SCRIPTDIR/..
. ../unit.sh

hide_names() { : >"$room/hide-names"; }

# Prints "killed" if a part did not end in its time, and then the milliseconds that all of them took.
stop_units() {
  took_ms=0
  for unit in $(tac "$room/units"); do
    read -r signal seconds <"$room/stop-$unit"
    systemctl kill --signal="$signal" "$unit" 2>/dev/null
    read_clock
    began=$now_ms
    while [ "$(systemctl show --value -p SubState "$unit")" = running ]; do
      read_clock
      [ $((now_ms - began)) -lt $((seconds * 1000)) ] || { say killed; break; }
      sleep 0.1
    done
    systemctl stop "$unit"
    read_clock
    took_ms=$((took_ms + now_ms - began))
    [ ! -d "$room/containers/${unit%.service}" ] || "$keep/runc" --root "$room/containers" delete --force "${unit%.service}"
  done
  say $took_ms
}
stop_service() { # NEXT-ROUND [CALL...]: by that call, or else by stop_units
  next_round=$1
  shift
  [ $# -gt 0 ] || set -- stop_units
  { head -c 500K "$log"; tail -c 500K "$log"; } >"$room/harmless-log"
  "$@"
  # It has worked without them.
  cp "$room/calls" "$room/harmless-calls"
  : >"$room/units"
  rm -f "$room/probes"
  say "$next_round-" >"$room/round"
}

# On stdin, the owner's text means nothing to systemd, whose prefixes could lift the confinement.
write_script() { printf '{\n%s\n} </dev/null\n' "$2" >"$1"; } # FILE TEXT
exec_settings() { printf '%s\n' ExecStart= 'ExecStart=/bin/sh -es' "StandardInput=file:$1"; }

prepare_version() { # TARGET-UNIT COMMAND, then as for prepare_units; without a command, the unit keeps its own
  target=$prefix${1%.service}.service command=$2
  shift 2
  prepare_units "$@"
  while read -r name; do
    known=$(systemctl show -p KillSignal -p TimeoutStopUSec "${name#"$prefix"}")
    seconds=$(systemd-analyze timespan "$(property TimeoutStopUSec)" | awk 'NR == 2 {printf "%d", ($2 > 6e8 ? 600 : $2 / 1e6)}')
    say "$(property KillSignal) ${seconds:-90}" >"$room/stop-$name"
  done <"$room/units"
  say "$target" >"$room/target"
  [ -n "$command" ] || return 0
  write_script "$room/new-command" "exec env $command"
  exec_settings "$room/new-command" >>"/run/systemd/system/$target"
}

has_program() { command -v "$1" >/dev/null || no "$1 is no program on the standby; put the new version there first, beside the old one"; } # PATH

timed() { # SECONDS COMMAND...: sets $ended to its status, and $took_ms
  read_clock
  took_ms=$now_ms
  timeout "$@"
  ended=$?
  read_clock
  took_ms=$((now_ms - took_ms))
}
# After `timed`. Prints the milliseconds of a command that has ended well.
judge_ending() { # SECONDS
  case $ended in
    0) say "$took_ms" ;;
    124) no "it had not ended after $1 s (--migration-max)" ;;
    *) unless_it_called_others defect "$(last_words | grep . || say "it ended with status $ended")" ;;
  esac
}
# The unit that was written last is a job, and no part of the service. It may need those before the target, such as a database.
run_last_unit() { # SECONDS
  job=$(tail -n 1 "$room/units")
  sed -i '$d' "$room/units"
  say Type=oneshot >>"/run/systemd/system/$job"
  awk -v target="$(cat "$room/target" 2>/dev/null)" '$0 == target {exit} 1' "$room/units" | xargs -r systemctl start
  timed "$1" systemctl start "$job"
  case $(systemctl show -p Result -p ExecMainStatus "$job") in *oom-kill* | *Status=137*) keeps_memory_limit; no "it ran out of memory" ;; esac
  judge_ending "$1"
}
# Starts the unit that was written last, and waits for its startup probe. Prints the milliseconds.
await_sidecar() { # SECONDS PROBE-NAME
  read_clock
  began=$now_ms
  begin_probing
  xargs systemctl start <"$room/units" || no "systemd does not take the unit"
  until look_at_probes && grep -qx pass "$room/probe-$2"; do
    is_running
    sleep 0.5
    read_clock
    [ $((now_ms - began)) -lt $(($1 * 1000)) ] ||
      unless_it_called_others defect "its startupProbe fails: $(cat "$room/probe-$2")"
  done
  say $((now_ms - began))
}
# With the user, environment and files of the target. What it prints is in $log.
run_command() { # SECONDS TEXT
  read -r target <"$room/target"
  log=$room/command-log
  script=$(mktemp "$room/command-XXXXXX")
  write_script "$script" "$2"
  if [ -e "$keep/runc" ]; then
    probe_while timed "$1" "$keep/runc" --root "$room/containers" exec "${target%.service}" /bin/sh -es <"$script" >"$log" 2>&1
    judge_ending "$1"
  else
    { sed -E '1,/^\[Service\]/d; /^(Exec|RemainAfterExit)/d' "/run/systemd/system/$target"; exec_settings "$script"; } |
      write_unit "$prefix${script##*/}.service" ''
    run_last_unit "$1"
  fi
}

quiet_seconds=10
# Adds a 1 to $seen if the copy was read or written in the next second, or else a 0. $busy counts the last ones.
watch_a_second() {
  before=${now:-$(copy_sectors)}
  sleep "$time_scale"
  now=$(copy_sectors)
  [ -n "$now" ] || no "the kernel does not count the copy's writes"
  if [ "$now" = "$before" ]; then seen=${seen}0; else seen=${seen}1; fi
  busy=$(printf %s "$seen" | tail -c $quiet_seconds | tr -d 0 | wc -c)
}
# Many services write now and then while nothing is going on.
learn_idle() {
  seen='' now=''
  until [ ${#seen} -ge $quiet_seconds ] && [ "$busy" -le 3 ]; do
    [ ${#seen} -lt 60 ] || no "it uses its volume all the time, so the end of a migration would not show: give --migrated-when"
    watch_a_second
  done
  say "$busy" >"$room/idle"
}
# OpenCloud serves while it migrates, and goes on serving if that fails. Only its log tells.
opencloud_is_migrating() {
  grep -aE 'service.{1,12}sharing' "$log" | grep -aoE 'Starting migration|Migration finished' | tail -n 1 | grep -q Starting
}
check_migration() {
  is_running
  failures=$(grep -aiE 'migration failed|failed to migrate|failed to save migration|(; skipping|aborting) migrations' "$log") || return 0
  unless_it_called_others defect "$(say "$failures" | quotable)"
}
end_of_migration() {
  check_migration
  say_probes
  keeps_memory_limit
  say $((last - began))
}
# Prints what the probes have answered, and then for how many milliseconds it went on.
await_migration() { # SECONDS TEXT-IN-LOG
  read_clock
  began=$now_ms last=$now_ms seen='' now=''
  while [ $((now_ms - began)) -lt $(($1 * 1000)) ]; do
    if [ -n "$2" ]; then
      ! grep -aqF -- "$2" "$log" || { end_of_migration; return; }
      sleep 0.5
      read_clock
      last=$now_ms
    else
      watch_a_second
      read_clock
      if opencloud_is_migrating; then seen='' last=$now_ms; fi
      if [ "$busy" -gt "$(cat "$room/idle")" ]; then
        case $seen in *1) last=$now_ms ;; esac
      elif [ ${#seen} -ge $quiet_seconds ]; then
        end_of_migration; return
      fi
    fi
    check_migration
    look_at_probes
  done
  no "it had not ended after $1 s (--migration-max)"
}

#!/bin/sh
# timed_crash: a power cut that ends by itself. The kernel panics, and restarts after a set time.
. ../node.sh

# $1: seconds until it restarts; $2: how much later its next boot may begin; $3: "proven" if that
# must have worked here before; $4: the node's name.
seconds=$1 late_seconds=$2 wanted=$3 name=$4
proof=/var/lib/ernstfall-crash-proof
panic_after=/proc/sys/kernel/panic

this_boot() { cat /proc/sys/kernel/random/boot_id; }
up_seconds() { cut -d . -f 1 /proc/uptime; }
# A copy of this disk in another machine proves nothing there.
this_machine() { cat /etc/machine-id /sys/class/dmi/id/product_uuid 2>/dev/null; }
is_proven() { [ -e $proof ] && [ "$(cat $proof)" = "$(this_machine)" ]; }

# A sandbox can hide from systemd-detect-virt, and the crash would take its host down.
is_whole_machine() {
  own_kernel
  shared="the node is not a whole machine, and a crash would hit the one that it runs on"
  [ "$(cat /proc/1/comm)" = systemd ] || no "$shared"
  # The kernel gives its first namespace of processes this number.
  case $(must_unless "No such" readlink -v /proc/self/ns/pid) in '' | 'pid:[4026531836]') ;; *) no "$shared" ;; esac
  for part in root ns/mnt ns/net ns/user ns/uts; do
    [ "$(readlink /proc/self/$part)" = "$(readlink /proc/1/$part)" ] || no "$shared"
  done
}

has_kdump() { [ "$(cat /sys/kernel/kexec_crash_loaded 2>/dev/null)" = 1 ]; }
kdump_unit() {
  for unit in kdump-tools.service kdump.service; do
    if systemctl is-active --quiet $unit; then say $unit; return; fi
  done
  return 1
}

# A watchdog in hardware goes on counting in a dead kernel.
no_watchdog_comes_first() {
  for dog in /sys/class/watchdog/*; do
    [ "$(cat "$dog/state" 2>/dev/null)" = active ] || continue
    [ "$(cat "$dog/identity")" != 'Software Watchdog' ] || continue
    [ "$(cat "$dog/timeout")" -ge "$seconds" ] ||
      no "its watchdog would end a crash after $(cat "$dog/timeout") s instead of $seconds s"
  done
}

# A host that hears of the panic through pvpanic may stop the guest for good.
settings() {
  say "$panic_after $seconds"
  for events in /sys/bus/*/drivers/pvpanic*/*/events; do
    [ ! -e "$events" ] || say "$events 0"
  done
}

ready() {
  [ "$wanted" != proven ] || is_proven ||
    no "it is not proven to return from a crash by itself; watch this once:" \
      "ernstfall inject node.power-cycle --on $name --with by=crash"
  is_whole_machine
  [ -w /proc/sysrq-trigger ] && [ -w $panic_after ] || no "sysrq cannot be used here"
  ! has_kdump || kdump_unit >/dev/null ||
    no "a crash kernel is loaded, and no kdump service could load it again"
  no_watchdog_comes_first
  is_proven || say "price it has never been seen to return from a crash, and may need a reset"
}

apply() {
  is_whole_machine
  settings | while read -r file _; do say "$file $(cat "$file")"; done >"$keep/settings"
  ! has_kdump || kdump_unit >"$keep/kdump" || no "kdump cannot be unloaded"
  say "$(this_boot) $(date +%s)" >"$keep/crash"
  sync "$keep/crash" "$keep" || no "$keep/crash cannot be written"
  begin
  [ ! -s "$keep/kdump" ] || systemctl stop "$(cat "$keep/kdump")"
  ! has_kdump || no "kdump is still loaded"
  settings | while read -r file value; do
    say "$value" >"$file" || no "$file cannot be set"
  done || exit
  : >"$keep/due"
  # Our answer leaves first. The lock keeps the crash from following an undo, which would take the
  # restart away.
  (
    trap '' HUP
    unset -f seq sleep cat # the script that they would tell of a failure has ended
    for _ in $(seq "$time_scale"); do sleep 0.1; done
    flock 9 || exit
    [ -e "$keep/due" ] && [ "$(cat $panic_after)" = "$seconds" ] && echo c >/proc/sysrq-trigger
  ) </dev/null >/dev/null 2>&1 9>"$keep/lock" &
}

has_not_crashed() { [ -s "$keep/crash" ] && grep -q "^$(this_boot) " "$keep/crash"; }

# This also runs at boot, so a node that somebody had to reset is not crashed again the next night.
distrust_if_late() {
  read -r _ crashed_at <"$keep/crash" || return 0
  away=$(($(date +%s) - $(up_seconds) - crashed_at))
  [ $away -le $((seconds + late_seconds)) ] || rm -f $proof
}

undo() {
  rm -f "$keep/due"
  [ -s "$keep/crash" ] || return 0
  if ! has_not_crashed; then distrust_if_late; return 0; fi
  while read -r file value; do
    say "$value" >"$file" || no "$file cannot be set"
  done <"$keep/settings"
  [ ! -s "$keep/kdump" ] || must systemctl start "$(cat "$keep/kdump")"
}

undone() {
  [ ! -e "$keep/due" ] || no "the crash is still due"
  if has_not_crashed; then
    while read -r file value; do
      [ "$(cat "$file")" = "$value" ] || no "$file is not $value again"
    done <"$keep/settings"
    [ ! -s "$keep/kdump" ] || has_kdump || no "kdump is not loaded again"
  fi
  say "the kernel's settings for a panic are as before"
}

# $5: seconds since the restart was due; $6: "watched" if somebody watches. No power order is given
# before $late_seconds have passed.
judge_return() {
  if [ $(($5 - $(up_seconds))) -ge "$late_seconds" ]; then
    rm -f $proof
    say "$name did not return by itself in time, so no nightly run will crash it"
  elif [ "$6" = watched ] && ! is_proven; then
    this_machine >$proof
    sync $proof || no "$proof cannot be written"
    say "$name has returned by itself, so nightly runs may now cut its power in this way"
  fi
}

#!/bin/sh
# stopper: freezes processes of a container by SIGSTOP, because its control groups do not separate them from ours. The fault
# defines `is_target PID`.
. ../node.sh

# Each runs now, is not the container's first process, and does not stem from a command of ours.
running_targets() {
  for pid in $(grep -lsE '^State:\s+[RSD]' /proc/[0-9]*/status | cut -d / -f 3); do
    [ "$pid" != 1 ] && is_target "$pid" || continue
    variables=$({ cat "/proc/$pid/environ" 2>/dev/null || echo unread=; } | tr '\0' ' ')
    case $variables in *ERNSTFALL_IN_DOCKER=* | *unread=) continue ;; esac
    # One that has ended meanwhile shows neither variables nor arguments.
    ! grep -qs . "/proc/$pid/cmdline" || echo "$pid"
  done
}
still_stopped() {
  [ ! -e "$keep/stopped" ] || sort -u "$keep/stopped" | while read -r pid; do ! grep -qsE '^State:\s+T' "/proc/$pid/status" || echo "$pid"; done
}
can_stop() {
  [ "$(must_say readlink /proc/1/ns/mnt)" = "$(readlink /proc/self/ns/mnt)" ] || no "the container sees the host's processes, and the fault would freeze them"
  [ -n "$(running_targets)" ] || no "nothing runs here that could be frozen"
}
# A process may start another before its signal arrives.
stop_targets() {
  begin
  for _ in 1 2 3; do
    running_targets >>"$keep/stopped" || no "$keep/stopped cannot be written"
    while read -r pid; do kill -STOP "$pid" 2>/dev/null; done <"$keep/stopped"
  done
  true
}

confirm() {
  while read -r pid; do ! grep -qsE '^State:\s+[RS]' "/proc/$pid/status" || no "process $pid still runs"; done <"$keep/stopped"
  [ -n "$(still_stopped)" ] || no "no process is stopped"
  say "the kernel reports $(still_stopped | wc -l) processes as stopped"
}

undo() {
  [ ! -e "$keep/stopped" ] || while read -r pid; do kill -CONT "$pid" 2>/dev/null || true; done <"$keep/stopped"
}

undone() {
  [ -z "$(still_stopped)" ] || no "$(still_stopped | wc -l) processes are still stopped"
  say "no process is stopped by us"
}

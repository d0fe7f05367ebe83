#!/bin/sh
# node: what the program of a fault finds on its node. The program has five functions, and plan_scripts() has one of them
# called with the arguments of the plan, under `sh`. checked.sh takes the place of `set -e`:
#
#   ready    read-only; says no when the fault cannot or must not be applied here; "price TEXT" is shown before the run
#   apply    may fail in the middle; whatever it adds carries the mark
#   confirm  looks at the effect by other means than apply's own exit
#   undo     right at any time, any number of times, also when apply never ran or ran in part; removes by mark, never by
#            position, and restores only what $keep says was changed
#   undone   proves that nothing of the effect is left

export LC_ALL=C PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin
in_docker() { [ -n "${ERNSTFALL_IN_DOCKER:-}" ]; }
if in_docker; then PATH=$PATH:/bin/aux; fi # K3s' image has nft there
. ../../foundation/node_scripts/checked.sh
time_scale=${time_scale:-1} # of the cluster file: it multiplies every time limit
start_at= # the moment at which to begin is no argument of the fault
case $1 in at:*) start_at=${1#at:}; shift ;; esac
token=$1; shift         # eight hex digits: our mark on the node, of this fault alone
mark=ernstfall-$token   # for units and files
table=ernstfall_$token  # for nft
# A folder of this fault alone, there from before apply until after undo, for what undo has to know. On the root file
# system when the fault survives a reboot.
keep=/run/ernstfall/$token

# How something was seen; or what is there instead.
say() { printf '%s\n' "$*"; }
no() { printf '%s\n' "$*${has_failed:+, or a failed command makes it seem so}" >&2; exit 1; }
# All that keeps a fault known on the node but its timer. The unit that undoes it at boot goes last, and only when the disk
# has the rest: where the power fails in the middle, it finishes this.
forget() {
  rm -f "$keep/fire"
  rm -rf "$keep"
  rmdir "${keep%/*}" 2>/dev/null
  ! in_docker || return 0
  case $keep in
    /var/lib/*)
      sync /var/lib
      rm -f "/etc/systemd/system/$mark-boot.service" "/etc/systemd/system/multi-user.target.wants/$mark-boot.service"
      # One that ran at boot stays known as something that multi-user.target wants, until all is read anew.
      systemctl daemon-reload; systemctl reset-failed "$mark-boot.service" 2>/dev/null ;;
  esac
}
# Once in each apply, before its first effect: waits for the moment at which all targets of a step begin, and says when that
# was, by this clock. Ends the script when the undo has come first.
begin() {
  local left boot
  boot=$(cat /proc/sys/kernel/random/boot_id)
  if [ -n "$start_at" ]; then
    left=$((start_at - $(date +%s%N)))
    # A clock that was set meanwhile must not make it wait for hours.
    if [ "$left" -gt 0 ] && [ "$left" -lt 10000000000 ]; then
      sleep "$((left / 1000000000)).$(printf %09d $((left % 1000000000)))"
    fi
  fi
  fail_if_any_has # what the undo has to know may be incomplete
  # Never after the undo, which may have overtaken us: whoever makes this file first decides.
  set -C
  { echo "$$ $boot" >"$keep/turn"; } 2>/dev/null || no "not applied: its undo has begun already"
  set +C
  say "$mark begun $(date +%s%N)"
}
need() { # TOOL PACKAGE
  command -v "$1" >/dev/null 2>&1 || no "$1 is not installed here (package $2)"
}

own_kernel() {
  command -v systemd-detect-virt >/dev/null || return 0
  kind=$(systemd-detect-virt --container)
  [ -n "$kind" ] || no "systemd-detect-virt does not tell whether the node is a container"
  [ "$kind" = none ] || no "the node is a container ($kind), and the fault would hit the machine that it runs on"
}

# Control groups and processes come and go while they are searched.
search() { must_unless 'No such|not supported' find "$@"; }
processes_in() { search "$1" -name cgroup.procs -exec cat {} +; } # CONTROL-GROUP

# Prints one process of each network namespace. lsns prints none if any process ends while it reads.
network_pids() {
  stat -Lc %i%n /proc/[0-9]*/ns/net 2>/dev/null | sort -t / -k 3n | awk -F / '!seen[$1]++ {print $3}'
}

kill_tree() { # PID: stopped first, so that it starts nothing more
  local child
  kill -STOP "$1" 2>/dev/null
  for child in $(grep -ls "^PPid:[[:space:]]*$1\$" /proc/[0-9]*/status | cut -d/ -f3); do kill_tree "$child"; done
  kill -KILL "$1" 2>/dev/null
}
end_apply() { # before the undo: an apply that has not begun never will; one that still runs ends first
  local pid='' boot='' left=$((50 * time_scale))
  set -C
  if { echo "undo -" >"$keep/turn"; } 2>/dev/null; then set +C; return; fi
  set +C
  until read -r pid boot <"$keep/turn" && [ -n "$boot" ]; do # it is being written
    left=$((left - 1))
    [ "$left" -gt 0 ] || return
    sleep 0.1
  done
  # After a restart the number may be anybody's.
  [ "$boot" = "$(cat /proc/sys/kernel/random/boot_id)" ] || return
  left=$((50 * time_scale))
  while grep -qsF -- "$token" "/proc/$pid/cmdline"; do
    left=$((left - 1))
    if [ "$left" -eq 0 ]; then kill_tree "$pid"; sleep 1; return; fi
    sleep 0.2
  done
}
# One undo at a time: the dead-man and we may both be at it. And none beside the apply that it undoes: the connection to a
# script that is stopped ends at once, the script does not.
take_turn() {
  [ -d "$keep" ] || return 0
  exec 9>"$keep/lock"
  must flock 9
  [ -d "$keep" ] || exit 0 # whoever had the turn has undone it, and removed what was kept
  end_apply
}

# After the undo: timer, boot unit and folder go; then nothing of ours is left on the node.
disarm() {
  if [ ! -d "$keep" ]; then
    if in_docker; then cat /run/ernstfall.log; else journalctl -q -t ernstfall -o cat -n 100 --no-pager; fi 2>/dev/null | grep "^$token " | tail -n 1
  fi
  systemctl stop "$mark.timer" "$mark.service" 2>/dev/null
  systemctl reset-failed "$mark.timer" "$mark.service" 2>/dev/null
  forget
  exit 0
}

no_mark() {
  [ ! -e "$keep" ] || no "$keep is still there"
  [ ! -e "/etc/systemd/system/$mark-boot.service" ] || no "$mark-boot.service is still there"
  units=$(systemctl list-units "$mark*" --all --plain --no-legend --no-pager | awk '{print $1}')
  [ -z "$units" ] || no "still there: $units"
  say "no unit and no file of the fault is left"
}

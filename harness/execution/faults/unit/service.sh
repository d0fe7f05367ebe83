#!/bin/sh
# service: what the faults of a service share: who stops with it, and how all of them are brought back.
# shellcheck disable=SC2046 # lists are split into words
. ../node.sh

# A unit that is not running is refused, so that what was stopped before stays stopped.
# $1 unit; $2 services without which nobody could undo anything
unit=$1 spared=$2
# PROPERTY [UNIT]
prop() { systemctl show -p "$1" --value -- "${2:-$unit}"; }
cgroup() { # version 2; beside version 1 systemd has it as `unified`; or version 1 alone
  c=$(prop ControlGroup)
  [ -n "$c" ] && [ "$c" != / ] || return 1
  for hierarchy in /sys/fs/cgroup /sys/fs/cgroup/unified /sys/fs/cgroup/systemd; do
    if [ -d "$hierarchy$c" ]; then echo "$hierarchy$c"; return 0; fi
  done
  return 1
}
# Corosync leaves its cgroup, to get real-time priority.
processes() { { prop MainPID; c=$(cgroup) && processes_in "$c"; } | grep -vx 0 | sort -un; }
started() { # PID: when, in ticks; nothing for one that is gone or a zombie
  awk '{sub(/.*\) /, "")} $1 !~ /[ZX]/ {print $20}' "/proc/$1/stat" 2>/dev/null
}
stops_with() { # the unit and every unit that stops when it does
  todo=$unit seen=
  while [ -n "$todo" ]; do
    next=
    for u in $todo; do
      case " $seen " in *" $u "*) continue ;; esac
      seen="$seen $u"
      next="$next $(systemctl show -p RequiredBy,RequisiteOf,BoundBy,ConsistsOf --value -- "$u" | tr '\n' ' ')"
    done
    todo=$(printf '%s' "$next" | awk '{$1 = $1; printf "%s", $0}')
  done
  printf '%s\n' $seen
}
triggers() { printf '%s\n' $(prop TriggeredBy); }
remember() { # what is active now, and must be again, with its processes and their TCP ports: once
  [ ! -e "$keep/was" ] || return 0
  living=$(processes)
  for p in $living; do
    s=$(started "$p")
    [ -z "$s" ] || echo "$p $s"
  done >"$keep/processes"
  must ss -Hltnp | while read -r state queue max address rest; do
    for p in $living; do
      case $rest in *"pid=$p,"*) echo "${address##*:}"; break ;; esac
    done
  done | sort -u >"$keep/ports"
  # Sockets before the services that they start: the other way round systemd refuses.
  for u in $(triggers) $(stops_with); do
    [ "$(prop ActiveState "$u")" != active ] || printf '%s\n' "$u"
  done >"$keep/was.new"
  ! of_pacemaker || : >"$keep/of-pacemaker"
  mv "$keep/was.new" "$keep/was"
}
# Pacemaker gives a unit that it starts a file, and takes that away when it stops the unit. One that had it and has it no
# longer is not ours to start: the cluster may run it on another node.
of_pacemaker() { case $(prop DropInPaths) in *-pacemaker.conf*) ;; *) return 1 ;; esac; }
taken_away() { [ -e "$keep/of-pacemaker" ] && ! of_pacemaker; }
survivors() { # remembered processes that still live
  while read -r p s; do
    [ "$(started "$p")" != "$s" ] || echo "$p"
  done <"$keep/processes"
}
still_listening() { # TCP ports of the remembered processes on which someone listens
  while read -r port; do
    must ss -Hltn "sport = :$port" | grep -q . && echo "$port"
  done <"$keep/ports"
}
# One that dies at its start is active for a moment before. With Type=idle the moment lasts until no other job is left, ours
# among them, or 5 s have passed: its process is still systemd's, whose name there is in parentheses.
awaits_exec() {
  for p in $(processes); do cat "/proc/$p/comm"; done 2>/dev/null | grep -v '^(sd-' | grep -q '^('
}
see_it_live() {
  left=12
  while [ "$left" -gt 0 ] && awaits_exec; do
    left=$((left - 1))
    sleep 0.5
  done
  sleep 1
}
running_since() { for p in $(processes); do started "$p"; done | sort -n | head -n 1; } # in ticks
# The dead-man or systemd may have started it just now, so the proof has to see it live, too.
stays_alive() {
  ticks_per_s=100
  now=$(started self)
  since=$(running_since)
  [ -n "$since" ] || no "$unit has no process"
  [ $((now - since)) -lt $ticks_per_s ] || awaits_exec || return 0
  see_it_live
  [ "$(running_since)" = "$since" ] || no "$unit has ended just after its start"
}
bring_back() { # starts what was remembered and is not active
  [ -e "$keep/was" ] && ! taken_away || return 0
  bad='' begun=''
  while read -r u; do
    [ "$(prop ActiveState "$u")" != failed ] || systemctl reset-failed -- "$u"
    [ "$(prop ActiveState "$u")" = active ] || { begun=yes; systemctl start -- "$u" || bad="$bad $u"; }
  done <"$keep/was"
  [ -z "$begun" ] || see_it_live
  [ -z "$bad" ] || no "cannot be started:$bad"
}
is_back() { # no, unless all of it is active
  if [ ! -e "$keep/was" ]; then say "$unit was not touched, or is back already: $(prop ActiveState)"; return 0; fi
  if taken_away; then say "Pacemaker has stopped $unit here: where it runs is the cluster's decision"; return 0; fi
  while read -r u; do
    state=$(prop ActiveState "$u")
    [ "$state" = active ] || no "$u is $state"
  done <"$keep/was"
  stays_alive
  say "$(tr '\n' ' ' <"$keep/was")active again"
}

unit_ready() {
  need ss iproute2
  need find findutils
  [ "$(prop LoadState)" = loaded ] || no "there is no $unit here"
  id=$(prop Id) state=$(prop ActiveState)
  for s in $spared; do
    [ "$id" != "$s.service" ] || no "$unit is $id, without which nobody could undo anything"
  done
  [ "$state" = active ] || no "$unit is $state, not active: the fault would change nothing"
  [ -n "$(processes)" ] || no "$unit has no process (a service that only ran something)"
  c=$(prop ControlGroup)
  case $(sed -n 's/^0:://p' /proc/self/cgroup)/ in "$c"/*) no "our own session runs in $unit" ;; esac
}

# Of a fault that has none of its own.
ready() { unit_ready; }
undo() { bring_back; }
undone() { is_back; }

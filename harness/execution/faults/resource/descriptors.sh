#!/bin/sh
# descriptors: the processes of a unit can open no more files.
. ../node.sh

# $1 unit; $2 how many each process may still open
processes() {
  group=$(systemctl show -p ControlGroup --value "$1")
  [ -n "$group" ] && [ "$group" != / ] || return 0
  for hierarchy in /sys/fs/cgroup /sys/fs/cgroup/systemd; do
    [ ! -d "$hierarchy$group" ] || processes_in "$hierarchy$group"
  done | sort -nu
}
began() { sed 's/.*) //' "/proc/$1/stat" 2>/dev/null | awk '{print $20}'; }
limits() { awk '/^Max open files/ {print $4, $5}' "/proc/$1/limits" 2>/dev/null; }
# The lowest number that is not in use: the next file that is opened gets it.
next_number() { read_checked 0 ls "/proc/$1/fd" 2>/dev/null | sort -n | awk '$1 != n {exit} {n++} END {print n + 0}'; }

ready() {
  need prlimit util-linux
  [ "$(systemctl show -p ActiveState --value "$1")" = active ] || no "$1 is not active"
  [ -n "$(processes "$1")" ] || no "$1 has no process"
  for p in $(processes "$1"); do
    n=$(next_number "$p") had=$(limits "$p")
    [ -n "$had" ] || continue
    [ "${had% *}" = unlimited ] || [ $((n + $2)) -lt "${had% *}" ] || no "process $p of $1 has a limit of ${had% *} and can open fewer than $2 more already"
  done
}

# Noted first, changed then: process, when it began, soft and hard limit of before, and ours.
apply() {
  begin
  for p in $(processes "$1"); do
    had=$(limits "$p")
    [ -z "$had" ] || echo "$p $(began "$p") $had $(($(next_number "$p") + $2))"
  done >"$keep/limits.new"
  [ -s "$keep/limits.new" ] || no "$1 has no process"
  mv "$keep/limits.new" "$keep/limits"
  while read -r p since soft hard ours; do
    [ "$(began "$p")" = "$since" ] || continue
    prlimit --pid "$p" --nofile="$ours:$hard" || no "prlimit does not change process $p"
  done <"$keep/limits"
}

confirm() {
  exhausted=0
  while read -r p since soft hard ours; do
    [ "$(began "$p")" = "$since" ] || continue
    now=$(limits "$p")
    [ "${now% *}" = "$ours" ] || no "process $p has a limit of ${now% *}, not $ours"
    [ "$2" -gt 0 ] || [ "$(next_number "$p")" -ge "$ours" ] || continue
    exhausted=$((exhausted + 1))
  done <"$keep/limits"
  [ $exhausted -gt 0 ] || no "no process of $1 is at its limit"
  say "$exhausted processes of $1 can open $2 more files"
}

# Also those that were started meanwhile by one that had our limit: they got it from there. Twice,
# because one may be started between.
undo() {
  [ -s "$keep/limits" ] || exit 0
  for round in 1 2; do
    while read -r p since soft hard ours; do
      [ "$(began "$p")" = "$since" ] && [ "$(limits "$p")" = "$ours $hard" ] || continue
      prlimit --pid "$p" --nofile="$soft:$hard" || no "prlimit does not change process $p"
    done <"$keep/limits"
    for p in $(processes "$1"); do
      now=$(limits "$p")
      grep -q "^$p $(began "$p") " "$keep/limits" && continue
      was=$(awk -v now="$now" '$5 " " $4 == now {print $3 ":" $4; exit}' "$keep/limits")
      [ -z "$was" ] || prlimit --pid "$p" --nofile="$was"
    done
  done
  exit 0
}

undone() {
  if [ ! -s "$keep/limits" ]; then say "no change is noted that would have to be taken back"; exit 0; fi
  n=0
  while read -r p since soft hard ours; do
    [ "$(began "$p")" = "$since" ] || continue
    [ "$(limits "$p")" = "$soft $hard" ] || no "process $p has the limits $(limits "$p"), and had $soft $hard"
    n=$((n + 1))
  done <"$keep/limits"
  for p in $(processes "$1"); do
    grep -q "^$p $(began "$p") " "$keep/limits" && continue
    ! awk -v now="$(limits "$p")" '$5 " " $4 == now {found = 1} END {exit !found}' "$keep/limits" || no "process $p, started meanwhile, still has our limit"
  done
  say "$n processes have the limits of before"
}

#!/bin/sh
# oom_unit: memory runs out in the control group of one service.
. ../unit/service.sh

# memory.events counts what happened below as well, so that the slice still has the number when the
# service and its own control group are gone.
slice() { echo "/sys/fs/cgroup$(dirname "$(cat "$keep/cgroup")")"; }
kills() { awk '$1 == "oom_kill" {print $2}' "$(slice)/memory.events" 2>/dev/null; }
dropins() { echo "/run/systemd/system.control/$(cat "$keep/id").d"; }
delay_file() { echo "$(dropins)/zz-ernstfall-restart-delay.conf"; }

# A restart before systemd knows the limit would begin without one, and could meet it inside exec, which a user-mode kernel
# does not survive.
delay_restart() {
  case $(prop Restart) in '' | no) return 0 ;; esac
  prop RestartUSec >"$keep/restart-delay"
  mkdir -p "$(dropins)" && printf '[Service]\nRestartSec=1h\n' >"$(delay_file)" && systemctl daemon-reload ||
    no "the restart of $unit cannot be delayed"
}
is_delayed() {
  [ -e "$(delay_file)" ] || { [ -s "$keep/restart-delay" ] && [ "$(prop RestartUSec)" != "$(cat "$keep/restart-delay")" ]; }
}
# systemd counts the unit's own delay from its end, so a restart that is due begins now.
allow_restart() {
  is_delayed || return 0
  rm -f "$(delay_file)"
  rmdir "$(dropins)" "$(dirname "$(dropins)")" 2>/dev/null
  systemctl daemon-reload
}

ready() {
  unit_ready
  c=$(cgroup)
  [ -e "$c/memory.max" ] && [ -e "$c/memory.stat" ] || no "the memory of $unit is not accounted for here (MemoryAccounting, cgroup version 2)"
  d="/run/systemd/system.control/$(prop Id).d"
  [ ! -e "$d/50-MemoryMax.conf" ] && [ ! -e "$d/50-MemorySwapMax.conf" ] || no "somebody limits the memory of $unit until the next reboot ($d)"
  [ "$(prop NeedDaemonReload)" = no ] || no "the files of $unit changed and were not read anew: our undo would do that"
  [ "$(awk '$1 == "anon" {print $2}' "$c/memory.stat")" -ge 1048576 ] || no "$unit uses less than 1 MiB of memory: there is nothing to take"
  adj=no
  for p in $(processes); do [ "$(cat "/proc/$p/oom_score_adj" 2>/dev/null)" = -1000 ] || adj=yes; done
  [ $adj = yes ] || no "the kernel may kill no process of $unit (OOMScoreAdjust=-1000)"
}

# 64 KiB is less than any process needs to begin: what restarts it meets the same limit. A share of
# what it used is not enough: a Go service grows tenfold and more after its start, and came back
# under a quarter. The kernel kills within the write to memory.max until the group is below it;
# that is for us to wait for, not for PID 1, which only then hears of the limit and keeps it.
apply() {
  remember
  prop Id >"$keep/id"
  prop ControlGroup >"$keep/cgroup"
  c=$(cgroup) || no "$unit has no control group"
  echo "$(prop MemoryMax) $(prop MemorySwapMax) $(cat "$c/memory.max") $(cat "$c/memory.swap.max" 2>/dev/null)" >"$keep/limits.new"
  kills >"$keep/kills"
  [ -s "$keep/kills" ] || no "the kernel counts no OOM kills in $(slice)"
  limit=65536
  mv "$keep/limits.new" "$keep/limits"
  delay_restart
  begin
  [ ! -e "$c/memory.swap.max" ] || echo 0 >"$c/memory.swap.max"
  timeout $((60 * time_scale)) sh -c 'echo "$1" >"$2"' sh "$limit" "$c/memory.max" 2>/dev/null
  timeout $((60 * time_scale)) systemctl set-property --runtime -- "$unit" MemoryMax="$limit" MemorySwapMax=0 || no "systemctl does not limit the memory of $unit"
  allow_restart
}

confirm() {
  n=$(($(kills) - $(cat "$keep/kills")))
  [ $n -gt 0 ] || no "the kernel counts no new OOM kill in $(slice)"
  all=$(wc -l <"$keep/processes") left=$(survivors | wc -l)
  [ "$left" -lt "$all" ] || no "the kernel counts $n OOM kills in $(slice), but every process of $unit still lives"
  [ "$(prop MemoryMax)" != "$(cut -d ' ' -f 1 "$keep/limits")" ] || no "the memory of $unit is not limited"
  say "the kernel counts $n OOM kills more in $(basename "$(slice)"); $((all - left)) of $all processes of $unit are gone, it is $(prop ActiveState) ($(prop Result))"
}

# The old limits first, which reach the control group at once; then the files that keep them.
undo() {
  if [ -s "$keep/limits" ]; then
    read -r max swap kernel kernel_swap <"$keep/limits"
    d=$(dropins)
    if [ "$(prop MemoryMax) $(prop MemorySwapMax)" != "$max $swap" ] || [ -e "$d/50-MemoryMax.conf" ] || [ -e "$d/50-MemorySwapMax.conf" ]; then
      timeout $((60 * time_scale)) systemctl set-property --runtime -- "$unit" MemoryMax="$max" MemorySwapMax="$swap" || no "systemctl does not give $unit its memory back"
      rm -f "$d/50-MemoryMax.conf" "$d/50-MemorySwapMax.conf"
      rmdir "$d" "${d%/*}" 2>/dev/null
      systemctl daemon-reload
    fi
    allow_restart
    if c=$(cgroup); then # as when systemd never heard of the limit
      [ "$(cat "$c/memory.max")" = "$kernel" ] || echo "$kernel" >"$c/memory.max"
      [ -z "$kernel_swap" ] || [ "$(cat "$c/memory.swap.max")" = "$kernel_swap" ] || echo "$kernel_swap" >"$c/memory.swap.max"
    fi
  fi
  bring_back
}

undone() {
  if [ -s "$keep/limits" ]; then
    read -r max swap kernel kernel_swap <"$keep/limits"
    [ "$(prop MemoryMax) $(prop MemorySwapMax)" = "$max $swap" ] || no "$unit has the limits $(prop MemoryMax) and $(prop MemorySwapMax), not $max and $swap"
    ! is_delayed || no "the restart of $unit is still delayed"
    for f in "$(dropins)/50-MemoryMax.conf" "$(dropins)/50-MemorySwapMax.conf"; do [ ! -e "$f" ] || no "$f is still there"; done
    if c=$(cgroup); then
      [ "$(cat "$c/memory.max")" = "$kernel" ] || no "the kernel still limits $unit to $(cat "$c/memory.max")"
    fi
  fi
  is_back
}

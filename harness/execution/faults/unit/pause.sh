#!/bin/sh
# pause: a service is frozen.
. ./service.sh

ready() {
  unit_ready
  c=$(cgroup)
  [ -e "$c/cgroup.freeze" ] || no "this kernel cannot freeze the control group of $unit"
  [ "$(cat "$c/cgroup.freeze")" = 0 ] || no "$unit is frozen already"
}

apply() {
  remember
  begin
  timeout $((40 * time_scale)) systemctl freeze -- "$unit" || no "$unit does not freeze"
}

confirm() {
  used() { sed -n 's/^usage_usec //p' "$c/cpu.stat"; }
  c=$(cgroup) || no "$unit has no control group"
  grep -q '^frozen 1' "$c/cgroup.events" || no "the kernel does not say that $unit is frozen"
  before=$(used); sleep 1; after=$(used)
  [ "$before" = "$after" ] || no "$unit has used $((after - before)) us of CPU in a second"
  say "the kernel says frozen, and in a second no process of $unit has run for a microsecond"
}

# systemctl thaw refuses a unit that somebody restarted meanwhile: the kernel's own word counts.
undo() {
  [ -e "$keep/was" ] || exit 0
  frozen() { c=$(cgroup) && grep -q '^frozen 1' "$c/cgroup.events"; }
  if frozen || [ "$(prop FreezerState)" != running ]; then timeout $((30 * time_scale)) systemctl thaw -- "$unit" 2>/dev/null; fi
  if frozen; then echo 0 >"$c/cgroup.freeze"; fi
  bring_back
}

undone() {
  if c=$(cgroup); then grep -q '^frozen 0' "$c/cgroup.events" || no "$unit is still frozen"; fi
  [ "$(prop FreezerState)" = running ] || no "systemd says that $unit is $(prop FreezerState)"
  is_back
}

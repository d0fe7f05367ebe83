#!/bin/sh
# crash_loop: a service is killed again and again.
. ./service.sh

ready() {
  unit_ready
  case $(prop Restart) in
    ''|no|on-success) no "systemd does not restart $unit after a crash (Restart=$(prop Restart)); unit.kill is the same there" ;;
  esac
}

# $3: seconds between two kills. Counts the crashes of a service that had come back.
apply() {
  remember
  begin
  cat >"$keep/loop" <<'EOF'
n=0
while :; do
  c=$(systemctl show -p ControlGroup --value -- "$1")
  if [ -n "$c" ] && [ -n "$(cat "/sys/fs/cgroup$c/cgroup.procs" 2>/dev/null)" ]; then
    systemctl kill --signal=KILL -- "$1" && n=$((n + 1)) && echo "$n" >"$2/kills"
  fi
  sleep "$3"
done
EOF
  systemd-run --quiet --collect --unit="$mark-loop" --property=OOMScoreAdjust=-1000 \
    /bin/sh "$keep/loop" "$unit" "$keep" "$3" || no "the loop cannot be started"
}

# Twice: only then it came back in between.
confirm() {
  systemctl is-active --quiet "$mark-loop.service" || no "the loop does not run"
  n=$(cat "$keep/kills" 2>/dev/null || echo 0)
  [ "$n" -ge 2 ] || no "killed $n times so far"
  left=$(survivors)
  [ -z "$left" ] || no "not dead: $left"
  say "killed $n times; systemd counts $(prop NRestarts) restarts of $unit, which is $(prop ActiveState) ($(prop Result))"
}

undo() {
  systemctl stop "$mark-loop.service" 2>/dev/null
  bring_back
}

undone() {
  ! systemctl is-active --quiet "$mark-loop.service" || no "the loop goes on"
  is_back
}

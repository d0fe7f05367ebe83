#!/bin/sh
# fresh_start: prints the seconds since the node, or the youngest of these units and mounts, has
# started.
. ../../../foundation/node_scripts/checked.sh

{
  cut -d . -f 1 /proc/uptime
  [ $# = 0 ] || systemctl show --value -p ActiveEnterTimestampMonotonic -- "$@" 2>/dev/null
} | awk '
  NR == 1 {now = $1; next}
  $1 / 1e6 > started && $1 / 1e6 < now + 1 {started = $1 / 1e6}
  END {if (NR) printf "%d\n", (now > started ? now - started : 0)}'

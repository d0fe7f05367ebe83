#!/bin/sh
# hog: a transient service uses something up; its control group keeps its processes together.
. ../node.sh

# SIGKILL: a hog has nothing to tidy up that the undo does not.
start_hog() { # PROPERTY... -- COMMAND...
  properties=
  while [ "$1" != -- ]; do properties="$properties --property=$1"; shift; done
  shift
  systemd-run --quiet --collect --unit="$mark-hog" --description="ernstfall: fault $token" --property=OOMScoreAdjust=1000 \
    --property=MemorySwapMax=0 --property=KillSignal=SIGKILL --property=TimeoutStopSec=$((10 * time_scale)) $properties -- "$@" ||
    no "systemd-run does not start $1"
}
hog_runs() { [ "$(systemctl show -p ActiveState --value "$mark-hog.service")" = active ] || no "what should use it up has ended: $(journalctl -q -u "$mark-hog.service" -o cat -n 1 --no-pager)"; }
stop_hog() {
  systemctl stop "$mark-hog.service" 2>/dev/null
  systemctl reset-failed "$mark-hog.service" 2>/dev/null
  return 0
}
hog_gone() {
  [ "$(systemctl show -p ActiveState --value "$mark-hog.service")" = inactive ] || no "$mark-hog.service is still there"
  [ -z "$(search /sys/fs/cgroup -name "$mark-hog.service")" ] || no "processes of $mark-hog.service are still there"
}
average() { # SECONDS FILE PROGRAM: awk over two readings of FILE, told apart by `NR == FNR`
  cat "$2" >"/run/$mark-1"; sleep "$1"; cat "$2" >"/run/$mark-2"
  awk "$3" "/run/$mark-1" "/run/$mark-2"
  rm -f "/run/$mark-1" "/run/$mark-2"
}

#!/bin/sh
# Each write waits for the standby, so it queues behind whatever a resync has put on the line.

half=$((${line_kib_per_s} / 2))
[ $half -ge 250 ] || half=250 # DRBD's least

# DRBD takes this rate over from its peer, so the running value says nothing about this node's file.
in_place() { [ "$(drbd_option c-max-rate | tr -d k)" -le $half ] && [ -z "$(drbdadm -d adjust "$resource")" ]; }
can_apply() { [ "$(drbd_option c-max-rate)" = ${half}k ] || can_adjust; }

apply() {
  set_drbd_option disk c-max-rate ${half}k
  drbdadm adjust "$resource"
}

undo() {
  restore_files
  drbdadm adjust "$resource"
}

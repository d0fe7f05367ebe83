#!/bin/sh
# Each write waits for the standby, so it queues behind whatever a resync has put on the line.

half=$((${line_kib_per_s} / 2))
[ $half -ge 250 ] || half=250 # DRBD's least
# After a crash the whole activity log is sent again, which should take nine minutes at most.
extents=$((half * 540 / 4096))
[ $extents -ge 67 ] || extents=67 # DRBD's least
has_short_log() {
  logged=$(drbd_option al-extents)
  [ "${logged:-1237}" -le $extents ]
}

# DRBD takes this rate over from its peer, so the running value says nothing about this node's file.
in_place() {
  [ "$(drbd_option c-max-rate | tr -d k)" -le $half ] && has_short_log &&
    [ -z "$(drbdadm -d adjust "$resource")" ]
}
can_apply() { [ "$(drbd_option c-max-rate)" = ${half}k ] || can_adjust; }

apply() {
  set_drbd_option disk c-max-rate ${half}k
  has_short_log || set_drbd_option disk al-extents $extents
  within 120 drbdadm adjust "$resource"
}

undo() {
  restore_files
  within 120 drbdadm adjust "$resource"
}

#!/bin/sh
# After a crash DRBD sends the whole activity log again: 4 MiB for each extent.

in_place() { [ "$(drbd_option al-extents)" -le 257 ]; }
can_apply() { can_adjust; }
still_holds() { need_drbd_options; }

apply() {
  in_place 2>/dev/null || set_drbd_option disk al-extents 257
  # At the default of 250 KiB/s, users' writes all but stop a resync.
  set_drbd_option disk c-min-rate 1M
  # DRBD refuses to shrink a log that is in use at that moment.
  within 120 drbdadm adjust "$resource"
}

undo() {
  restore_files
  within 120 drbdadm adjust "$resource"
}

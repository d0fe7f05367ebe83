#!/bin/sh
# DRBD notices a silent peer after ping-int (seconds) and ping-timeout (tenths of a second).

in_place() { [ "$(drbd_option ping-int)" -le 3 ]; }
can_apply() { can_adjust; }
still_holds() { need_drbd_options; }

apply() {
  set_drbd_option net ping-int 3
  set_drbd_option net connect-int 3
  # The default of half a second takes a full home line for a dead one.
  set_drbd_option net ping-timeout 20
  # `timeout` must be below both intervals. A slow peer still gets the 42 s of the defaults.
  set_drbd_option net timeout 25
  set_drbd_option net ko-count 17
  drbdadm adjust "$resource"
}

undo() {
  restore_files
  drbdadm adjust "$resource"
}

#!/bin/sh
# Takes away the mount options of `durable_by=mount`, which the flush proxy makes needless. Options that the owner has set stay.

. ./remount.sh

in_place() { [ ! -e "$drop_in" ]; }
can_apply() { can_mount_again; }

apply() {
  unmount
  keep "$drop_in"
  rm "$drop_in"
  mount_again
}

undo() {
  [ -e "$kept/before$drop_in" ] || return 0
  can_mount_again
  unmount
  restore_files
  mount_again
}

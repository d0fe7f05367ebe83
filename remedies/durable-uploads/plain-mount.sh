#!/bin/sh
# Takes away the mount options of `durable_by=mount`, which the flush proxy makes needless. Options that the owner has set stay.

. ./remount.sh

in_place() { [ ! -e "$drop_in" ]; }
changes_live() { in_place; }
can_apply() { changes_live || can_mount_again; }

apply() {
  ! changes_live || return 0
  unmount
  # The record of the options goes with them, and comes back with them.
  for gone in "$drop_in" "${kept%/*}/mount.sh/version" "${kept%/*}/mount.sh/script"; do
    keep "$gone"
    rm -f "$gone"
  done
  mount_again
}

undo() {
  [ -e "$kept/before$drop_in" ] || return 0
  can_mount_again
  unmount
  restore_files
  mount_again
}

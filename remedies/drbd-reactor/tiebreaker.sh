#!/bin/sh
# The member without a disk gets the same options, so that DRBD's file is the same on all nodes.

. ./options.sh

in_place() { [ "$(drbd_option auto-promote) $(drbd_option on-no-quorum)" = 'no io-error' ]; }
can_apply() { can_adjust; }
changes_live() { true; }

apply() {
  set_promoter_options
  drbdadm adjust "$resource"
}

undo() {
  restore_files
  drbdadm adjust "$resource"
}

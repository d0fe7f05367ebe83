#!/bin/sh
# pause_sync: no resync of a resource runs.
. ./resource.sh

ready() {
  drbd_ready
  for s in $(values peer-device resync-suspended); do
    [ "$s" = no ] || no "the resync of $res is suspended already: $s"
  done
}

apply() {
  remember
  begin
  drbdadm pause-sync "$res" || no "the resync of $res does not pause"
}

confirm() {
  for s in $(values peer-device resync-suspended); do
    case $s in *user*) ;; *) no "resync-suspended of $res is $s" ;; esac
  done
  say "the resync of $res is suspended: $(values peer-device resync-suspended)"
}

undo() {
  [ -e "$keep/was" ] || exit 0
  case $(values peer-device resync-suspended) in
    *user*) drbdadm resume-sync "$res" || no "the resync of $res does not go on" ;;
  esac
}

undone() {
  case $(values peer-device resync-suspended) in *user*) no "the resync of $res is still suspended" ;; esac
  is_whole
}

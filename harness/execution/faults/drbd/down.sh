#!/bin/sh
# down: switches a resource off.
. ./resource.sh

ready() {
  drbd_ready
  [ "$(values resource role)" = Secondary ] || no "$res is $(values resource role) here; only a Secondary can be switched off"
}

apply() {
  remember
  begin
  drbdadm down "$res" || no "$res does not go down"
}

confirm() {
  [ -z "$(values device disk)" ] || no "DRBD still has a device of $res"
  n=$(links)
  [ "$n" = 0 ] || no "$n TCP connections of $res still stand"
  for disk in $(cat "$keep/disks"); do
    free_disk "$disk" || no "someone still holds $disk"
  done
  say "$res is not there, it has no TCP connection, and nobody holds $(cat "$keep/disks")"
}

#!/bin/sh
# detach: takes the backing disk from a resource.
. ./resource.sh

ready() {
  drbd_ready
  case $(values device disk) in *UpToDate*) ;; *) no "$res has no disk here" ;; esac
  case $(values peer-device peer-disk) in *UpToDate*) ;; *) no "no peer of $res has a disk to go on with" ;; esac
}

apply() {
  remember
  begin
  drbdadm detach "$res" || no "$res does not let go of its disk"
}

confirm() {
  for d in $(values device disk); do
    [ "$d" = Diskless ] || no "the disk of $res is $d"
  done
  for disk in $(cat "$keep/disks"); do
    free_disk "$disk" || no "someone still holds $disk"
  done
  say "$res is Diskless, and nobody holds $(cat "$keep/disks")"
}

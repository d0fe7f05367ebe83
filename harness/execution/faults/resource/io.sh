#!/bin/sh
# io: processes read and write past the cache.
. ../disk/mount.sh
. ./hog.sh

# $1 mount; $2 workers; $3 bytes of each worker's file
ready() {
  mount_ready
  mount_writable
  need systemd-run systemd
  need stress-ng stress-ng
  [ "$(space_free)" -gt $(($2 * $3 / 10 * 12 + 4194304)) ] || no "$mount has not the space for $2 files of $3 bytes"
}

apply() {
  begin
  true >>"$keep/lock"
  mkdir -m 700 "$mount/.ernstfall-$token" || no "$mount/.ernstfall-$token cannot be made"
  start_hog -- stress-ng --quiet --no-oom-adjust --hdd "$2" --hdd-bytes "$3" --hdd-opts direct,wr-seq,rd-rnd \
    --temp-path "$mount/.ernstfall-$token"
}

# Milliseconds of the last 2 s in which the device had something to do.
confirm() {
  hog_runs
  source=$(line_of_mount | awk '{print $1}')
  stat=/sys/dev/block/$((0x$(stat -L -c %t "$source"))):$((0x$(stat -L -c %T "$source")))/stat
  busy=$(average 2 "$stat" '{if (NR == FNR) {b = $10; n = $1 + $5} else print int(($10 - b) / 20), $1 + $5 - n}')
  [ "${busy#* }" -gt 10 ] || no "$source had only ${busy#* } reads and writes in 2 s"
  [ "${busy% *}" -ge 50 ] || no "$source is busy for ${busy% *} % of the time"
  say "$source is busy for ${busy% *} % of the time; ${busy#* } reads and writes in 2 s"
}

undo() {
  stop_hog
  mountpoint -q "$mount" || no "$mount is not mounted: what the fault left there cannot be reached"
  rm -rf --one-file-system "$mount/.ernstfall-$token"
  [ ! -e "$mount/.ernstfall-$token" ] || no "$mount/.ernstfall-$token cannot be removed"
}

undone() {
  hog_gone
  mountpoint -q "$mount" || no "$mount is not mounted: what the fault left there cannot be reached"
  [ ! -e "$mount/.ernstfall-$token" ] || no "$mount/.ernstfall-$token is still there"
  say "nothing of ours reads or writes, and no file is left"
}

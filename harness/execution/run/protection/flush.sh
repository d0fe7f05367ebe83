#!/bin/sh
# flush: brings everything that a node's programs have written onto its disks, and its standby's.
. ../../faults/drbd/replicated.sh

# A busy OpenCloud can be more than a minute behind its users.
rounds_max=120
# A service may keep writing a little by itself, such as its log.
background_sectors=256

# The service may keep part of its state beside the volume, so every local file system counts.
flush_all() {
  findmnt -rn -t ext2,ext3,ext4,xfs,btrfs,zfs,f2fs -O rw -o MAJ:MIN,TARGET |
    awk '!seen[$1]++ {print $2}' | while read -r escaped; do
    target=$(env printf %b "$escaped")
    sync -f "$target" || no "$target cannot be flushed"
  done || exit
}

sectors_moved() {
  set -- /sys/block/drbd*/stat
  [ -e "$1" ] || set -- /sys/block/*/stat
  awk '{all += $3 + $7} END {printf "%.0f", all}' "$@"
}

# OpenCloud goes on working on an upload after it has answered.
wait_until_quiet() {
  flush_all
  for round in $(seq $rounds_max); do
    before=$(sectors_moved)
    sleep "$time_scale"
    flush_all
    moved=$(($(sectors_moved) - before))
    [ $moved -gt 0 ] || return 0
    [ "$round" -lt 3 ] || [ $moved -gt $background_sectors ] || return 0
  done
  no "something keeps using the disk, $((moved / 2)) KiB in the last round"
}

# Prints a resource of which this node is Primary while no peer has its data.
without_standby() {
  drbdsetup events2 --now all | awk '
    $2 == "resource" && / role:Primary/ {primary[$3]}
    $2 != "peer-device" || / peer-client:yes/ || !($3 in primary) {next}
    {match($0, / volume:[0-9]+/); volume = substr($3, 6) substr($0, RSTART, RLENGTH); all[volume]}
    / replication:Established/ && / peer-disk:UpToDate/ {good[volume]}
    END {for (volume in all) if (!(volume in good)) {print volume; exit}}'
}

secure_writes() {
  wait_until_quiet
  [ -e /proc/drbd ] || return 0
  wait_for_standby all
  behind=$(without_standby)
  [ -z "$behind" ] || no "no standby of $behind is connected and UpToDate"
}

# Prints the node's time, and then the files that have changed from FROM to UNTIL. These are seconds
# since 1970, or before now if they are negative.
changed_files() { # MOUNT FROM UNTIL SKIPPED-FOLDER
  now=$(date +%s)
  findmnt --mountpoint "$1" >/dev/null || no "nothing is mounted at $1"
  printf '%s\0' "$now"
  nice ionice -t -c 3 find "$1" -xdev -name "$4" -prune -o -type f \
    -newerct "@$(($2 > 0 ? $2 : now + $2))" ! -newerct "@$(($3 > 0 ? $3 : now + 60))" -print0
  return 0 # files come and go meanwhile
}

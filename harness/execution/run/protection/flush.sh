#!/bin/sh
# flush: brings everything that a node's programs have written onto its disks, and its standby's.
# shellcheck disable=SC2154 # node.sh sets $keep
. ../../faults/drbd/replicated.sh

# A service may keep writing a little by itself, such as its log.
background_sectors=256
flusher=ernstfall-flush.service

is_number() { case $1 in '' | *[!0-9]*) return 1 ;; esac }
now_s() {
  now=$(date +%s)
  is_number "$now" || no "the time cannot be read"
}

# Sets $local_mounts to one mount point of each local file system, escaped as findmnt does it.
find_local_mounts() {
  mounts=$(findmnt -rn -t ext2,ext3,ext4,xfs,btrfs,zfs,f2fs -O rw -o MAJ:MIN,TARGET) ||
    no "the file systems cannot be listed"
  local_mounts=$(say "$mounts" | awk 'NF == 2 && !seen[$1]++ {print $2}')
  [ -n "$local_mounts" ] || no "no local file system is known"
}
unescape() { # Sets $target.
  target=$(env printf %b "$1")
  [ -n "$target" ] || no "$1 cannot be read as a path"
}

# The service may keep part of its state beside the volume, so every local file system counts.
flush_all() {
  find_local_mounts
  for escaped in $local_mounts; do
    unescape "$escaped"
    sync -f "$target" || no "$target cannot be flushed"
  done
}

# Sets $sectors. Reads do not count, because a cut takes nothing from them.
count_written_sectors() {
  set -- /sys/block/drbd*/stat
  [ -e "$1" ] || set -- /sys/block/*/stat
  sectors=$(awk '{all += $7} END {if (NR) printf "%.0f", all}' "$@")
  is_number "$sectors" || no "the disks' counters cannot be read"
}

# Sets $devices, and $free_inodes, which changes whenever a file is made or removed.
look_at_volumes() { # MOUNT...; none: every local file system
  if [ $# = 0 ]; then
    for escaped in $local_mounts; do
      unescape "$escaped"
      set -- "$@" "$target"
    done
  fi
  devices=$(stat -c %d "$@") && [ -n "$devices" ] || no "the volume cannot be examined"
  free_inodes=$(stat -f -c %d "$@") && [ -n "$free_inodes" ] || no "its files cannot be counted"
}

# Whether a file on $devices that was made since BORN is open for writing, and changed since CHANGED.
# Processes come and go meanwhile, so only our own open file shows that the search has worked.
is_new_file_written() { # BORN CHANGED
  open_files=$(find /proc/[0-9]*/fd -maxdepth 1 -perm /u+w -lname '/*' ! -lname '/dev/*' \
    -exec stat -L -c '%d %W %Y %n' {} + 2>/dev/null)
  case $open_files in *" /proc/$$/fd/8"*) ;; *) no "the open files cannot be listed" ;; esac
  while read -r device born changed _; do
    for wanted in $devices; do
      [ "$device" = "$wanted" ] && [ "$changed" -ge "$2" ] || continue
      # Some file systems do not know when a file was made.
      if [ "$born" = 0 ] || [ "$born" -ge "$1" ]; then return 0; fi
    done
  done <<END
$open_files
END
  return 1
}

# OpenCloud goes on working on an upload after it has answered, and makes and removes files for
# that. A database that only writes into the files that it had before the run does not count.
wait_until_quiet() { # SECONDS RUN-AGE-SECONDS MOUNT...
  now_s
  give_up_at=$((now + $1)) run_began_at=$((now - $2))
  shift 2
  exec 8>"$keep/open"
  flush_all
  look_at_volumes "$@"
  round=0 rounds_without_new_files=0
  while [ "$now" -lt $give_up_at ]; do
    round=$((round + 1))
    count_written_sectors
    sectors_before=$sectors inodes_before=$free_inodes round_began_at=$now
    sleep "$time_scale" || no "the wait was cut short"
    flush_all
    count_written_sectors
    written=$((sectors - sectors_before))
    [ $written -gt 0 ] || return 0
    [ $round -lt 3 ] || [ $written -gt $background_sectors ] || return 0
    look_at_volumes "$@"
    rounds_without_new_files=$((rounds_without_new_files + 1))
    if [ "$free_inodes" != "$inodes_before" ] || is_new_file_written $run_began_at $round_began_at
    then
      rounds_without_new_files=0
    fi
    [ $rounds_without_new_files -lt 2 ] || return 0
    now_s
  done
  no "something keeps writing new files, $((${written:-0} / 2)) KiB in the last round"
}

# Every volume of which this node is Primary has a peer with its data.
prove_standby() {
  [ -e /proc/drbd ] || return 0
  wait_for_standby all
  events=$(drbdsetup events2 --now all) || no "DRBD's state cannot be read"
  case $events in *'exists -') ;; *) no "DRBD's state is incomplete" ;; esac
  verdict=$(say "$events" | awk '
    $2 == "resource" && / role:Primary/ {primary[$3]}
    $2 != "peer-device" || / peer-client:yes/ || !($3 in primary) {next}
    {match($0, / volume:[0-9]+/); volume = substr($3, 6) substr($0, RSTART, RLENGTH); all[volume]}
    / replication:Established/ && / peer-disk:UpToDate/ {good[volume]}
    END {
      if (!NR) exit
      for (volume in all) if (!(volume in good)) {print volume; exit}
      print "all have one"
    }')
  [ "$verdict" = 'all have one' ] ||
    no "no standby of ${verdict:-the volume} is connected and UpToDate"
}

# What secure_writes does in each round, while users are still served.
try_flush() {
  flush_all
  prove_standby
}

secure_writes() { # as wait_until_quiet
  wait_until_quiet "$@"
  prove_standby
}

# For a node that may lose its power at any moment. It needs no undo, because it ends by itself.
keep_flushing() { # SECONDS
  flush_all
  [ "$(systemctl is-active $flusher)" != active ] || return 0
  systemd-run --quiet --collect --unit=$flusher --property="RuntimeMaxSec=$1" \
    --description='ernstfall: flush while an order to cut the power may arrive' \
    /bin/sh -c 'while sync; do sleep 0.1; done' || no "$flusher does not start"
  [ "$(systemctl is-active $flusher)" = active ] || no "$flusher does not run"
}

end_flushing() {
  systemctl stop $flusher 2>/dev/null # it fails if the unit is gone already
  [ "$(systemctl is-active $flusher)" = inactive ] || no "$flusher has not ended"
}

# Prints the node's time, and then the files that have changed from FROM to UNTIL. These are seconds
# since 1970, or before now if they are negative; an UNTIL of 0 is no limit.
changed_files() { # MOUNT FROM UNTIL SKIPPED-FOLDER
  now_s
  mounted=$(findmnt -n --mountpoint "$1") && [ -n "$mounted" ] || no "nothing is mounted at $1"
  from=$(($2 > 0 ? $2 : now + $2))
  until=$(($3 > 0 ? $3 : $3 < 0 ? now + $3 : now + 60))
  printf '%s\0' "$now"
  # The mount point is printed too, to show that the search has run. Files come and go meanwhile.
  nice ionice -t -c 3 find "$1" -xdev -ignore_readdir_race -samefile "$1" -print0 \
    -o -name "$4" -prune -o -type f -newerct "@$from" ! -newerct "@$until" -print0 ||
    no "the search of $1 has failed"
}

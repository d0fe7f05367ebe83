#!/bin/sh
# replicas: what a rehearsal asks a node about its replica while replication runs. Only `flush` writes.
. ../faults/drbd/rehearse.sh
device= # set by find_volume

# The last digit holds the node's role.
generation() {
  drbdadm get-gi "$res" | grep -oE '^[0-9A-F]{15}' | sort -u | grep . ||
    no "DRBD does not tell the generation of $res"
}

# The day on which the last online verify of the whole volume ended, within five weeks.
last_verify() { # DISK
  find_volume "$1"
  must journalctl -q --utc -o short-iso --since -35d _TRANSPORT=kernel | grep "${device##*/}[ :].*Online [Vv]erify" | awk '
    /(from|start) sector/ {whole = $NF == 0} /reached sector/ {whole = 0}
    /verify +done/ {day = whole && !/skipped/ ? substr($1, 1, 10) : ""} /verify found/ {day = ""} END {print day}'
}

# Prints the file system's type, "luks" or "plain", and the subvolume. Says no to what a copy could not be mounted as, or not
# without touching another device.
describe_volume() { # DISK MOUNT
  find_volume "$1"
  need blkid util-linux
  source=$(never_silent findmnt -nfv -o SOURCE --mountpoint "$2") || no "nothing is mounted at $2"
  type=$(blkid -p -s TYPE -o value "$device") layer=plain inner=$device
  if [ "$type" = crypto_LUKS ]; then
    inner=/dev/$(ls "/sys/class/block/${device##*/}/holders") layer=luks
    type=$(blkid -p -s TYPE -o value "$inner")
  fi
  case $type in
    ext[234] | xfs | btrfs) ;;
    *) no "it holds ${type:-no known file system}; a rehearsal knows ext4, XFS and btrfs, with or without LUKS" ;;
  esac
  [ "$(stat -L -c %t:%T "$source")" = "$(stat -L -c %t:%T "$inner")" ] || no "$2 is on $source, not on $device"
  case $type:$(must_say blkid -p -o export "$inner"; must_say findmnt -nf -o OPTIONS --mountpoint "$2") in
    *EXT_JOURNAL=* | xfs:*logdev=* | xfs:*rtdev=*) no "its file system has its journal on another device" ;;
    btrfs:*) [ "$(find "/sys/fs/btrfs/$(blkid -p -s UUID -o value "$inner")/devices" -mindepth 1 | wc -l)" = 1 ] ||
      no "its btrfs spans several devices" ;;
  esac
  printf '%s\n' "$type" "$layer" "$(must_say findmnt -nf -o FSROOT --mountpoint "$2")"
}

when_idle() { nice -n 19 ionice -t -c 3 "$@"; }

ask_file_system() { # DISK MOUNT QUESTION ARGUMENT...: see block_map.pl
  find_volume "$1"
  shift
  findmnt --mountpoint "$1" >/dev/null || no "nothing is mounted at $1"
  when_idle perl - "$device" "$(must_say blockdev --getsize64 "$device")" "$@" <<'EOF'
. ./block_map.pl
EOF
}

# Replicas that are not in sync differ for a good reason.
hash_pieces() { # DISK SECONDS PIECE...: see hash_pieces.pl
  find_volume "$1"
  shift
  is_replicating
  when_idle perl - "$disk" "$@" <<'EOF' || exit
. ./hash_pieces.pl
EOF
  is_replicating
}

# Most services acknowledge what is still in the page cache, and protocol A what is still on its way.
flush() { # MOUNT
  findmnt --mountpoint "$1" >/dev/null || no "nothing is mounted at $1"
  sync -f "$1" || no "$1 cannot be flushed"
  wait_for_standby "$res"
}

#!/bin/sh
# replicas: what a rehearsal asks a node about its replica while replication runs. Only `flush` writes.
. ../../faults/drbd/rehearse.sh

# The last digit holds the node's role.
generation() { drbdadm get-gi "$res" | grep -oE '^[0-9A-F]{15}' | sort -u; }

# The day on which the last online verify of the whole volume ended, within five weeks.
last_verify() { # DISK
  find_volume "$1"
  journalctl -q --utc -o short-iso --since -35d _TRANSPORT=kernel | grep "${device##*/}[ :].*Online [Vv]erify" | awk '
    /(from|start) sector/ {whole = $NF == 0} /reached sector/ {whole = 0}
    /verify +done/ {day = whole && !/skipped/ ? substr($1, 1, 10) : ""} /verify found/ {day = ""} END {print day}'
}

used_ranges() { # DISK MOUNT BYTES
  find_volume "$1"
  perl - "$device" "$(blockdev --getsize64 "$device")" "$2" "$3" <<'EOF'
. ./used_ranges.pl
EOF
}

hash_ranges() { # DISK OFFSET:BYTES...
  find_volume "$1"
  shift
  renice -n 10 -p $$ >/dev/null
  ionice -c 2 -n 7 -p $$
  for range; do
    { dd if="$disk" bs=1M iflag=direct,skip_bytes,count_bytes skip="${range%:*}" count="${range#*:}" status=none || kill $$; } | sha256sum
  done
}

# Most services acknowledge what is still in the page cache, and protocol A what is still on its way. Prints the subvolume.
flush() { # MOUNT
  findmnt -n -o FSROOT --mountpoint "$1" || no "nothing is mounted at $1"
  sync -f "$1" || no "$1 cannot be flushed"
  drbdsetup show "$res" | grep -qE 'protocol\s+[AB]' || return 0
  tries=$((100 * time_scale))
  while drbdsetup events2 --now --statistics "$res" | grep -q ' pending:[1-9]'; do
    tries=$((tries - 1))
    [ $tries -gt 0 ] || no "the standby does not catch up"
    sleep 0.1
  done
}

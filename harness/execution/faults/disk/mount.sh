#!/bin/sh
# mount: what the faults of a mounted file system share. $1 of each is where it is mounted.
. ../node.sh

# The last line of a mount point in the table is the one that is seen. Spaces there are \040.
mount=$1
line_of_mount() { awk -v at="$(printf '%s' "$mount" | sed 's/ /\\\\040/g')" '$2 == at {line = $0} END {print line}' /proc/mounts; }
# A folder that is only part of a file system, such as of the host's /tmp, is not the container's own. /run holds our undo.
is_bounded() {
  case $mount in /run | /var/run | /dev | /sys/*) return 1 ;; esac
  case $fstype:$source in tmpfs:* | *:/dev/loop*) ;; *) return 1 ;; esac
  cut -d ' ' -f 4,5 /proc/self/mountinfo | grep -qxF "/ $(echo "$line" | cut -d ' ' -f 2)" &&
    [ $(($(stat -f -c '%b * %S' "$mount"))) -le 1073741824 ]
}
mount_ready() {
  need mountpoint util-linux
  mountpoint -q "$mount" || no "$mount is not a mount point"
  line=$(line_of_mount)
  [ -n "$line" ] || no "$mount is not in /proc/mounts"
  source=$(echo "$line" | awk '{print $1}')
  fstype=$(echo "$line" | awk '{print $3}')
  options=$(echo "$line" | awk '{print $4}')
  if in_docker; then
    is_bounded || no "$mount shares the host's disk or memory; expected a tmpfs or loop device of at most 1 GiB"
  else
    # A container's disks are those of the machine below it, unless it has a file system in a file of its own.
    case $source in /dev/loop*) ;; *) own_kernel ;; esac
    [ -b "$source" ] || no "$mount is a $fstype of \"$source\", not a file system on a block device"
  fi
  for earlier in "$mount"/.ernstfall-*; do
    [ ! -e "$earlier" ] || no "a file of an earlier fault is in $mount: ernstfall heal removes it"
  done
}
mount_writable() {
  case ",$options," in *,ro,*) no "$mount is mounted read-only" ;; esac
}
space_free() { stat -f -c '%a %S' "$mount" | awk '{printf "%.0f", $1 * $2}'; } # what df calls available
space_used() { stat -f -c '%b %f %S' "$mount" | awk '{printf "%.0f", ($1 - $2) * $3}'; }
inodes_free() { stat -f -c %d "$mount"; }

# Before the undo and the proof of faults whose files lie on the file system: at boot it may not be mounted yet, and what is
# below the mount point then is not what we left there. The undo is tried again until it is.
mount_awaited() {
  mountpoint -q "$mount" || no "$mount is not mounted: what the fault left there cannot be reached"
}

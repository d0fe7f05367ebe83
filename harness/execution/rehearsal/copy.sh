#!/bin/sh
# copy: the steps of a rehearsal that read the copy. A step ends with 0 when all is well, with 3 (`defect`) when a real
# failover would fail too, and with anything else (`no`) when that is not known.
. ../faults/drbd/rehearse.sh

defect() { printf '%s\n' "$*" >&2; exit 3; }
one_line() { grep . | head -n "$1" | tr -s '\n\t ' ' '; }

# Whatever a step saw counts only if the copy was sound until its end.
still_valid() {
  [ ! -e "$keep/over" ] || no "$(cat "$keep/over")"
  [ -d "$room" ] || no "the copy is gone"
  why=$(sh "$keep/watch" look "$keep" "$res" "$mark") || no "the copy cannot be examined"
  [ -z "$why" ] || no "$why"
}
# Either the undo finds this process and kills it, or this process finds the undo and does not begin.
step() { # FUNCTION ARGUMENT...
  [ -d "$keep" ] && echo $$ >"$keep/step" || no "the rehearsal was ended"
  [ ! -e "$keep/over" ] || no "$(cat "$keep/over")"
  renice -n 5 -p $$ >/dev/null # the standby may have other work, such as being the ingress
  ("$@")
  result=$?
  still_valid
  exit $result
}

method() { if [ -e "$keep/detached" ]; then say detached; else say swapped; fi; }

find_file_system() { # sets $volume
  volume=$copy
  [ ! -e "$copy-open" ] || volume=$copy-open
  [ ! -e "$copy-slow" ] || volume=$copy-slow
  [ -b "$volume" ] || no "$volume is gone"
}
crypttab_key() {
  local name source key uuid
  uuid=$(cryptsetup luksUUID "$copy")
  sed 's/#.*//' /etc/crypttab | while read -r name source key _; do
    case $source in *"$uuid"*) ;; *) drbdadm sh-dev "$res" | grep -qxF "$(readlink -f "$source")" || continue ;; esac
    case $key in /*) say "$key" ;; *) ls "/etc/cryptsetup-keys.d/$name.key" ;; esac
  done | head -n 1
} 2>/dev/null
unlock() { # KEY-FILE
  need cryptsetup cryptsetup-bin
  key=${1:-$(crypttab_key)}
  [ -n "$key" ] || no "the volume is encrypted, and neither /etc/crypttab nor key_file names its key"
  [ -r "$key" ] || defect "the key file $key is missing"
  hide_from_udev || no "udev cannot be told to leave the copy alone"
  said=$(DM_DISABLE_UDEV=1 cryptsetup open --key-file "$key" "$copy" "$mark-open" 2>&1) || defect "$key does not unlock it: $(say "$said" | one_line 2)"
}
# The kernel knows a btrfs by its id, and would refuse the real one while the copy is mounted. The id cannot be changed while
# there is a log, which holds nothing from before the Primary's flush.
give_btrfs_another_id() {
  need btrfstune btrfs-progs
  said=$({ btrfs rescue zero-log "$volume" && btrfstune -m "$volume"; } 2>&1) || no "the copy cannot get an id of its own: $(say "$said" | tail -n 1)"
}
# The first four are as describe_volume found them on the Primary.
mount_copy() { # TYPE luks|plain SUBVOLUME KEY-FILE [OPTIONS]
  type=$1
  if [ "$2" = luks ]; then unlock "$4"; fi
  find_file_system
  case $type in
    xfs) options=nouuid ;;
    btrfs) options=subvol=$3; give_btrfs_another_id ;;
    *) options=errors=remount-ro ;; # the superblock may ask for a panic
  esac
  mkdir "$room/copy"
  said=$(mount -t "$type" -o "noatime,nodev,$options${5:+,$5}" "$volume" "$room/copy" 2>&1) || defect "$(say "${said#*/copy: }" | one_line 1)"
}

# Of recent files of that size: in the run's folder, or without one anywhere, which is slow on a large volume.
hash_files() { # BYTES [FOLDER]
  where=$room/copy
  if [ -n "$2" ]; then
    for depth in 3 5 7; do
      where=$(must find "$room/copy" -maxdepth $depth -type d -name "$2" -print -quit)
      [ -z "$where" ] || break
    done
  fi
  [ -z "$where" ] || must find "$where" -type f -size "$1c" -mtime -2 -exec sha256sum {} + | tr -d '\134' | cut -c 1-64
}

check_file_system() { # TYPE
  type=$1
  end_service
  find_file_system
  must_unless '' findmnt -rn -o TARGET --source "$volume" | tac |
    while read -r target; do umount "$(env printf %b "$target")"; done
  ! must_unless '' findmnt --source "$volume" >/dev/null || no "the copy is still mounted"
  case $type in
    ext*) need e2fsck e2fsprogs; set -- e2fsck -fn ;;
    xfs) need xfs_repair xfsprogs; set -- xfs_repair -n ;;
    *) need btrfs btrfs-progs; set -- btrfs check --readonly ;;
  esac
  said=$(echo 1000 >/proc/self/oom_score_adj; nice "$@" "$volume" 2>&1)
  status=$?
  said=$(say "$said" | grep -vE '^(e2fsck [0-9]|Pass |Phase | +- |\[[0-9]/|Opening|Checking|UUID|/dev/)' | one_line 2)
  case $1:$status in
    *:0) say "$*" ;;
    e2fsck:4 | e2fsck:12 | xfs_repair:1 | btrfs:1) defect "$*: $said" ;;
    *) no "$* ended with $status: $said" ;;
  esac
}

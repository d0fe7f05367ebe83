#!/bin/sh
# disk_copy: a writable snapshot of DRBD's disk, made and removed while replication goes on.
#
#   DRBD -> its disk, whose table is swapped for snapshot-origin -> MARK-real, with the former table
#   the copy, MARK: a snapshot of MARK-real, with its changes in MARK-changes
#
# A disk whose table cannot be swapped first gets a linear device on top, MARK-disk.
. ./resource.sh
. ../device_mapper.sh

# A tmpfs: what is written to the copy may be decrypted data or secrets, and must not reach a disk.
room=/run/$mark
copy=/dev/mapper/$mark
hiding_rules="/run/udev/rules.d/12-$mark.rules /run/udev/rules.d/59-$mark.rules"

find_volume() { # DISK: sets $device and $disk. The name matters only where the resource has several volumes.
  local devices disks number=0
  devices=$(drbdadm sh-dev "$res") && disks=$(drbdadm sh-ll-dev "$res") || no "DRBD's configuration here has no resource $res"
  for disk in $disks; do
    number=$((number + 1))
    [ "$disk" = "$disks" ] || [ "$(readlink -f "$disk")" = "$(readlink -f "$1")" ] || continue
    device=$(must_say readlink -f "$(say "$devices" | sed -n "${number}p")")
    [ -b "$disk" ] || no "$res has no disk here"
    return
  done
  no "$res has several volumes, and none is on $1: set drbd.disk in the cluster file"
}

dm_number() { dm_field major,minor "$1"; }
# With this UUID, blkid, udev, btrfs and LVM take a device for one of LVM's internal ones, and never look at its content. Else
# `mount UUID=` would prefer the copy to DRBD. The table comes from stdin.
create_hidden() { # NAME
  DM_DISABLE_UDEV=1 dm create "$1" --uuid "LVM-$token$token$token$token$token$token$token$token-${1##*-}"
}
# cryptsetup chooses its own UUID. Distributions number device-mapper's rules differently, hence two files.
hide_from_udev() {
  local file
  command -v udevadm >/dev/null || return 0
  mkdir -p /run/udev/rules.d
  for file in $hiding_rules; do
    say "KERNEL==\"dm-*\", ATTR{dm/name}==\"$mark*\", ENV{DM_UDEV_DISABLE_DISK_RULES_FLAG}=\"1\", ENV{DM_UDEV_DISABLE_OTHER_RULES_FLAG}=\"1\", ENV{SYSTEMD_READY}=\"0\"" >"$file" || return
  done
  udevadm control --reload
}

# Prints the name of $disk if a second device may have its table. Targets such as raid, crypt and cache keep state of their own.
swappable_name() {
  local name
  name=$(dm_field name "$disk") && [ -n "$name" ] &&
    must_say dm table "$name" | awk '$3 !~ /^(linear|striped|thin)$/ {other = 1} END {exit other || !NR}' && say "$name"
}
is_at_rest() { [ "$(dm_field suspended,tables_loaded "$1")" = Active:Live ]; } # NAME
# The kernel suspends, swaps and resumes in one call, so no death of ours leaves the disk suspended. The table comes from stdin.
swap_table() { dm load "$1" && resume_device "$1"; } # NAME
resume_device() { dm resume --nolockfs "$1" || dm resume --nolockfs "$1"; }
has_our_table() { # NAME [--inactive]
  local real
  real=$(dm_number "$mark-real") && [ -n "$real" ] || return 1
  if [ $# = 1 ]; then never_silent dm_ask table "$1"; else dm_ask table "$@"; fi |
    grep -q " snapshot-origin $real\$"
}

# DRBD opens the linear device under the disk's own name, so `drbdadm adjust` and LINSTOR see nothing to correct.
put_linear_on_top() {
  local volume sectors limit
  volume=$res/$(events | sed -n "s/.* device .* volume:\([0-9]*\) minor:${device##*drbd} .*/\1/p")
  sectors=$(must_say blockdev --getsz "$disk")
  say "$volume $disk" >"$keep/detached" || no "$keep takes no writes"
  drbdadm detach "$volume" || no "$volume does not let go of $disk"
  free_disk "$disk" && say "0 $sectors linear $disk 0" | create_hidden "$mark-disk" &&
    unshare --mount sh -c 'mount --bind "$1" "$2" && drbdadm attach "$3"' sh "$copy-disk" "$disk" "$volume" ||
    { take_linear_away; no "$volume cannot be attached to a device on top of $disk"; }
  limit=$(($(date +%s) + 30 * time_scale))
  while [ -n "$(trouble)" ]; do
    [ "$(date +%s)" -lt $limit ] || no "$res: $(trouble)"
    sleep 0.1
  done
}
# Only while another node serves and has the data. Until then the linear device stays, and passes everything through.
take_linear_away() {
  local volume disk
  read -r volume disk <"$keep/detached" || return 0
  if [ "$(dm_field open "$mark-disk")" != 0 ] && [ -n "$(dm_number "$mark-disk")" ] && ! is_diskless "$volume"; then
    [ -z "$(trouble)" ] && [ "$(values resource role)" = Secondary ] && drbdadm detach "$volume" || return 0
  fi
  if [ -b "$copy-disk" ]; then free_disk "$copy-disk"; fi
  remove_device "$mark-disk" || return 0
  if is_diskless "$volume"; then free_disk "$disk" && drbdadm attach "$volume" || return 0; fi
  rm -f "$keep/detached"
}
is_diskless() { events | grep -qE " device .* volume:${1##*/} .* disk:(Diskless|Failed|Detaching)"; } # RESOURCE/VOLUME

prepare_copy() { # BYTES for changes
  local name loop real sectors
  # The start of the loop device stays empty, or blkid would find a changed superblock there.
  truncate -s "$(($1 / 4096 * 4096 + 1048576))" "$room/changes" && loop=$(never_silent losetup -f --show "$room/changes") || no "no loop device is free"
  say "0 $(($1 / 4096 * 8)) linear $loop 2048" | create_hidden "$mark-changes" || no "device-mapper does not take $loop"
  sectors=$(cat "/sys/class/block/${device##*/}/size") # without DRBD's metadata
  name=$(swappable_name) || { put_linear_on_top; name=$mark-disk; }
  is_at_rest "$name" || no "somebody is changing $disk"
  dm table "$name" >"$keep/table" && say "$name" >"$keep/name" || no "$keep takes no writes"
  create_hidden "$mark-real" <"$keep/table" || no "device-mapper makes no second device like $disk"
  real=$(dm_number "$mark-real")
  # Nobody reads the snapshot before the swap, so the swap is its point in time.
  say "0 $sectors snapshot $real $(dm_number "$mark-changes") N 32" | create_hidden "$mark" || no "device-mapper made no snapshot"
  dm table "$name" | cmp -s - "$keep/table" || no "somebody is changing $disk"
  say "0 $(awk '{all += $2} END {printf "%.0f", all}' "$keep/table") snapshot-origin $real" | dm load "$name" ||
    no "device-mapper does not load a table for $disk"
}
take_copy() {
  local name
  read -r name <"$keep/name"
  resume_device "$name" || no "device-mapper does not swap the table of $name"
  must blockdev --flushbufs "$copy"
  dm_number "$mark-real" >"$keep/origin"
}

remove_device() { # NAME
  if [ -z "$(dm_number "$1")" ]; then rm -f "/dev/mapper/$1"; return; fi
  DM_DISABLE_UDEV=1 dm remove --retry "$1"
}
our_loops() { grep -ls "^$room/" /sys/block/loop*/loop/backing_file | cut -d / -f 4; }
remove_copy() {
  local name
  for name in "$mark-slow" "$mark-open" "$mark"; do
    [ ! -b "/dev/mapper/$name" ] || btrfs device scan --forget "/dev/mapper/$name" >/dev/null 2>&1
    # Whoever still holds it gets errors from now on, and no longer holds the real disk.
    remove_device "$name" || DM_DISABLE_UDEV=1 dm wipe_table --noflush --nolockfs "$name"
  done
  # LVM replaces our table when somebody extends or snapshots the volume. The former one would undo that.
  if [ -s "$keep/name" ] && read -r name <"$keep/name"; then
    if has_our_table "$name" || has_our_table "$name" --inactive; then must swap_table "$name" <"$keep/table"; fi
  fi
  remove_device "$mark-real"
  remove_device "$mark-changes"
  for name in $(our_loops); do losetup -d "/dev/$name"; done
  if [ -e "${hiding_rules%% *}" ] && [ -z "$(dm_number "$mark-open")" ]; then
    # shellcheck disable=SC2086 # a list
    rm -f $hiding_rules
    udevadm control --reload
  fi
}

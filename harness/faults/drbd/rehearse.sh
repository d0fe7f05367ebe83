#!/bin/sh
# rehearse: makes a writable copy of a standby's data, and takes it away with all that harness/run/rehearsal started on it.
# $2 the disk below DRBD, $3 bytes for changes, $4 seconds that replication may pause.
. ./resource.sh

# A tmpfs: what is written to the copy may be decrypted data or secrets, and must not reach a disk.
room=/run/$mark
copy=/dev/mapper/$mark

find_volume() { # DISK: sets $device and $disk. The name matters only where the resource has several volumes.
  local devices disks number=0
  devices=$(drbdadm sh-dev "$res") && disks=$(drbdadm sh-ll-dev "$res") || no "DRBD's configuration here has no resource $res"
  for disk in $disks; do
    number=$((number + 1))
    [ "$disk" = "$disks" ] || [ "$(readlink -f "$disk")" = "$(readlink -f "$1")" ] || continue
    device=$(readlink -f "$(say "$devices" | sed -n "${number}p")")
    [ -b "$disk" ] || no "$res has no disk here"
    return
  done
  no "$res has several volumes, and none is on $1: set drbd.disk in the cluster file"
}
# lvm would complain about the descriptor of our lock.
lvm() { LVM_SUPPRESS_FD_WARNINGS=1 command lvm "$@"; }
# Prints "GROUP/VOLUME OPTIONS" if LVM can snapshot $disk. A full thin pool would fail the real volume too.
lvm_snapshot_of() { # BYTES
  local name free pool
  case $(dmsetup info -c --noheadings -o uuid "$disk" 2>/dev/null) in LVM-*) ;; *) return 1 ;; esac
  lvm lvs --noheadings --units b --nosuffix -o lv_full_name,vg_free,pool_lv "$disk" 2>/dev/null | {
    read -r name free pool || exit 1
    if [ -z "$pool" ]; then [ "$free" -ge "$1" ] && say "$name --size $(($1 / 1024))k"; exit; fi
    lvm lvs --noheadings --units b --nosuffix -o lv_size,data_percent,metadata_percent "${name%/*}/$pool" |
      awk -v bytes="$1" '$1 * (90 - $2) / 100 > bytes && $3 < 80 {ok = 1} END {exit !ok}' && say "$name --setactivationskip n"
  }
}
no_upgrade() {
  local busy
  busy=$(grep -shxE 'apt|apt-get|dpkg|dnf|dnf5|yum|rpm|zypper|pacman|apk' /proc/[0-9]*/comm | head -n 1)
  [ -z "$busy" ] || no "packages are being changed here ($busy is running)"
}
is_replicating() {
  local why since
  why=$(trouble)
  [ -n "$why" ] || return 0
  values connection connection | grep -qvx Connected &&
    since=$(journalctl -kq --utc -o short-iso | grep "drbd ${res}[ :].*conn( Connected -> " | tail -n 1 | cut -c 1-16 | tr T ' ')
  no "$res is not in sync: $why${since:+ (last connected $since UTC)}"
}
# DRBD writes below the page cache of its disk, so whoever read the disk before has left old pages there.
has_stale_pages() {
  start() { dd if="$disk" bs=1M count=2 status=none "$@" | cksum; }
  direct=$(start iflag=direct)
  [ "$(start)" != "$direct" ] && [ "$(start iflag=direct)" = "$direct" ]
}
# Links by UUID or label must never lead to the copy.
without_udev() { DM_DISABLE_UDEV=1 "$@"; }
stands_alone() { values connection connection | grep -qx StandAlone; }
same_boot() { grep -qsF "$(cat /proc/sys/kernel/random/boot_id)" "$keep/turn"; }

ready() {
  need drbdadm drbd-utils
  is_replicating
  need dmsetup dmsetup
  need losetup mount
  no_upgrade
  [ "$(values resource role)" = Secondary ] || no "$res is $(values resource role) here; only a standby can rehearse"
  find_volume "$2"
  ! lvm_snapshot_of "$3" >/dev/null || return 0
  drbd_ready # reconnecting applies the configuration file
  # A majority does not count a peer that left in good order; any other quorum does.
  rule=$(drbdsetup show "$res" | grep -E '^\s*quorum(\s+(all|[2-9])|-minimum-redundancy\s+(all|majority|[2-9]))' | tr -s ' \t' ' ')
  [ -z "$rule" ] || no "a pause could cost the Primary its quorum (${rule# }), and LVM cannot snapshot $disk"
}

apply() {
  begin
  find_volume "$2"
  modprobe -qa loop dm-snapshot
  bytes=$(awk -v wanted="$3" '/^MemAvailable:/ {half = $2 * 512; printf "%.0f", half < wanted ? half : wanted}' /proc/meminfo)
  mkdir -m 700 "$room" && mount -t tmpfs -o "mode=700,size=$((bytes + 33554432))" "$mark" "$room" || no "$room cannot be made"
  truncate -s "$((bytes / 4096 * 4096))" "$room/changes"
  changes=$(losetup -f --show "$room/changes") || no "no loop device is free"
  if has_stale_pages; then : >"$keep/stale-pages"; fi
  seconds=$4
  if snapshot=$(lvm_snapshot_of "$3"); then seconds=0; fi
  cat >"$keep/watch" <<'EOF'
. ./rehearse_watch.sh
EOF
  # shellcheck disable=SC2046 # a list
  systemd-run --quiet --collect --unit="$mark-watch" --property=OOMScoreAdjust=-1000 /bin/sh "$keep/watch" "$keep" "$res" "$seconds" "$time_scale" \
    $(drbdsetup show "$res" | sed -n 's/.*\(_remote_host\|address\)\s*ipv[46] \[\?\([0-9a-f.:]*\)\]\?:[0-9]*;.*/\2/p') ||
    no "nothing would watch the rehearsal"
  is_replicating
  if [ -n "$snapshot" ]; then
    say "${snapshot%%/*}/$mark" >"$keep/snapshot" && sync "$keep/snapshot" "$keep" || no "$keep takes no writes"
    # As a unit, which nobody kills: LVM suspends the real volume for a moment, and has to resume it.
    # shellcheck disable=SC2086 # a name and options
    systemd-run --quiet --collect --wait --unit="$mark-lvm" --property=KillMode=process \
      lvm lvcreate --ignoremonitoring --autobackup n --snapshot --name "$mark" $snapshot ||
      no "LVM made no snapshot of $disk: journalctl -u $mark-lvm"
    disk=/dev/${snapshot%%/*}/$mark
  else
    : >"$keep/paused" && drbdadm disconnect "$res" || no "$res does not disconnect"
  fi
  blockdev --flushbufs "$disk"
  # Opened under a name in our room, by which the undo knows the loop device.
  cp -a "$(readlink -f "$disk")" "$room/origin"
  origin=$(losetup -f --show --read-only --direct-io=on --sector-size "$(blockdev --getss "$disk")" "$room/origin") || no "$disk cannot be read"
  # DRBD's size leaves its metadata out.
  without_udev dmsetup create "$mark" --table "0 $(cat "/sys/class/block/${device##*/}/size") snapshot $origin $changes N 8" ||
    no "device-mapper made no snapshot"
}

confirm() {
  [ -b "$copy" ] && dmsetup status "$mark" | grep -q 'snapshot [0-9]' || no "$copy is no valid snapshot"
  if [ -e "$keep/snapshot" ]; then say "$copy is a copy of an LVM snapshot, and replication goes on"; return; fi
  ! values connection connection | grep -qvx StandAlone || no "$res is still connected"
  say "$copy is a copy of the disk, and replication is paused"
}

our_loops() { grep -ls "^$room/" /sys/block/loop*/loop/backing_file | cut -d / -f 4; }
end_step() {
  local pid
  if read -r pid <"$keep/step" && grep -qsF -- "$token" "/proc/$pid/cmdline"; then kill_tree "$pid"; fi
} 2>/dev/null
end_service() {
  local id
  timeout $((10 * time_scale)) systemctl stop "$mark-service-*"
  for id in "$room"/containers/*; do [ ! -e "$id" ] || timeout $((10 * time_scale)) "$keep/runc" --root "$room/containers" delete --force "${id##*/}"; done
  systemctl reset-failed "$mark-service-*"
  rm -f "/run/systemd/system/$mark-service-"*
} 2>/dev/null
remove_copy() {
  local part
  awk -v room="$room/" 'index($2, room) == 1 {print $2}' /proc/mounts | tac | while read -r part; do printf '%b\0' "$part"; done |
    timeout $((10 * time_scale)) xargs -0r umount --lazy
  for part in "$copy-open" "$copy"; do
    dmsetup info "${part##*/}" >/dev/null 2>&1 || { rm -f "$part"; continue; }
    btrfs device scan --forget "$part" >/dev/null 2>&1
    without_udev timeout $((10 * time_scale)) dmsetup remove --retry "${part##*/}"
  done
}

# Replication resumes even if something holds on to the copy: each wait before it has a limit.
undo() {
  [ -d "$keep" ] || return 0
  [ -e "$keep/over" ] || say "the rehearsal was ended" >"$keep/over"
  end_step
  end_service
  remove_copy
  if [ -e "$keep/paused" ] && same_boot && stands_alone; then drbdadm connect "$res"; fi
  for loop in $(our_loops); do losetup -d "/dev/$loop"; done
  if [ -e "$keep/images" ]; then
    while read -r image; do sh "$keep/ctr" images unmount --rm "$image" >/dev/null 2>&1; done <"$keep/images"
  fi
  if [ -d "$room" ]; then umount --lazy "$room" 2>/dev/null; rmdir "$room"; fi
  if [ -e "$keep/snapshot" ]; then
    while systemctl is-active --quiet "$mark-lvm"; do sleep 0.2; done
    lvm lvremove --autobackup n --yes "$(cat "$keep/snapshot")" >/dev/null 2>&1
  fi
  return 0
}

# It does not wait for the Primary, which may have died: the dead-man must not go on connecting while somebody repairs that.
undone() {
  left=$(our_loops; dmsetup ls | grep -F "$token"; ls -d "$room" "$copy"* "/run/systemd/system/$mark"-* 2>/dev/null)
  [ -z "$left" ] || no "still there: $left"
  if [ -e "$keep/snapshot" ]; then
    left=$(lvm lvs --noheadings -o lv_name "$(cut -d / -f 1 "$keep/snapshot")") || no "LVM does not list its volumes"
  fi
  if [ -e "$keep/images" ]; then left=$left$(sh "$keep/ctr" snapshots list) || no "containerd does not answer"; fi
  case $left in *"$mark"*) no "a snapshot named $mark is still there" ;; esac
  # A connection that the peer refuses is StandAlone again a moment later.
  limit=$(($(date +%s) + 12 * time_scale))
  while [ -e "$keep/paused" ] && [ "$(date +%s)" -lt $limit ] && values connection connection | grep -qvx Connected; do
    ! stands_alone || no "$res is still StandAlone"
    sleep 0.3
  done
  say "the copy is gone, and $res is a standby again"
}

#!/bin/sh
# devices: whether DRBD lies below a device, by what the kernel says of its devices, and where nothing is mounted that should
# be. It reads no disk, and asks neither LVM nor blkid, which read all of them and wait with the replicated one.
# shellcheck disable=SC2154 # sections.sh sets $sudo

# NAME, as the kernel calls it: DRBD itself, or something that lies on it (LVM, LUKS, md, a partition, a loop).
stands_on_drbd() {
  case $1 in drbd[0-9]*) return 0 ;; esac
  for below in "/sys/class/block/$1/slaves/"*; do
    [ ! -e "$below" ] || ! stands_on_drbd "${below##*/}" || return 0
  done
  if [ -e "/sys/class/block/$1/partition" ]; then
    for below in "/sys/block/"*"/$1"; do
      below=${below%/*}
      [ ! -e "$below" ] || ! stands_on_drbd "${below##*/}" || return 0
    done
  fi
  [ -r "/sys/class/block/$1/loop/backing_file" ] && read -r below <"/sys/class/block/$1/loop/backing_file" && file_on_drbd "$below"
}
file_on_drbd() { # FILE: whatever is mounted nearest above it
  nearest='' its_source=''
  while read -r from at kind others; do
    case $1 in "${at%/}"/*) [ ${#at} -lt ${#nearest} ] || nearest=$at its_source="$kind $from" ;; esac
  done </proc/mounts
  [ -n "$its_source" ] && on_drbd "${its_source#* }" "${its_source%% *}"
}
# A pool that has lost its disks keeps everybody who asks for it waiting.
pool_on_drbd() { # POOL
  state=
  [ ! -r "/proc/spl/kstat/zfs/$1/state" ] || read -r state <"/proc/spl/kstat/zfs/$1/state"
  [ "$state" != SUSPENDED ] && disks=$(timeout $((5 * ${time_scale:-1})) zpool list -vHPL "$1" 2>/dev/null) || return 2
  for disk in $disks; do
    case $disk in /dev/*) ! on_drbd "$disk" || return 0 ;; esac
  done
  return 1
}

# SOURCE TYPE, as in /proc/mounts or fstab: 0 when DRBD lies below it, 1 when not, 2 when this node cannot tell: LVM on DRBD
# has no devices on a Secondary.
on_drbd() {
  case $1 in
    UUID=* | LABEL=* | PARTUUID=* | PARTLABEL=*)
      device=${1#*=}
      device=${device#\"}
      device=${device%\"}
      case $1 in
        UUID=*) set -- "/dev/disk/by-uuid/$device" ;;
        LABEL=*) set -- "/dev/disk/by-label/$device" ;;
        PARTUUID=*) set -- "/dev/disk/by-partuuid/$device" ;;
        *) set -- "/dev/disk/by-partlabel/$device" ;;
      esac
      ;;
    /dev/root) return 1 ;; # it was there before DRBD
    /dev/*) ;;
    /*) return 1 ;;
    *)
      [ "$2" = zfs ] && drbd_is_there || return 1
      pool_on_drbd "${1%%/*}"
      return
      ;;
  esac
  if [ ! -e "$1" ]; then
    # By these names nothing else goes; a volume group may be called drbd_ssd.
    case $1 in /dev/drbd[0-9]* | /dev/drbd/by-*) return 0 ;; esac
    return 2
  fi
  drbd_is_there || return 1
  case $1 in
    /dev/mapper/*)
      for device in /sys/block/dm-*/dm/name; do
        read -r known <"$device" && [ "$known" = "${1#/dev/mapper/}" ] || continue
        device=${device%/dm/name}
        set -- "/dev/${device##*/}"
        break
      done
      ;;
  esac
  [ ! -L "$1" ] || set -- "$(readlink -f "$1")"
  ! stands_on_drbd "${1#/dev/}" || return 0
  # btrfs names one of its disks.
  for device in "/sys/fs/btrfs/"*"/devices/${1#/dev/}"; do
    [ -e "$device" ] || continue
    for other in "${device%/*}"/*; do ! stands_on_drbd "${other##*/}" || return 0; done
  done
  return 1
}
. ./present.sh

# "yes /dev/drbd0", "no /dev/sda2": each source of a mount and of fstab, once, of a ZFS its pool. Those that it cannot tell of
# are left out.
which_on_drbd() {
  seen=' '
  for table in /proc/mounts /etc/fstab; do
    [ -r "$table" ] || continue
    while read -r source place type rest; do
      case $source in
        /dev/* | UUID=* | LABEL=* | PARTUUID=* | PARTLABEL=*) ;;
        *) [ "$type" = zfs ] && source=${source%%/*} || continue ;;
      esac
      case $seen in *" $source "*) continue ;; esac
      seen="$seen$source "
      on_drbd "$source" "$type"
      case $? in 0) echo "yes $source" ;; 1) echo "no $source" ;; esac
    done <"$table"
  done
}

# "/dev/drbd0 /srv/cloud": what fstab, systemd, Pacemaker and drbd-reactor mount there.
meant_mounts() {
  [ ! -r /etc/fstab ] || while read -r source place rest; do
    case $source in '#'* | '') ;; *) echo "$source $place" ;; esac
  done </etc/fstab
  for unit in /etc/systemd/system/*.mount; do
    [ -r "$unit" ] || continue
    source='' place=''
    while IFS='=' read -r key value; do
      case $key in What) source=$value ;; Where) place=$value ;; esac
    done <"$unit"
    echo "$source $place"
  done
  cluster=/var/lib/pacemaker/cib/cib.xml reactor=/etc/drbd-reactor.d
  [ -e "${cluster%/*}" ] || [ -e $reactor ] || return 0
  grep -ohsE '<primitive|ocf:|name="(device|directory)" value="[^"]*"|(device|directory)=[^ "]*' $cluster $reactor/*.toml |
    while read -r word; do
      case $word in
        '<primitive' | ocf:) source='' place='' ;;
        device=* | 'name="device"'*) source=$word ;;
        *) place=$word ;;
      esac
      # name="device" value="/dev/drbd0"
      source=${source##*=} place=${place##*=}
      source=${source#\"} place=${place#\"}
      [ -z "$source" ] || [ -z "$place" ] || echo "${source%\"} ${place%\"}"
    done
}

# yes: of each place where a replicated volume belongs and is not mounted, the first file. perhaps: of each place where
# something else belongs of which this node cannot tell.
files_astray() { # yes|perhaps
  mounted=' '
  while read -r source place rest; do mounted="$mounted$place "; done </proc/mounts
  meant_mounts | sort -u | while read -r source place; do
    case $place in /?*) ;; *) continue ;; esac
    case $mounted in *" ${place%/} "*) continue ;; esac
    on_drbd "$source"
    case $?:$source in
      0:*) [ "$1" = yes ] || continue ;;
      2:* | 1:*=* | 1:/dev/disk/*) [ "$1" = perhaps ] || continue ;; # DRBD's own disk may carry the same UUID
      1:/dev/*) continue ;;
      1:/*) [ "$1" = perhaps ] || continue ;; # a bind mount: the Primary knows what it lies on
      *) continue ;;
    esac
    place=$(printf %b "${place%/}") # fstab writes a space as \040
    [ -d "$place" ] || continue
    if [ -r "$place" ]; then names=$(ls -A "$place"); else names=$($sudo ls -A "$place"); fi || exit 1
    printf '%s\n' "$names" | grep -vx -e 'lost+found' -e '' | head -n 1 | sed "s|^|$place/|"
  done
}
